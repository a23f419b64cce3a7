// The working state from which one account is written. This header is private to node/incident/.
//
// An inquiry follows causes from the bottom up. It first gives each departure of a node, each drain
// and each loss of a network or volume to an incident. A migration, an outage or a failed role then
// joins the incident of the object that it depended on. Only what is left is matched against the
// faults (blame.h).
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/incident/blame.h"

namespace failsim::incident {

// An open outage with this reason may turn out to be none.
inline constexpr std::string_view kMayStillRun =
    "Guests may keep running on an isolated node until its lease expires.";

inline constexpr const char* kQuorumSymptom = "Nodes lost contact with a majority of the votes.";

// One occurrence of a step. Those of an incident that have the same pattern share a line.
struct Remark {
  // "@" stands for the objects, "#" for the details, and "[was|were]" agrees with the objects.
  std::string pattern;
  std::string object;
  std::vector<Setting> settings = {};
  std::string detail = {};
};

struct FoldedStep {
  Step step;  // Its text is already set if it quotes an event.
  std::string pattern;
  std::map<std::string, std::set<std::string>> details;  // The keys are the objects.
  std::size_t count = 0;
};

// An incident while it is being put together.
struct Draft {
  Incident incident;
  const Suspect* suspect = nullptr;
  std::set<const Suspect*> named;  // Its cause names these suspects.
  std::int64_t last_ns = 0;
  bool is_planned = false;
  bool has_failure = false;
  bool may_have_contributed = false;  // Its suspect plays a part in another incident.
  bool is_unresolved = false;         // A node, network or volume has not recovered.
  std::map<std::string, FoldedStep> steps;
};

// The intervals in which objects were out of service, each with the incident that explains it.
class Episodes {
 public:
  struct Episode {
    std::int64_t from = 0;
    std::int64_t to = kNever;
    Draft* draft = nullptr;
  };

  // An episode of the object that is still open ends here.
  void begin(const std::string& object, std::int64_t time, Draft& draft);
  // These return null if there is no such episode.
  Draft* end(const std::string& object, std::int64_t time);
  const Episode* first_within(const std::string& object, std::int64_t from, std::int64_t to) const;
  const Episode* latest(const std::string& object, std::int64_t time) const;
  Draft* at(const std::string& object, std::int64_t time) const;
  void mark_unresolved() const;

 private:
  std::map<std::string, std::vector<Episode>> episodes_;
};

struct Job {
  const Role* vm = nullptr;
  Records events;
  const Record* move = nullptr;  // This event says why the cluster began the job, if it did.
  fault::Link link;
  Draft* origin = nullptr;
  Draft* failure = nullptr;
};

class Inquiry {
 public:
  explicit Inquiry(const Evidence& evidence, std::int64_t program_since = kNever);

  const History& history() const { return history_; }
  std::deque<Draft>& drafts() { return drafts_; }
  const std::map<TaskId, Job>& jobs() const { return jobs_; }
  std::string sentence(const Record& event) const;

 private:
  // ---- inquiry.cc ----
  // Returns the incident of the same request or faults. Without either, it returns the latest
  // incident with this cause if that is recent. Otherwise, it returns a new one.
  Draft& draft_for(Cause cause, std::int64_t time);
  Draft& planned(Cause::Kind kind, std::string text, std::int64_t time);
  // `deed` continues a sentence whose subject is the operator, as in " forced quorum."
  Draft& requested(const Record& event, const std::string& deed);
  Draft& requested_as(const Record& event, std::string sentence);
  Draft& planned(const Record& request, const std::string& deed);
  // `symptom` is the sentence that heads the incident if its cause is unknown.
  Draft& draft_for(const Verdict& verdict, const std::string& symptom, std::int64_t time);
  Draft& draft_of(const Suspect& suspect);
  FoldedStep& remark(Draft& draft, std::int64_t time, const Remark& remark);
  void remark(Draft& draft, const Record& event, const Remark& remark);
  // Adds the event's own sentence as a step.
  void quote(Draft& draft, const Record& event, std::vector<Setting> settings = {});
  void add_interruption(Draft& draft, const Role& role, Interruption interruption);
  void add_suspect_steps(const Suspect& suspect);
  std::string name_of(NodeId node) const { return state_.names().node(node); }
  std::string object_of(NodeId node) const { return "node/" + name_of(node); }

  // ---- node_causes.cc ----
  void follow_infrastructure(const Record& event);
  Draft& follow_departure(const Record& event);
  void describe_departure(Draft& draft, const Record& event);
  void follow_return(const Record& event);
  void follow_absent_node(const Record& event);
  void add_hindrances(Draft& draft, NodeId node, std::int64_t time);
  Draft& drain_of(const Record& event);
  // Returns the absence of the node whose loss has caused the event, or null.
  const Episodes::Episode* absence_behind(const Record& event) const;
  void follow_silence(const Record& event);
  Draft& cause_of_silence(NodeId node, std::int64_t from, std::int64_t to);
  void follow_network(const Record& event);
  Draft* broken_network_of(NodeId node, std::int64_t time) const;
  void follow_volume(const Record& event);
  Draft* incident_of_nodes(const std::vector<std::string>& nodes, std::int64_t time);
  void follow_local_events();
  // `symptom` heads the incident if its cause is unknown.
  Draft& cause_of_lost_lease(NodeId node, std::int64_t time,
                             const std::string& symptom = "Nodes could not renew their leases.");
  std::vector<Setting> heartbeat_settings(const std::string& distance, std::int64_t time) const;
  std::vector<Setting> lease_settings(std::int64_t time) const;

