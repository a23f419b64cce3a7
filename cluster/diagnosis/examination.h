// The working state of one call of diagnose(). This header is private to cluster/diagnosis/.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/diagnosis/diagnosis.h"
#include "cluster/planner/explainer.h"
#include "cluster/state/needs.h"

namespace failsim::diagnosis {

// Turns a clause into a sentence. A name at its beginning keeps its spelling.
std::string as_sentence(std::string clause);
// Returns a list such as "a, b, c and 22 more".
std::string few_names(const std::vector<std::string>& names);

class Examination {
 public:
  Examination(const ClusterState& state, const Observed& observed);

  // ---- infrastructure.cc ----
  void check_quorum();
  void check_witness();
  void check_node(const pb::Node& node);
  void check_network(NetworkId network);
  void check_volume(const pb::SharedVolume& volume);
  void check_silent_storage();
  void check_capacity();

  // ---- roles.cc ----
  void check_group(const pb::Vm& group);
  void check_anti_affinity();

  std::vector<Problem> take_problems();

 private:
  void add(Problem problem) { problems_.push_back(std::move(problem)); }
  // Returns an empty record if no such event is kept. `kind` must outlive this object. For an event
  // about a network, `object` ends with a slash and the name of the network.
  const pb::EventRecord& last_event(std::string_view kind, const std::string& object);
  std::int64_t time_of(std::string_view kind, const std::string& object) {
    return last_event(kind, object).wall_time_ns();
  }
  std::optional<planner::Wait> wait_of(const pb::Vm& group);

  // ---- infrastructure.cc ----
  void check_absent_node(const pb::Node& node);
  void check_paused_node(const pb::Node& node);
  std::string drain_obstacle(const pb::Node& node);

  // ---- roles.cc ----
  void add(ReasonId reason, const pb::Vm& group, std::string cause, std::int64_t since_ns = 0);
  bool lacks_host(const pb::Vm& group) const;
  void explain_stopped_vm(const pb::Vm& vm);
  void explain_stopped_group(const pb::Vm& group);
  std::string cause_of_wait(const pb::Vm& group, const std::optional<planner::Wait>& wait) const;
  std::string unmet_needs(const pb::Vm& group, NeedId rule) const;
  bool check_storage(const pb::Vm& vm);
  void check_memory(const pb::Vm& vm);
  void check_guest(const pb::Vm& vm);
  void check_program(const pb::Vm& vm);
  void check_migration(const pb::Vm& vm);
  void check_resources(const pb::Vm& group, bool has_host);
  const pb::PeerMessage::LiveReply* report_on(const pb::Vm& vm) const;

  const ClusterState& state_;
  const Observed observed_;
  const Duration policy_now_;
  const bool are_volumes_usable_;
  planner::Explainer explainer_;
  std::set<NodeId> unreachable_;
  std::map<std::string_view, std::map<std::string, const pb::EventRecord*>> last_events_;
  std::vector<Problem> problems_;
};

}  // namespace failsim::diagnosis
