// Performs the faults that strike a request or the program, and leave the cluster alone.
#include <boost/json/serialize.hpp>

#include "node/api/interception.h"
#include "tools/analysis/sweep/faults/active_fault.h"

namespace failsim::cli::sweep {
namespace {

ActiveFault::Reply error_reply(unsigned status, const Error& error) {
  return {{{"status", status}, {"body", json::serialize(json::object{{"error", to_json(error)}})}}};
}

ActiveFault::Reply failed_call_reply(const std::string& detail) {
  constexpr unsigned kBadGateway = 502;
  return error_reply(kBadGateway,
                     {node::kAnswerLost, "The remote procedure call failed." + detail, ""});
}

ActiveFault::Reply refusal_reply() {
  return error_reply(http_status(Code::kInvalidState),
                     {Code::kInvalidState, "The fault sweep refuses this request.", ""});
}

class RefusedRequest final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    hit();
    heal_all();
    return refusal_reply();
  }
};

// The request and all its repetitions are refused for the fault's length.
class LastingRefusal final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  bool strikes(const Request& request) const override {
    if (!has_hit()) return ActiveFault::strikes(request);
    return record().until_ns == 0 && request.line == line_;
  }

  Reply before_serving(const Request& request) override {
    if (has_hit()) {
      count_action();
      return before_serving_again(request);
    }
    line_ = request.line;
    hit();
    after(length(), [this] {
      if (record().until_ns == 0) expire();
      end();
    });
    return refusal_reply();
  }

  // Later refusals are slow, so that a tight loop gets through the time with few requests.
  Reply before_serving_again(const Request&) override {
    constexpr std::size_t kPromptRefusals = 200;
    constexpr int kSlowRefusals = 195;
    record().has_struck_retry = true;
    Reply reply = refusal_reply();
    if (++retries_ > kPromptRefusals) reply.delay = length() / kSlowRefusals;
    return reply;
  }

  void before_other_action(const Request&) override {
    if (has_hit()) count_action();
  }
  void finish() override { heal_all(); }

 private:
  void count_action() {
    if (++actions_ == kMostRetriedActions) end();
  }

  void end() {
    if (record().until_ns == 0) note("the request is no longer refused");
    heal_all();
  }

  std::string line_;
  std::size_t actions_ = 0;  // So many actions have followed the first refusal.
  std::size_t retries_ = 0;  // This includes those under the same Request-Id.
};

// The command line asks several nodes, so all reads of the struck process fail. A monitor is right
// to retry, so all its reads of this kind fail.
class FailedRead final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  bool strikes(const Request& request) const override {
    if (!request.is_read) return false;
    if (has_hit() && !step().is_for_monitor)
      return !process_.empty() && request.process == process_;
    return request.position >= step().request.position &&
           unnumbered_name(request) == unnumbered_name(step().request);
  }

  Reply before_serving(const Request& request) override {
    process_ = request.process;
    hit();
    if (!step().is_for_monitor) heal_all();
    return failed_call_reply("");
  }

 private:
  std::string process_;
};

class LostAnswer final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_responding(const Request& request) override {
    hit();
    heal_all();
    if (request.id.empty()) return {{{"close", true}}};
    return failed_call_reply(" It is not known whether the request was performed.");
  }
};

class SlowAnswer final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_responding(const Request&) override {
    hit();
    after(length(), [this] { heal_all(); });
    return {.delay = length()};
  }
  void finish() override { heal_all(); }
};

// A program that neither ends nor sends another request meanwhile is waiting for the response.
class StuckAnswer final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  bool strikes(const Request& request) const override {
    return !has_hit() && request.name == step().request.name;
  }

  Reply before_responding(const Request& request) override {
    hit();
    after(outlasting_length(), [this, request, requests = context_.run.requests] {
      expire();
      heal_all();
      if (context_.run.requests == requests)
        context_.run.long_waits.push_back({request, record().from_ns, record().expired_ns, true});
    });
    // The alarm has to ring before the program goes on.
    return {.delay = outlasting_length() + std::chrono::milliseconds(1)};
  }
  void finish() override { heal_all(); }
};

class InterruptedProgram final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_responding(const Request&) override {
    hit();
    heal_all();
    context_.interrupt();
    return {};
  }
};

// The runner starts the copies.
class SecondCopy final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    hit();
    return {};
  }
  void finish() override { heal_all(); }
};

}  // namespace

const MakeFault kRefuseRequest = make_fault<RefusedRequest>;
const MakeFault kKeepRefusing = make_fault<LastingRefusal>;
const MakeFault kFailRead = make_fault<FailedRead>;
const MakeFault kLoseAnswer = make_fault<LostAnswer>;
const MakeFault kDelayAnswer = make_fault<SlowAnswer>;
const MakeFault kWithholdAnswer = make_fault<StuckAnswer>;
const MakeFault kInterruptProgram = make_fault<InterruptedProgram>;
const MakeFault kNoteSecondCopy = make_fault<SecondCopy>;

}  // namespace failsim::cli::sweep
