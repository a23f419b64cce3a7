#include "node/faults/fault_desk.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "node/base/log.h"

namespace failsim::node {
namespace {

constexpr Duration kLook = 20 * kMillisecond;  // how late an end is noticed at most
constexpr Duration kRepeat = kSecond;
// A number that this node chooses is neither the launcher's nor another node's.
constexpr std::uint64_t kNumbersPerNode = 100'000;
constexpr std::size_t kUntoldMax = 256;  // then the oldest stays untold; it stands in the log

const char* text_of(pb::Request::NoteFault::What what) {
  switch (what) {
    case pb::Request::NoteFault::HEALED:
      return "healed";
    case pb::Request::NoteFault::EXPIRED:
      return "expired";
    default:
      return "injected";
  }
}

void log_fault_error(const std::optional<Error>& error) {
  if (error) log(Level::kError, "fault: " + error->message);
}

}  // namespace

FaultDesk::FaultDesk(NodeId self, Incarnation incarnation, Switchboard& switchboard,
                     Outside outside)
    : self_(self),
      client_("faults-" + std::to_string(self) + "-" + std::to_string(incarnation)),
      switchboard_(switchboard),
      outside_(std::move(outside)) {}

Result<FaultInForce> FaultDesk::inject(const std::string& order_line, std::uint64_t id,
                                       const std::string& by) {
  const Result<fault::Order> order = fault::parse_order(order_line);
  if (!order) return order.error();
  const bool is_renewal = switchboard_.knows(id);
  const Result<FaultInForce> fault =
      switchboard_.inject(id == 0 ? own_id() : id, order.value(), by);
  if (!fault) return fault;
  if (outside_.files && order.value().kind->lasts)
    log_fault_error(outside_.files->write(self_, fault.value()));
  if (is_renewal) return fault;
  note(pb::Request::NoteFault::INJECTED, fault.value());
  began();
  return fault;
}

void FaultDesk::began() {
  outside_.changed();
  if (!std::exchange(is_looking_, true)) look();
}

void FaultDesk::follow_files() {
  if (!outside_.files || will_read_again_) return;
  const auto entries = outside_.files->read([this](NodeId node) { return node == self_; });
  if (!entries) {  // The fault no-descriptors causes this.
    log_fault_error(entries.error());
    will_read_again_ = true;
    return outside_.call_after(kRepeat, [this] {
      will_read_again_ = false;
      follow_files();
    });
  }
  for (const auto& [node, fault] : entries.value()) {
    const bool is_new = fault.until > switchboard_.now() && !switchboard_.knows(fault.id);
    if (const Result<FaultInForce> taken = switchboard_.inject(fault); !taken) {
      // The supervisor may have written a file just after this node had healed its fault.
      if (taken.error().code != Code::kOperationAborted) log_fault_error(taken.error());
      log_fault_error(outside_.files->remove(self_, fault.id));
    } else if (fault.until == FaultFiles::kHealed) {
      heal(fault.id);
    } else if (is_new) {
      record(pb::Request::NoteFault::INJECTED, fault);  // The cluster has this event already.
    }
  }
  if (!entries.value().empty()) began();
}

std::uint64_t FaultDesk::own_id() const {
  return std::max(kNumbersPerNode * self_, switchboard_.highest_id()) + 1;
}

// Leases end whether or not anybody looks; this tells of it.
void FaultDesk::look() {
  const std::vector<FaultInForce> ended = switchboard_.take_ended();
  for (const FaultInForce& fault : ended) note(pb::Request::NoteFault::EXPIRED, fault);
  const std::vector<FaultInForce> toggled = switchboard_.take_toggled();
  // In a recording, a fault that begins again pauses or resumes.
  for (const FaultInForce& fault : toggled) observe(pb::Request::NoteFault::INJECTED, fault);
  if (!ended.empty() || !toggled.empty()) outside_.changed();
  is_looking_ = !switchboard_.in_force().empty();
  if (!is_looking_) return;
  outside_.call_after(std::min(kLook, switchboard_.until_next_toggle()), [this] { look(); });
}

Result<FaultInForce> FaultDesk::heal(std::uint64_t id) {
  const std::optional<FaultInForce> fault = switchboard_.heal(id);
  if (!fault) {
    return Error{Code::kNotFound,
                 "No fault " + std::to_string(id) + " is active on " + node_name(self_) + ".",
                 "See 'failsim fault list'."};
  }
  note(pb::Request::NoteFault::HEALED, *fault);
  outside_.changed();
  return *fault;
}

std::vector<FaultInForce> FaultDesk::heal_all() {
  std::vector<FaultInForce> healed;
  for (const FaultInForce& fault : switchboard_.in_force()) {
    if (heal(fault.id)) healed.push_back(fault);
  }
  return healed;
}

void FaultDesk::record(pb::Request::NoteFault::What what, const FaultInForce& fault) const {
  const std::string order = fault::to_text(fault.order);
  log(Level::kWarning, "fault: " + std::to_string(fault.id) + " " + text_of(what) + ": " + order);
  observe(what, fault);
  if (what != pb::Request::NoteFault::INJECTED)
    return outside_.note_action(fault_note(incident::ActionNote::What::kHealed, fault.id, self_));
  incident::ActionNote injection = incident::injection_note(fault.id, fault.order, self_);
  injection.is_kept = outside_.files && fault.order.kind->lasts;
  injection.is_by_failpoint = fault.by == "failpoint";
  outside_.note_action(injection);
}

void FaultDesk::note(pb::Request::NoteFault::What what, const FaultInForce& fault) {
  if (outside_.files && what != pb::Request::NoteFault::INJECTED)
    log_fault_error(outside_.files->remove(self_, fault.id));
  record(what, fault);
  if (is_witness(self_)) return;  // it serves no client
  pb::Request request;
  request.set_client(client_);
  request.set_sequence(++sequence_);
  pb::Request::NoteFault& note = *request.mutable_note_fault();
  note.set_what(what);
  note.set_node(self_);
  note.set_fault(fault.id);
  note.set_order(fault::to_text(fault.order));
  note.set_by(fault.by);
  note.set_time_ns(
      std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count());
  untold_.push_back(std::move(request));
  if (untold_.size() > kUntoldMax) untold_.pop_front();
  if (!is_telling_) tell_next();
}

void FaultDesk::observe(pb::Request::NoteFault::What what, const FaultInForce& fault) const {
  if (outside_.observations == nullptr) return;
  pb::Observation observation;
  if (what == pb::Request::NoteFault::INJECTED) {
    observation.mutable_fault_began()->set_id(fault.id);
    observation.mutable_fault_began()->set_order(fault::to_text(fault.order));
  } else {
    const bool is_late =
        what == pb::Request::NoteFault::EXPIRED && fault.until < switchboard_.now();
    observation.mutable_fault_ended()->set_id(fault.id);
    if (is_late) observation.mutable_fault_ended()->set_since_ns(fault.until);
  }
  outside_.observations->note(std::move(observation));
}

// One at a time, in order, and again until the cluster has it.
void FaultDesk::tell_next() {
  is_telling_ = !untold_.empty();
  if (!is_telling_) return;
  outside_.ask(untold_.front(), [this, sequence = untold_.front().sequence()](pb::Reply reply) {
    const bool is_told =
        reply.code() == 0 || reply.code() == static_cast<std::uint32_t>(Code::kNodeNotFound);
    if (!is_told) return outside_.call_after(kRepeat, [this] { tell_next(); });
    if (!untold_.empty() && untold_.front().sequence() == sequence) untold_.pop_front();
    tell_next();
  });
}

}  // namespace failsim::node
