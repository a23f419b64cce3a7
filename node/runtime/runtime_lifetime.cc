// The part of Runtime that stops and starts the Cluster service, and that ends the process.
#include "cluster/base/incarnation.h"
#include "node/base/endings.h"
#include "node/base/log.h"
#include "node/runtime/forced_start.h"
#include "node/runtime/node_files.h"
#include "node/runtime/runtime_impl.h"

namespace failsim::node {
namespace {

constexpr Duration kFarewellLimit = kSecond;
constexpr Duration kFarewellCheck = 5 * kMillisecond;

}  // namespace

void Runtime::await_signal() {
  signals_.async_wait([this](const boost::system::error_code& canceled, int) {
    if (canceled) return;
    leave();
    await_signal();
  });
}

// The guests first: what the farewell says must be true before it is said.
void Runtime::leave() {
  if (is_leaving_) return;
  is_leaving_ = true;
  log(Level::kInfo, "leave: " + name() + " was asked to stop");
  hypervisor_->stop_guests();
  if (!is_service_running() || is_service_stopping_) return end_in_time(boottime_now());
  write_local_events({service_end_event(kServiceStopped)});
  if (member().is_failed()) return end(kExitStorageFailed);
  // Behind the last reports of the stopped guests, which are posted already.
  boost::asio::post(io_, [this] {
    loop_->post(Leaving{});
    await_farewell(boottime_now() + kFarewellLimit, [this] { end_in_time(boottime_now()); });
  });
}

void Runtime::stop_service() {
  is_service_stopping_ = true;
  log(Level::kInfo, "service: the Cluster service of " + name() + " was asked to stop");
  hypervisor_->stop_service();
  write_local_events({service_end_event(kServiceStopped)});
  boost::asio::post(io_, [this] {
    loop_->post(Leaving{.computer_stays_on = true});
    await_farewell(boottime_now() + kFarewellLimit, [this] {
      loop_->halt();
      is_service_stopping_ = false;
    });
  });
}

void Runtime::crash_service() {
  log(Level::kError, "service: the Cluster service of " + name() + " has crashed");
  loop_->halt();
  hypervisor_->stop_service();
}

std::optional<Error> Runtime::start_service(const ServiceOrders& orders) {
  if (auto error = config_.count_start(orders.instance)) return error;
  Result<Recovered> found = store_.recover();
  if (!found) return found.error();
  Recovered recovered = found.take();
  if (orders.forces_quorum) {
    if (auto error = force_quorum_on(config_, store_, recovered, "")) return error;
  }
  const Incarnation next = make_incarnation(generation_of(config_.incarnation),
                                            store_.identity().starts, orders.instance);
  call_after(kSecond, [loop = loop_, queries = live_queries_] {});  // See MemberLoop::halt().
  start_ = std::make_shared<NodeStart>(store_.identity(), next, recovered, config_.directory,
                                       config_.record_limit_bytes, orders.prevents_quorum,
                                       config_.incarnation);
  // What was sent to the former incarnation must not reach this one.
  for (NodeId peer = 1; peer <= kLastMember; ++peer) links_->reset(peer, self_);
  form_member(recovered, 0);
  hypervisor_->start_service();
  snapshot_.reset();
  quorum_events_ = {};
  log(Level::kInfo, "service: the Cluster service of " + name() + " has started");
  return std::nullopt;
}

void Runtime::await_farewell(Time until, const std::function<void()>& then) {
  const Time now = boottime_now();
  const bool is_said = loop_->is_idle() && links_->is_flushed();
  if (is_said || now >= until) return then();
  call_after(kFarewellCheck, [this, until, then] { await_farewell(until, then); });
}

// Looked at again and again: a fault that keeps the process longer may be healed.
void Runtime::end_in_time(Time due) {
  const Duration longer = faults_ == nullptr ? 0 : faults_->stop_delay();
  if (boottime_now() >= due + longer) return end(kExitDone);
  call_after(kFarewellCheck, [this, due] { end_in_time(due); });
}

void Runtime::member_failed(const std::string& reason) {
  if (member().ending() != Ending::kFailure) {
    log(Level::kWarning, name() + " ends: " + reason);
    hypervisor_->stop_guests();
    if (member().ending() == Ending::kRejoins) {
      write_local_events({service_end_event(kOverruled)});
      return end(kExitRejoins);
    }
    const auto error = write_file_atomically(config_.directory + "/" + kEvictedFile, "");
    if (error) log(Level::kError, error->message);
    return end(error ? kExitStorageFailed : kExitDone);
  }
  log(Level::kError, name() + " has left the cluster and exits when its lease expires: " + reason);
  write_local_events({service_end_event(kServiceHalted)});
  await_lease_end();
}

void Runtime::await_lease_end() {
  const Duration rest = member().lease_until() - boottime_now();
  if (rest > 0) return call_after(rest, [this] { await_lease_end(); });
  hypervisor_->stop_guests();
  end(kExitStorageFailed);
}

void Runtime::end(int exit_code) {
  exit_code_ = exit_code;
  if (faults_ != nullptr) faults_->close();
  log(Level::kInfo, "end: " + name() + " ends with exit code " + std::to_string(exit_code));
  http_->close();
  if (outside_ != nullptr) outside_->close();
  links_->close();
  heartbeats_->close();
  io_.stop();
}

}  // namespace failsim::node
