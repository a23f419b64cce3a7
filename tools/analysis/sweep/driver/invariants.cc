#include "tools/analysis/sweep/driver/invariants.h"

#include <future>
#include <list>
#include <thread>
#include <utility>

#include "tools/analysis/sweep/driver/user_checks.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/scenario/processes/condition_wait.h"

namespace failsim::cli::sweep {
namespace {

// A request would change the course of a simulation, so its supervisor does the work.
class ProbedInvariants final : public Invariants {
 public:
  ProbedInvariants(const Client& client, const std::vector<std::string>& conditions)
      : client_(client) {
    command_supervisor(client_.directory(),
                       {{"command", "probe-start"},
                        {"conditions", json::array(conditions.begin(), conditions.end())}});
  }

  std::vector<Violation> finish(std::uint64_t /*last_event*/) override {
    const json::object found = command_supervisor(client_.directory(), {{"command", "probe-stop"}});
    std::vector<Violation> violations;
    for (const json::value& one : found.at("violations").as_array())
      violations.push_back(
          {text_at(one, "condition"), one.at("time_ns").to_number<std::int64_t>()});
    return violations;
  }

 private:
  const Client& client_;
};

class PolledInvariants final : public Invariants {
 public:
  PolledInvariants(const Client& client, const std::vector<std::string>& conditions,
                   std::uint64_t since)
      : client_(client) {
    // A wait of no time returns when the cluster has answered.
    for (const std::string& text : conditions)
      invariants_.emplace_back(client, text, since).negation.run(0);
    look();
    polling_ = std::async(std::launch::async, [this] {
      for (; !stop_.stop_requested(); std::this_thread::sleep_for(kInterval)) look();
    });
  }
  ~PolledInvariants() override { stop_.request_stop(); }

  std::vector<Violation> finish(std::uint64_t last_event) override {
    stop_.request_stop();
    polling_.get();
    for (Polled& one : invariants_)
      poll_until_true(client_.limit(), [&] { return one.negation.has_seen(last_event); });
    look();
    return violations_;
  }

 private:
  static constexpr std::chrono::milliseconds kInterval{20};

  struct Polled {
    Polled(const Client& client, std::string written, std::uint64_t since)
        : text(std::move(written)),
          negation(client.directory(), client.description(),
                   user_condition("not (" + text + ")", client.directory().names()), since) {}

    std::string text;
    ConditionWait negation;
    bool was_false = false;
  };

  void look() {
    for (Polled& one : invariants_) {
      const bool is_false = one.negation.look().value_or(one.was_false);
      if (!std::exchange(one.was_false, is_false) && is_false)
        violations_.push_back({one.text, system_time_ns()});
    }
  }

  const Client& client_;
  std::list<Polled> invariants_;
  std::vector<Violation> violations_;
  std::stop_source stop_;
  std::future<void> polling_;  // Its destructor joins the thread, so it is the last member.
};

}  // namespace

std::unique_ptr<Invariants> watch_invariants(const Client& client,
                                             const std::vector<std::string>& conditions,
                                             std::uint64_t since) {
  if (client.description().is_virtual)
    return std::make_unique<ProbedInvariants>(client, conditions);
  return std::make_unique<PolledInvariants>(client, conditions, since);
}

}  // namespace failsim::cli::sweep
