#include "node/faults/node_faults.h"

#include <set>
#include <utility>

#include <boost/asio/post.hpp>

#include "cluster/base/units.h"
#include "node/base/boottime.h"
#include "node/base/log.h"
#include "node/faults/hypervisor_faults.h"
#include "node/hypervisor/hypervisor.h"

namespace failsim::node {
namespace {

// Beyond this number, the oldest held message is lost, as on a connection that breaks.
constexpr std::size_t kMostHeldMessages = 10'000;

}  // namespace

NodeFaults::NodeFaults(boost::asio::io_context& io, Switchboard& switchboard, FailpointBoard& board,
                       Config config)
    : io_(io),
      switchboard_(switchboard),
      config_(std::move(config)),
      desk_(config_.self, config_.incarnation, switchboard, outside_of_desk()),
      board_(board),
      hypervisor_faults_(hypervisor_faults(config_.self, switchboard)) {}

FaultDesk::Outside NodeFaults::outside_of_desk() {
  FaultDesk::Outside outside = config_.desk;
  outside.changed = [this] { faults_changed(); };
  return outside;
}

FailpointsOutside NodeFaults::outside_of_points() {
  FailpointsOutside outside;
  outside.fired = [this, noted = std::set<std::uint64_t>()](std::uint64_t fault) mutable {
    if (noted.insert(fault).second)
      config_.desk.note_action(fault_note(incident::ActionNote::What::kFired, fault, config_.self));
  };
  outside.reset = [this](NodeId from, NodeId to) { links_->reset(from, to); };
  outside.isolate = [this](Duration duration) { isolate(duration); };
  // Behind the step that passes the point.
  outside.cancel = [this](const std::string& vm) {
    boost::asio::post(io_, [this, vm] { cancel_migration(vm); });
  };
  return outside;
}

void NodeFaults::enter(MemberLoop::Outside& loop) {
  loop.timer_lateness = [this] { return switchboard_.timer_lateness(); };
  held_.clear();
  points_ = failpoints(config_.self, board_, switchboard_, outside_of_points());
  loop.points = points_.get();
}

void NodeFaults::enter(PeerLinksConfig& links) {
  links.is_passable = [this](NodeId from, NodeId to) {
    return !switchboard_.is_cut(from, to, Traffic::kControl);
  };
  deliver_ = std::exchange(links.receive, std::bind_front(&NodeFaults::receive, this));
}

void NodeFaults::enter(HttpHandler& handler) {
  handler = [this, serve = std::move(handler)](const HttpRequest& request, Respond respond) {
    if (switchboard_.cuts_off_clients() && !can_heal_faults(request)) return respond(no_response());
    serve(request, std::move(respond));
  };
}

void NodeFaults::enter(HypervisorConfig& hypervisor) {
  hypervisor.faults = hypervisor_faults_.get();
}

void NodeFaults::put_around(std::unique_ptr<PeerLinks>& links,
                            std::unique_ptr<HeartbeatSocket>& heartbeats) {
  auto faulty_links =
      FaultyLinks::around(std::move(links), config_.self, config_.bootstrap, io_, switchboard_);
  links_ = faulty_links.get();
  links = std::move(faulty_links);
  auto faulty_heartbeats =
      FaultyHeartbeats::around(std::move(heartbeats), config_.self, io_, switchboard_);
  heartbeats_ = faulty_heartbeats.get();
  heartbeats = std::move(faulty_heartbeats);
}

// A fault of a link acts at its sender; but who is isolated hears nothing either. To a node that
// speaks another version it is the others who do.
bool NodeFaults::hears(pb::PeerMessage& message) const {
  const Traffic traffic = message.has_heartbeat() ? Traffic::kHeartbeat : Traffic::kControl;
  const NetworkId network = message.heartbeat().network();
  if (switchboard_.is_cut(message.from(), config_.self, traffic, network)) return false;
  if (switchboard_.speaks_another_version()) message.set_version(message.version() + 1);
  return true;
}

void NodeFaults::receive(pb::PeerMessage message) {
  if (!hears(message)) return;
  if (message.has_heartbeat() || (held_.empty() && !switchboard_.is_grey())) {
    return deliver_(std::move(message));
  }
  held_.push_back(std::move(message));
  if (held_.size() > kMostHeldMessages) held_.pop_front();
  deliver_held();
}

void NodeFaults::deliver_held() {
  if (switchboard_.is_grey()) return;
  for (pb::PeerMessage& message : std::exchange(held_, {})) deliver_(std::move(message));
}

void NodeFaults::isolate(Duration duration) {
  const std::string order =
      "isolate " + node_name(config_.self) + " for=" + exact_duration(duration);
  const auto isolated = desk_.inject(order, 0, "failpoint");
  if (!isolated) log(Level::kError, "failpoint: " + isolated.error().message);
}

void NodeFaults::cancel_migration(const std::string& vm) {
  pb::Request request;
  request.set_client("failpoint-" + std::to_string(config_.self) + "-" +
                     std::to_string(config_.incarnation));
  request.set_sequence(++cancels_);
  request.mutable_cancel_migration()->set_vm(vm);
  config_.desk.ask(std::move(request), [](const pb::Reply& reply) {
    if (reply.code() != 0) log(Level::kInfo, "failpoint: cancel: " + reply.message());
  });
}

// The decorators ask by themselves whenever something passes; this is for what has to be done at
// once.
void NodeFaults::faults_changed() {
  config_.tell_keepers(switchboard_.in_force());
  links_->faults_changed();
  heartbeats_->faults_changed();
  if (!held_.empty()) boost::asio::post(io_, [this] { deliver_held(); });
  config_.set_memory_pressure(switchboard_.memory_pressure_bytes());
  const std::int64_t ppm = switchboard_.clock_drift_ppm();
  if (std::exchange(clock_drift_ppm_, ppm) != ppm) set_clock_drift(ppm);
}

}  // namespace failsim::node
