#include "tools/scenario/processes/poller.h"

#include <algorithm>
#include <utility>

#include "cluster/vm/vm_state.h"
#include "storage/observations.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli {
namespace {

constexpr Client::Milliseconds kStatusLimit{500};
constexpr Duration kStateIsCurrentFor = 600 * kMillisecond;

std::optional<json::object> object_from(Client& client, NodeId node, const std::string& target) {
  const HttpAnswer answer = client.ask(node, target, kStatusLimit);
  if (answer.transport != Transport::kAnswered || answer.status != 200) return std::nullopt;
  return parse_object(answer.body);
}

Sample::Node status_from(Client& client, NodeId node) {
  Sample::Node seen;
  const RunningProcesses running = client.directory().processes().value_or(RunningProcesses());
  const auto process = process_among(client.directory(), running, node_name(node));
  seen.service = computer_status(running, node).service;
  seen.status.is_running = process && !is_stopped(*process) && seen.service;
  const auto status =
      seen.status.is_running ? object_from(client, node, "/v1/status") : std::nullopt;
  if (!status) return seen;
  seen.status.answers = true;
  if (const json::value& leader = status->at("leader"); !leader.is_null()) {
    seen.status.leader = client.directory().names().find_node(plain(leader));
  }
  seen.status.claims_leadership = seen.status.leader == node;
  seen.reaches_majority = seen.has_quorum = status->at("quorum").as_bool();
  if (const auto votes = seen.has_quorum ? std::nullopt : object_from(client, node, "/v1/quorum")) {
    seen.reaches_majority =
        votes->at("votes_present").to_number<int>() >= votes->at("votes_needed").to_number<int>() &&
        !votes->at("is_prevented").as_bool() && votes->at("lacks").is_null();
  }
  return seen;
}

}  // namespace

Poller::Poller(ClusterDirectory directory, ClusterDescription description,
               Client::Milliseconds interval)
    : directory_(std::move(directory)),
      description_(std::move(description)),
      interval_(interval),
      reader_(directory_, description_),
      clock_(directory_, description_.is_virtual) {
  if (description_.is_virtual) {
    poll_simulation();
    return;
  }
  for (NodeId node = 1; node <= description_.nodes; ++node) {
    start([this, node, client = Client(directory_, description_, kStatusLimit)]() mutable {
      poll_node(client, node);
    });
  }
  start([this] { poll_state(); });
  start([this] { poll_journals(); });
}

// Stopping all threads before joining the first lets their last requests overlap.
Poller::~Poller() {
  for (std::jthread& thread : threads_) thread.request_stop();
}

void Poller::start(std::function<void()> poll) {
  threads_.emplace_back([this, poll = std::move(poll)](const std::stop_token& stop) {
    std::condition_variable_any stopped;
    try {
      while (!stop.stop_requested()) {
        poll();
        std::unique_lock lock(mutex_);
        stopped.wait_for(lock, stop, interval_, [] { return false; });
      }
    } catch (...) {
      const std::lock_guard lock(mutex_);
      error_ = std::current_exception();
    }
  });
}

Sample Poller::sample() const {
  const std::lock_guard lock(mutex_);
  if (error_) std::rethrow_exception(error_);
  Sample sample = sample_;
  sample.taken_at = now();
  sample.is_state_current = sample.state && sample.taken_at - state_read_at_ < kStateIsCurrentFor;
  sample.as_of = status_asked_at_.size() < description_.nodes ? 0 : state_asked_at_;
  for (const auto& [node, asked_at] : status_asked_at_)
    sample.as_of = std::min(sample.as_of, asked_at);
  return sample;
}

void Poller::wait(Duration at_most) {
  if (description_.is_virtual) {
    clock_.wait_for_change({}, std::chrono::nanoseconds(at_most));
    return poll_simulation();
  }
  std::unique_lock lock(mutex_);
  state_polled_.wait_for(
      lock, std::min<std::chrono::nanoseconds>(std::chrono::nanoseconds(at_most), interval_),
      [this, before = state_asked_at_] { return state_asked_at_ != before; });
}

