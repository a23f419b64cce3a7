// Polls a running cluster from threads of its own: each node for its status, one node for the
// replicated state, and the shared volume for the growth of the guests' journals. Times are those
// of observation_clock().
//
// A virtual cluster is polled by wait() instead, which first lets it skip to its next change.
#pragma once

#include <condition_variable>
#include <exception>
#include <functional>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

#include "tools/scenario/processes/sample.h"
#include "tools/scenario/processes/state_reader.h"

namespace failsim::cli {

class Poller {
 public:
  // Each thread pauses for `interval` between two polls.
  Poller(ClusterDirectory directory, ClusterDescription description, Client::Milliseconds interval);
  ~Poller();
  Poller(const Poller&) = delete;
  Poller& operator=(const Poller&) = delete;

  // Rethrows the exception that has ended a thread, if there is one.
  Sample sample() const;
  // Returns when the state has been polled again, or after this time.
  void wait(Duration at_most);
  // Includes the time that a virtual cluster has skipped for this thread.
  Time now() const;

 private:
  void start(std::function<void()> poll);
  void poll_node(Client& client, NodeId node);
  void poll_state();
  void poll_journals();
  void poll_simulation();
  // These two need the mutex.
  NodeId node_to_read() const;
  void take_state(bool follows_failure);

  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const Client::Milliseconds interval_;
  // Each of these three belongs to one thread.
  StateReader reader_;
  NodeId failed_node_ = kNoNode;
  std::map<std::string, std::uintmax_t> journal_bytes_;

  ClusterClock clock_;
  mutable std::mutex mutex_;
  std::condition_variable_any status_polled_;
  std::condition_variable_any state_polled_;
  Sample sample_;
  std::map<NodeId, Time> status_asked_at_;
  Time state_asked_at_ = 0;
  Time state_read_at_ = 0;
  std::exception_ptr error_;
  std::vector<std::jthread> threads_;
};

}  // namespace failsim::cli
