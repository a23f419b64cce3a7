#include "cluster/apply/note.h"

#include "cluster/base/unicode.h"

namespace failsim {
namespace {

constexpr std::size_t kLongestText = 400;  // of an order or a name; longer ones are cut

EventKindName event_kind(pb::Request::NoteFault::What what) {
  switch (what) {
    case pb::Request::NoteFault::HEALED:
      return "fault-healed";
    case pb::Request::NoteFault::EXPIRED:
      return "fault-expired";
    default:
      return "fault-injected";
  }
}

}  // namespace

void apply_note_fault(Change& change, const pb::Request::NoteFault& request) {
  const pb::Node* const node = change.state().node(request.node());
  if (request.node() != kNoNode && node == nullptr) {
    return change.refuse(
        {Code::kNodeNotFound,
         "The fault targets " + node_name(request.node()) + ", which does not exist.",
         "See 'failsim node list'."});
  }
  const Duration delay =
      request.time_ns() == 0 ? 0 : change.command().wall_time_ns() - request.time_ns();
  change
      .event(event_kind(request.what()), node == nullptr ? "cluster" : "node/" + node->name(),
             request.node())
      .number("fault", request.fault())
      .text("order", cut_to_bytes(request.order(), kLongestText))
      .text("by", cut_to_bytes(request.by(), kLongestText))
      .number("earlier_ms", delay < kSecond ? 0 : static_cast<std::uint64_t>(delay / kMillisecond));
  change.accept();
}

void apply_advance_time(Change& change, const pb::Request::AdvanceTime& request) {
  constexpr Duration kMost = 3650 * 24 * kHour;
  pb::Cluster cluster = change.state().cluster();
  if (request.by_ns() <= 0 || request.by_ns() > kMost - cluster.passed_ns()) {
    return change.refuse({Code::kInvalidParameter,
                          "Cluster time can only be advanced, and by at most ten years in total.",
                          "Give a time like 2h."});
  }
  cluster.set_passed_ns(cluster.passed_ns() + request.by_ns());
  change.state().put(std::move(cluster));
  change.event("time-advanced", "cluster")
      .number("by_ms", static_cast<std::uint64_t>(request.by_ns() / kMillisecond));
  change.applied().nodes = true;  // what waits for a time may have it now
  change.accept();
}

}  // namespace failsim