  // ---- move_causes.cc ----
  void follow_jobs(const Role& vm);
  Draft& origin_of_move(const Role& role, const Record& event);
  void follow_job(TaskId id, Job& job);
  void follow_post_copy(const Job& job, const Record& end);
  Draft& cause_of_failed_job(const Job& job, const Record& end);

  // ---- outage_causes.cc ----
  Draft* outage_at(const Role* vm, std::int64_t time);
  void follow_outage(const Role& vm, const pb::Outage& outage);
  // Returns the loss of the VM's node or of quorum that prolonged a planned outage, or null.
  Draft* failure_during(const Role& vm, const pb::Outage& outage);
  // Returns false unless the outage only continues the previous one, on the VM's next host.
  bool extend_previous(const Role& vm, const pb::Outage& outage);
  void describe_end(Draft& draft, const Role& vm, const pb::Outage& outage,
                    Interruption& one) const;
  bool may_still_run(const Role& vm, const pb::Outage& outage) const;
  Draft& cause_of(const Role& vm, const pb::Outage& outage);
  const Suspect* killer_of(const Role& vm, const pb::Outage& outage) const;
  Draft& cause_of_lost_host(const Role& vm, const pb::Outage& outage);
  Draft& cause_of_storage_pause(const pb::Outage& outage);
  Draft& cause_of_blackout(const Role& vm, const pb::Outage& outage);
  Draft& cause_of_page_wait(const Role& vm, const pb::Outage& outage);
  Draft& cause_of_guest_failure(const Role& vm, const pb::Outage& outage);
  Draft& cause_of_stop(const Role& vm, const pb::Outage& outage);
  std::int64_t end_of(const pb::Outage& outage) const {
    return outage.end_ns() != 0 ? outage.end_ns() : now_;
  }
  // Returns the earliest time at which guests stop after a node has lost quorum at this time.
  std::int64_t end_of_lease(std::int64_t time) const;
  // Returns how much longer the VM runs. One that needs no Cluster Shared Volume is not paused, so
  // it also has the resiliency period.
  Duration time_beyond_lease(const Role& vm, std::int64_t time) const;
  Draft& cause_of_freeze(const pb::Outage& outage);

  // ---- vm_steps.cc ----
  void add_vm_steps(const Role& vm);
  void add_recovery_step(Draft& draft, const Role& vm, const Record& event);
  void add_owner_step(Draft& draft, const Role& role, const Record& event);
  void follow_failed_operation(const Role& vm, const Record& event);
  void follow_adapters(const Role& vm);
  Setting setting_of(const Role& role, ObjectKind kind, std::string_view property,
                     std::int64_t time) const;

  // ---- program_steps.cc ----
  // Returns the incident in which the VM lost its guest at about this time, or null.
  Draft* interruption_at(const Role& vm, std::int64_t time);
  void add_program_steps(const ProgramStatus& program);
  void add_cut_offs(const Suspect& suspect);
  Draft& failure_of_program(const ProgramStatus& program, const ProgramRun& run, const Role& vm);
  // Returns null unless the VM's program had failed by this time, and had not started again.
  Draft* program_failure_before(const Role& vm, std::int64_t time);

  // ---- role_causes.cc ----
  void follow_resources(const Role& role);
  Draft* cause_of_lost_resource(const Role& role, const Record& event, const Record* move);

  // ---- unrecorded.cc ----
  struct Stoppage {
    Draft* draft = nullptr;
    std::int64_t since = 0;
    pb::Outage::Cause cause = pb::Outage::HOST_LOST;
    bool is_estimate = true;
    bool spares_computer = false;
    std::string why = {};
  };
  void add_unrecorded_outages();
  std::int64_t last_moment() const;
  Stoppage stoppage_of(const pb::Node& node);
  Stoppage stoppage_without_quorum(NodeId node);
  Stoppage crash_of(const Role& vm);
  void add_wait_for_room(const Role& vm);

  const Evidence& evidence_;
  const ClusterState& state_;
  const History history_;
  const Blame blame_;
  const std::int64_t now_;
  std::deque<Draft> drafts_;  // The first ones are those of the suspects, in order.
  // The other ones are indexed by their cause, and then by time.
  std::map<std::string, std::map<std::int64_t, Draft*>> recent_;
  Episodes absences_;
  Episodes drains_;
  Episodes networks_;  // The objects are networks, interfaces and disconnected VMs.
  Episodes volumes_;
  Episodes silences_;          // The objects are nodes to which storage does not answer.
  Episodes failed_resources_;  // The objects are their roles.
  // The outages of each VM are indexed by their start.
  std::map<const Role*, std::map<std::int64_t, Episodes::Episode>> outages_;
  std::map<NodeId, std::int64_t> up_since_;
  std::map<NodeId, std::int64_t> quarantined_at_;
  std::map<NodeId, Records> pauses_;
  std::map<std::string, Records> resource_settings_;
  std::map<TaskId, Job> jobs_;
  std::set<const Role*> still_down_;
  std::map<const Role*, const Suspect*> last_crashes_;
  Records cold_starts_;
  const Suspect* cluster_stop_ = nullptr;
};

}  // namespace failsim::incident
