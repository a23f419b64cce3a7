#include "node/runtime/guest_feed.h"

#include <array>
#include <cerrno>
#include <mutex>
#include <set>
#include <tuple>
#include <utility>

#include <fcntl.h>

#include "cluster/state/links.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_row.h"
#include "node/base/abstract_socket.h"
#include "node/base/timer.h"
#include "node/hypervisor/activity_listener.h"
#include "node/hypervisor/hypervisor.h"

namespace failsim::node {
namespace {

constexpr Duration kAcceptAgainAfter = 100 * kMillisecond;
constexpr auto kFeedReadable = boost::asio::posix::stream_descriptor::wait_read;

constexpr const char* kFeedPrefix = "failsim-guests-";

pb::VmStanding::Phase standing_phase(const pb::Vm& vm) {
  if (vm.has_operation() && !vm.operation().has_failure() &&
      plan_under_way(vm).steps[vm.operation().step()].takes == Work::kShutdown) {
    return pb::VmStanding::SHUTTING_DOWN;
  }
  if (state_of(vm) == VmState::kRunning && !is_starting(vm)) return pb::VmStanding::BOOTED;
  const bool stays_off = state_of(vm) == VmState::kTurnedOff && !vm.has_operation() &&
                         !vm.waits_for_room() && !vm.has_saved_state();
  return stays_off ? pb::VmStanding::OFF : pb::VmStanding::WAITING;
}

// The guest thread compares these after each of its turns, so this has to be cheap.
auto fields_of(const pb::GuestActivity& activity) {
  return std::tuple(activity.recovery(), activity.epoch(), activity.boot_id(), activity.booted_at(),
                    activity.lease_until());
}

std::set<NodeId> memory_hosts_of(const ClusterState& state, const pb::Vm& vm) {
  const bool saves = vm.has_operation() && plan_under_way(vm).final_state == VmState::kSaved;
  if (vm.want() == pb::GUEST_ABSENT || saves || vm.has_saved_state()) return {};
  const pb::Task* const task = state.task(vm.job());
  if (task == nullptr) return {vm.owner()};
  return {vm.owner(), task->job().source(), task->job().target()};
}

// A VM without a virtual switch stays on the network of the clients.
void follow_adapters(const ClusterState& state, const pb::Vm& vm, pb::VmStanding& standing) {
  const std::vector<ClientLink> links = adapter_links(state, vm, *state.node(vm.owner()));
  if (links.empty()) return;
  standing.clear_networks();
  standing.set_is_disconnected(true);
  for (const ClientLink& link : links) {
    if (!link.problem.empty()) continue;
    standing.set_is_disconnected(false);
    for (const NetworkId network : link.networks)
      standing.set_networks(standing.networks() | bit_of(network));
  }
}

pb::VmStanding standing_of_vm(const ClusterState& state, const pb::Vm* vm, bool delays_sites) {
  pb::VmStanding standing;
  standing.set_phase(vm == nullptr ? pb::VmStanding::DELETED : standing_phase(*vm));
  standing.set_networks(bit_of(client_network(state)));
  if (const Layout layout = state.layout(); delays_sites && layout.sites > 1) {
    standing.set_sites(layout.sites);
    standing.set_site_latency(layout.site_latency);
    standing.mutable_placed()->Add(layout.placed.begin(), layout.placed.end());
  }
  if (vm == nullptr) return standing;
  follow_adapters(state, *vm, standing);
  standing.set_is_migrating(state.task(vm->job()) != nullptr);
  standing.set_name(vm->name());
  standing.set_boot_id(vm->boot_id());
  standing.set_has_failed_application(vm->has_failed_application());
  standing.set_has_shut_down(vm->want() == pb::GUEST_SHUT_DOWN);
  standing.set_lacks_volume(!has_usable_volumes(state, *vm));
  for (const NodeId host : memory_hosts_of(state, *vm)) standing.add_memory_hosts(host);
  return standing;
}

}  // namespace

std::optional<FileDescriptor> subscribe_to_guest(const std::string& address, int process,
                                                 const std::string& vm_id) {
  FileDescriptor socket = connect_to_process(kFeedPrefix + address, process);
  if (::send(socket.get(), vm_id.data(), vm_id.size(), MSG_NOSIGNAL) < 0) return std::nullopt;
  return socket;
}

// Both the event loop and the guest thread send through it.
class GuestFeed::Channel final : public ActivityListener {
 public:
  explicit Channel(FileDescriptor socket) : socket_(std::move(socket)) {}

  void take(const std::optional<pb::GuestActivity>& activity) override {
    const std::lock_guard lock(mutex_);
    if (fields_of(activity.value_or(pb::GuestActivity())) == fields_of(report_.activity())) return;
    report_.clear_activity();
    if (activity) *report_.mutable_activity() = *activity;
    send();
  }

