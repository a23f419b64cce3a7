// Performs the faults that hinder live migrations and storage repairs.
#include <algorithm>
#include <set>
#include <utility>

#include "cluster/fault/answer.h"
#include "tools/analysis/sweep/faults/active_fault.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/rest.h"

namespace failsim::cli::sweep {
namespace {

// A property that the sweep changes for the duration of a fault.
class BorrowedProperty {
 public:
  // Returns false if the cluster has no quorum.
  bool set(Client& client, const std::string& object, const char* name, std::uint64_t value) {
    target_ = "/v1/property?object=" + percent_encoded(object) + "&name=" + name;
    value_ = value;
    return is_served([&] {
      former_ = client.get(target_).at("value");
      client.write("PUT", target_, {{"value", value}});
    });
  }

  // Returns false if the cluster has no quorum. It keeps a value that the program has set.
  bool restore(Client& client) {
    try {
      return !former_ || is_served([&] {
        if (client.get(target_).at("value") == value_)
          client.write("PUT", target_, {{"value", *former_}});
        former_.reset();
      });
    } catch (const Failure& failure) {
      if (failure.exit != kExitNotFound) throw;
      return true;  // The program has evicted the node.
    }
  }

 private:
  std::string target_;
  std::uint64_t value_ = 0;
  std::optional<json::value> former_;
};

// These are the means by which the faults below hinder work.
class HinderedWork : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  void finish() override { heal_all(); }
  void settle() override {
    if (property_.restore(context_.client) || !can_have_quorum(context_.client)) return;
    poll_until_true(context_.patient, context_.options.time_limit,
                    [this] { return property_.restore(context_.client); });
  }

 protected:
  // A simulated transfer waits for a held link before it begins. A real one would time out, so it
  // is throttled.
  bool hold_migrations() {
    constexpr std::uint64_t kLowestBandwidth = 65536;
    if (!context_.clock.is_virtual())
      return borrow("node/" + step().node, "MigrationBandwidthLimit", kLowestBandwidth);
    held_link_ = inject("link-hold all->all class=data");
    return true;
  }

  bool borrow(const std::string& object, const char* name, std::uint64_t value) {
    return property_.set(context_.client, object, name, value);
  }

  // Lets the work go on at its usual speed, as soon as there is quorum.
  void release() {
    if (held_link_) heal(*std::exchange(held_link_, std::nullopt));
    constexpr std::chrono::seconds kRetryPause{5};
    if (!property_.restore(context_.client)) after(kRetryPause, [this] { release(); });
  }

  void end_after_delay() {
    after(outlasting_length(), [this] {
      note("the delay is over");
      release();
      heal_all();
    });
  }

 private:
  BorrowedProperty property_;
  std::optional<std::uint64_t> held_link_;
};

class SlowMigrations final : public HinderedWork {
 public:
  using HinderedWork::HinderedWork;

  Reply before_serving(const Request&) override {
    if (!hold_migrations()) return {};
    hit();
    end_after_delay();
    return {};
  }
};

class SlowRepairs final : public HinderedWork {
 public:
  using HinderedWork::HinderedWork;

  Reply before_serving(const Request&) override {
    constexpr const char* kRepairTime = "S2DRepairTime";
    const auto delay = static_cast<std::uint64_t>(
        std::chrono::ceil<std::chrono::seconds>(outlasting_length()).count());
    const std::uint64_t usual = context_.run.start.cluster.cluster_dword(kRepairTime);
    if (!borrow("cluster", kRepairTime, std::max(usual, delay))) return {};
    hit();
    end_after_delay();
    return {};
  }
};

// Migrations fail until the work that they belong to has ended and the program asks for a new move.
// The drain of a shutdown is no new attempt.
class FailingMigrations : public HinderedWork {
 public:
  using HinderedWork::HinderedWork;

  Reply before_serving(const Request&) override {
    arm();
    return {};
  }

  void before_other_action(const Request& request) override {
    static const std::set<std::string> kMoves = {"migrate",  "moveGroup", "controlVm",
                                                 "vmMethod", "pauseNode", "resumeNode"};
    if (!failpoint_ || request.is_nested || !kMoves.contains(request.operation)) return;
    if (!notice_hit() || has_open_task(context_.client)) return;
    failpoint_.reset();
    heal_all();
  }

  // A program that does not wait for its drain has ended before the drain's last attempt.
  void settle() override {
    HinderedWork::settle();
    if (!failpoint_) return;
    poll_until_true(context_.patient, context_.patient.limit(), [this] {
      return !is_shutting_down(directory()) && !has_open_task(context_.client);
    });
    if (!notice_hit() && can_have_quorum(context_.client)) wait_for_rest(context_.patient);
    notice_hit();
    heal_all();
  }
  void finish() override {}

 protected:
  virtual std::string terms() const { return "return(" + std::string(fault::kFailWord) + ")"; }

  void arm() {
    failpoint_ = inject("failpoint " + std::string(fault::kFailPoint) + " terms=" + terms());
    watch([this] { return notice_hit(); });
  }

 private:
  static bool is_shutting_down(const ClusterDirectory& directory) {
    return std::ranges::any_of(directory.nodes(), [&directory](NodeId id) {
      const node::ComputerStatus status = computer_status(directory, id);
      return status.is_shutdown_scheduled || status.state == node::ComputerState::kShuttingDown;
    });
  }

  bool notice_hit() {
    if (!has_hit() && has_fired(failpoint_.value())) hit();
    return has_hit();
  }

  std::optional<std::uint64_t> failpoint_;
};

class CanceledMigration final : public FailingMigrations {
 public:
  using FailingMigrations::FailingMigrations;

 private:
  std::string terms() const override { return "1*cancel"; }
};

// The migration never succeeds. It fails in the end, so that a program that waits for it ends too.
class StuckMigrations final : public FailingMigrations {
 public:
  using FailingMigrations::FailingMigrations;

  Reply before_serving(const Request&) override {
    is_stuck_ = hold_migrations();
    if (!is_stuck_) return {};
    hit();
    after(outlasting_length(), [this] {
      expire();
      break_off();
    });
    return {};
  }
  void finish() override { break_off(); }

 private:
  void break_off() {
    if (!std::exchange(is_stuck_, false)) return;
    note("the stuck migration fails");
    arm();
    // A migration that is just leaving its Setup phase has no connection yet that could be reset.
    if (can_have_quorum(context_.client)) inject("link-cut all->all class=data");
    release();
  }

  bool is_stuck_ = false;
};

}  // namespace

const MakeFault kFailMigrations = make_fault<FailingMigrations>;
const MakeFault kCancelFirstMigration = make_fault<CanceledMigration>;
const MakeFault kSlowMigrations = make_fault<SlowMigrations>;
const MakeFault kStallMigrations = make_fault<StuckMigrations>;
const MakeFault kSlowRepairs = make_fault<SlowRepairs>;

}  // namespace failsim::cli::sweep
