#include "tools/control/machine_order.h"

namespace failsim::control {
namespace {

const char* option_of(Start how) {
  if (how == Start::kPreventingQuorum) return "--prevent-quorum";
  return how == Start::kForcingQuorum || how == Start::kFromBackup ? "--force-quorum" : "";
}

}  // namespace

std::optional<Error> obey(const MachineOrder& order, node::Power& power,
                          const std::function<void()>& start,
                          const std::function<void(const std::string&)>& note_start,
                          const std::string& name, int pid) {
  using enum MachineOrder::Kind;
  const NodeId member = order.member;
  if (order.kind == kShutDown) return power.shut_down(member, order.shutdown);
  if (order.kind == kCancelShutdown) return power.cancel_shutdown(member);
  if (order.kind == kStopService) return power.stop_service(member);
  if (order.kind == kStart) {
    const node::ComputerStatus status = power.status(member);
    if (status.state == node::ComputerState::kOn && status.service) {
      return Error{Code::kInvalidState,
                   name + " is already running" +
                       (pid == 0 ? "." : " as process " + std::to_string(pid) + "."),
                   "See it with: failsim node show " + name};
    }
    if (auto refusal = status.is_on() ? power.service_start_refusal(member) : std::nullopt)
      return refusal;
    note_start(option_of(order.how));
    if (!status.is_on() && order.boots && !power.boots_at_once(member)) {
      power.boot(member);
      return std::nullopt;
    }
    start();
  }
  order.kind == kResetPower ? power.reset() : power.cut(member);
  return std::nullopt;
}

}  // namespace failsim::control