  void take(const pb::VmStanding& standing, const Applied& applied) {
    const std::lock_guard lock(mutex_);
    if (report_.has_vm() && standing.SerializeAsString() == report_.vm().SerializeAsString())
      return;
    *report_.mutable_vm() = standing;
    report_.set_recovery(applied.state.cluster().recovery_epoch());
    report_.set_index(applied.index);
    send();
  }

  void take(const std::vector<FaultInForce>& faults) {
    const std::lock_guard lock(mutex_);
    report_.clear_faults();
    for (const FaultInForce& fault : faults) {
      pb::HostReport::Fault& added = *report_.add_faults();
      added.set_id(fault.id);
      added.set_order(fault::to_text(fault.order));
      added.set_since(fault.since);
      added.set_until(fault.until);
    }
    send();
  }

 private:
  void send() {
    report_.set_is_report(true);
    const std::string bytes = report_.SerializeAsString();
    if (::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL) < 0)
      ::shutdown(socket_.get(), SHUT_RDWR);
  }

  const FileDescriptor socket_;
  std::mutex mutex_;
  pb::HostReport report_;
};

struct GuestFeed::Subscriber {
  boost::asio::posix::stream_descriptor socket;
  std::shared_ptr<Channel> channel;
  std::string vm_id = {};
  std::string guest = {};  // It is empty until this node knows the VM.
};

GuestFeed::GuestFeed(boost::asio::io_context& io, Hypervisor& hypervisor, bool has_faults,
                     ReadState read_state)
    : io_(io),
      hypervisor_(hypervisor),
      has_faults_(has_faults),
      read_state_(std::move(read_state)),
      listener_(io) {}

GuestFeed::~GuestFeed() = default;

std::optional<Error> GuestFeed::listen(const std::string& address) {
  FileDescriptor socket = open_abstract_socket(kFeedPrefix + address, ::bind);
  if (socket.get() < 0 || ::listen(socket.get(), SOMAXCONN) != 0)
    return system_error("listen for guest programs at", address);
  listener_.assign(socket.release());
  await_connection();
  return std::nullopt;
}

void GuestFeed::await_connection() {
  listener_.async_wait(kFeedReadable, [this](boost::system::error_code closed) {
    if (closed) return;
    FileDescriptor socket(
        ::accept4(listener_.native_handle(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    const int copy = ::fcntl(socket.get(), F_DUPFD_CLOEXEC, 0);
    // The process may be out of descriptors.
    if (copy < 0) return call_after(io_, kAcceptAgainAfter, [this] { await_connection(); });
    Subscriber subscriber{{io_, copy}, std::make_shared<Channel>(std::move(socket))};
    if (is_peer_own_user(copy))
      await_message(subscribers_.insert(subscribers_.end(), std::move(subscriber)));
    await_connection();
  });
}

// The first message names the VM. Anything else ends the connection.
void GuestFeed::await_message(std::list<Subscriber>::iterator subscriber) {
  subscriber->socket.async_wait(kFeedReadable, [this,
                                                subscriber](boost::system::error_code closed) {
    if (closed) return;
    std::array<char, 256> bytes{};
    const ssize_t size = ::recv(subscriber->socket.native_handle(), bytes.data(), bytes.size(), 0);
    if (size < 0 && errno == EAGAIN) return await_message(subscriber);
    if (size <= 0 || !subscriber->vm_id.empty()) {
      subscribers_.erase(subscriber);
      return;
    }
    subscriber->vm_id.assign(bytes.data(), static_cast<std::size_t>(size));
    subscriber->channel->take(faults_);
    if (const std::optional<Applied> applied = read_state_()) update(*subscriber, *applied);
    await_message(subscriber);
  });
}

void GuestFeed::state_changed() {
  const std::optional<Applied> applied = subscribers_.empty() ? std::nullopt : read_state_();
  if (!applied) return;
  for (Subscriber& subscriber : subscribers_) {
    if (!subscriber.vm_id.empty()) update(subscriber, *applied);
  }
}

void GuestFeed::set_faults(std::vector<FaultInForce> faults) {
  faults_ = std::move(faults);
  for (Subscriber& subscriber : subscribers_) subscriber.channel->take(faults_);
}

void GuestFeed::update(Subscriber& subscriber, const Applied& applied) {
  const bool is_new = subscriber.guest.empty();
  if (is_new) {
    for (const auto& [name, vm] : applied.state.vms()) {
      if (vm->vm_id() == subscriber.vm_id) subscriber.guest = guest_name_of(*vm);
    }
  }
  const pb::Vm* vm = applied.state.vm_of_guest(subscriber.guest);
  if (vm != nullptr && vm->vm_id() != subscriber.vm_id) vm = nullptr;
  subscriber.channel->take(standing_of_vm(applied.state, vm, has_faults_), applied);
  if (is_new && vm != nullptr) hypervisor_.watch(subscriber.guest, subscriber.channel);
}

}  // namespace failsim::node
