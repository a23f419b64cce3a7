// An index of one run, which tells the program's own actions from the effects of the faults.
//
// The causes of outages come from node/incident/. All times here are plain Unix times.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/incident/blame.h"
#include "tools/analysis/sweep/judge/topic.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep::checks {

using FaultEffect = PerformedFault::Effect;

// A change or a power action of the program.
struct Sent {
  const Request* request;
  Intent intent;

  bool was_refused() const { return request->status >= 400 && request->task == 0; }
};

// The program stopped, killed or restarted a node, or its Cluster service.
struct OwnStop {
  std::string node;
  const incident::Suspect* suspect;
  const Sent* sent;      // It is null if no request is known.
  bool returns = false;  // The node joined again, instead of staying down or being evicted.
};

// Follows the owners and states of the roles, and the paused nodes, from event to event.
class Placement {
 public:
  explicit Placement(const EndState& start);

  void follow(const incident::Record& event);
  Role role(const std::string& name) const {
    return roles_.contains(name) ? roles_.at(name) : Role();
  }
  bool is_paused(const std::string& node) const { return paused_.contains(node); }
  // Returns the clustered roles that run on the node, by names such as "vm/web".
  std::vector<std::string> roles_on(const std::string& node) const;

 private:
  std::map<std::string, Role> roles_;
  std::set<std::string> unclustered_;
  std::set<std::string> paused_;
};

class RunHistory {
 public:
  // The run must have evidence, and must outlive this object.
  explicit RunHistory(const Run& observed);
  RunHistory(const RunHistory&) = delete;
  RunHistory& operator=(const RunHistory&) = delete;

  std::int64_t time_of(const incident::Record& event) const;
  // These return null if there is no such request.
  const Sent* last_sent(const Topic& topic, std::int64_t until = kNever) const;
  const Sent* last_accepted(const Topic& topic, std::int64_t until = kNever) const;
  const Request* struck_by(const PerformedFault& fault) const;
  // Returns the program's stop because of which the node was away at this time, or null.
  const OwnStop* stop_of(const std::string& node, std::int64_t time) const;

  bool has_fault(FaultEffect effect) const;
  bool has_object_fault() const;
  // Returns true if a fault has changed the cluster, so that the program may rightly choose other
  // nodes and roles than in the baseline.
  bool is_disturbed() const;
  // Returns true if a node had died by `time`, and the program could not have seen that before it
  // sent the request.
  bool was_surprised(const Sent* request, std::int64_t time) const;

  const Run& run;
  const incident::History cluster;
  const incident::Blame blame;
  const incident::Account account;
  incident::Records events;  // They follow the state at the start.
  std::vector<Sent> sent;    // The earliest comes first.
  std::vector<Sent> failed_calls;
  std::vector<OwnStop> stops;
  std::set<std::string> lost_nodes;    // A fault has killed or paused them.
  std::set<std::string> struck_roles;  // A fault has interrupted them, or has killed their node.
  bool has_fault_taken_quorum = false;

 private:
  // In this interval, a node was dead and the cluster did not show it.
  struct BlindSpot {
    std::int64_t from;
    std::int64_t to;
  };

  void index_requests();
  bool is_evicted(NodeId node, std::int64_t time) const;
  void add_death(const incident::Suspect& suspect, NodeId node);
  void find_struck_roles();
  std::int64_t start_of_statement(const Sent& last) const;

  std::vector<BlindSpot> blind_spots_;
};

// Returns the node that owns the event's object afterwards, or an empty text if it names none.
std::string owner_in(const incident::Record& event);
bool is_serving(const std::string& state);
bool is_same_statement(const Origin& one, const Origin& other);
Problem problem_at(const Request* request, std::string check, std::string text);
Problem problem_at(const Sent* sent, std::string check, std::string text);

}  // namespace failsim::cli::sweep::checks