Time Poller::now() const {
  return clock_.now_ns(observation_clock());
}

void Poller::poll_simulation() {
  Client client(directory_, description_, kStatusLimit);
  for (NodeId node = 1; node <= description_.nodes; ++node) poll_node(client, node);
  poll_state();
  const json::object guests = command_supervisor(directory_, {{"command", "guests"}});
  for (const json::value& guest : guests.at("executing").as_array())
    sample_.last_executed_at[std::string(guest.as_string())] = now();
}

void Poller::poll_node(Client& client, NodeId node) {
  const Time asked_at = now();
  const Sample::Node seen = status_from(client, node);
  const std::lock_guard lock(mutex_);
  sample_.set_node(node, seen);
  status_asked_at_[node] = asked_at;
  status_polled_.notify_all();
}

// Prefers the leader. After a failure, it returns the next node that has quorum.
NodeId Poller::node_to_read() const {
  if (failed_node_ == kNoNode && sample_.leader() != kNoNode) return sample_.leader();
  for (NodeId i = 0; i < description_.nodes; ++i) {
    const NodeId node = (failed_node_ + i) % description_.nodes + 1;
    if (sample_.node(node).has_quorum) return node;
  }
  return kNoNode;
}

void Poller::poll_state() {
  const Time asked_at = now();
  std::unique_lock lock(mutex_);
  status_polled_.wait_for(lock, interval_,
                          [this] { return description_.is_virtual || node_to_read() != kNoNode; });
  const NodeId node = node_to_read();
  lock.unlock();
  const bool is_read = node != kNoNode && reader_.read_from(node);
  const bool follows_failure = std::exchange(failed_node_, is_read ? kNoNode : node) != kNoNode;
  std::vector<NodeId> members = directory_.nodes();
  lock.lock();
  sample_.members = std::move(members);
  if (is_read) take_state(follows_failure);
  // One failure proves nothing. If the reads keep failing, the last state is all there is to know.
  if (is_read || now() - state_read_at_ > kStateIsCurrentFor) state_asked_at_ = asked_at;
  state_polled_.notify_all();
}

void Poller::take_state(bool follows_failure) {
  const auto before = std::exchange(sample_.state, reader_.state());
  sample_.just_resumed.clear();
  if (before && !description_.is_virtual) {
    for (const auto& [name, vm] : before->vms()) {
      const pb::PeerMessage::LiveReply* report = sample_.report_on(name);
      if (follows_failure || report == nullptr || !report->executing())
        sample_.just_resumed.insert(name);
    }
  }
  sample_.live = reader_.live();
  state_read_at_ = now();
  const auto is_running = [](const pb::Vm* vm) {
    return vm != nullptr && vm_state_of(vm->state()) == VmState::kRunning;
  };
  for (const auto& [name, vm] : sample_.state->vms()) {
    const pb::PeerMessage::LiveReply* report = sample_.report_on(name);
    const bool has_started = is_running(vm.get()) && !(before && is_running(before->vm(name)));
    if (has_started || (report != nullptr && report->executing()))
      sample_.last_executed_at[guest_name_of(*vm)] = state_read_at_;
    if (report != nullptr && report->has_guest())
      sample_.last_counter[guest_name_of(*vm)] = report->counter();
  }
}

// The folder is missing until a guest writes, and a journal disappears with its VM.
void Poller::poll_journals() {
  std::error_code error;
  for (const fs::directory_entry& entry :
       fs::directory_iterator(directory_.volume() / "vms", error)) {
    if (entry.path().extension() != ".journal") continue;
    const std::uintmax_t bytes = fs::file_size(entry.path(), error);
    const std::string guest = entry.path().stem().string();
    if (error || std::exchange(journal_bytes_[guest], bytes) == bytes) continue;
    const std::lock_guard lock(mutex_);
    sample_.last_executed_at[guest] = now();
  }
}

}  // namespace failsim::cli
