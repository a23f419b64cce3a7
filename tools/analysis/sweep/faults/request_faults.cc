// Performs the faults that strike a request or the program, and leave the cluster alone.
#include <boost/json/serialize.hpp>

#include "tools/analysis/sweep/faults/active_fault.h"

namespace failsim::cli::sweep {
namespace {

ActiveFault::Reply error_reply(unsigned status, const Error& error) {
  return {{{"status", status}, {"body", json::serialize(json::object{{"error", to_json(error)}})}}};
}

// Windows reports RPC_S_CALL_FAILED if a connection breaks after a call was sent. Unlike a broken
// connection, this error makes none of failsim's own clients repeat the request.
ActiveFault::Reply failed_call_reply(const std::string& detail) {
  constexpr auto kCallFailed = static_cast<Code>(1726);
  constexpr unsigned kBadGateway = 502;
  return error_reply(kBadGateway, {kCallFailed, "The remote procedure call failed." + detail, ""});
}

class RefusedRequest final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    hit();
    heal_all();
    return error_reply(http_status(Code::kInvalidState),
                       {Code::kInvalidState, "The fault sweep refuses this request.", ""});
  }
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

std::unique_ptr<ActiveFault> refuse_request(FaultContext& context, const Step& step) {
  return std::make_unique<RefusedRequest>(context, step);
}

std::unique_ptr<ActiveFault> fail_read(FaultContext& context, const Step& step) {
  return std::make_unique<FailedRead>(context, step);
}

std::unique_ptr<ActiveFault> lose_answer(FaultContext& context, const Step& step) {
  return std::make_unique<LostAnswer>(context, step);
}

std::unique_ptr<ActiveFault> delay_answer(FaultContext& context, const Step& step) {
  return std::make_unique<SlowAnswer>(context, step);
}

std::unique_ptr<ActiveFault> interrupt_program(FaultContext& context, const Step& step) {
  return std::make_unique<InterruptedProgram>(context, step);
}

std::unique_ptr<ActiveFault> note_second_copy(FaultContext& context, const Step& step) {
  return std::make_unique<SecondCopy>(context, step);
}

}  // namespace failsim::cli::sweep
