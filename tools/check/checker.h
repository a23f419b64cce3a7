// The witness of a world: looks at what each step touched, tells it as facts, and has them judged.
// Whoever records the run gets the same facts; nobody has to.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/member_map.h"
#include "cluster/effects.h"
#include "cluster/member.h"
#include "cluster/migration/handover.h"
#include "tools/check/coverage.h"
#include "tools/check/fact.h"
#include "tools/check/first_names.h"
#include "tools/check/handover_feed.h"
#include "tools/check/hearing.h"
#include "tools/check/invariants/invariants.h"
#include "tools/check/judge.h"

namespace failsim::history {

class Checker {
 public:
  // `sink`, if any, gets every fact and outlives the world; `now` is the time of the world.
  Checker(std::function<Time()> now, history::Sink* sink);

  // For a cluster that was imported: call it before any process starts, with the state of `node`.
  // The state must still have all its events.
  void begins_with(NodeId node, const ClusterState& state);
  void process_started(NodeId node);
  void process_ended(NodeId node, Incarnation incarnation, bool computer_is_on = false);
  void store_opened(NodeId node, const Recovered& recovered, Incarnation process);
  void after_step(const Member& member, const Effects& effects);

  // If clocks run further apart than leases allow, two nodes may execute one VM. That is no fault
  // of the product, so such violations are kept apart.
  const std::vector<invariants::Violation>& broken_assumptions() const {
    return judge_.broken_assumptions().violations();
  }

  // Until then, whatever becomes of its lease.
  void guest_executes(const handover::Process& process, const std::string& vm, const Epoch& epoch,
                      Time until);

  // The guest executes under this epoch from now on, until it stops or until its lease is over.
  void guest_runs(const handover::Process& process, const std::string& vm, const Epoch& epoch,
                  Time until);
  // Its lease was renewed before it was over.
  void guest_runs_on(const handover::Process& process, const std::string& vm, const Epoch& epoch,
                     Time until);
  void guest_stops(const handover::Process& process, const std::string& vm);
  // The source has paused its guest, or the target has received the state or the pages.
  void job_step(handover::Step step, const handover::Process& process, const std::string& vm,
                TaskId job);

  // ---- faults; the number names the fault when it ends ----
  std::uint64_t fault_injected(std::string text, std::vector<NodeId> nodes);

  // ---- messages, for who records the run: the number names the message when it arrives ----
  // What is torn down after a run is no part of it.
  void end_recording() { sink_ = nullptr; }
  bool is_recorded() const { return sink_ != nullptr; }
  std::uint64_t message_sent(const pb::PeerMessage& message);
  // A heartbeat that was sent then has reached a process of `node`.
  void heartbeat_heard(NodeId node, NodeId of, Time sent);


  // ---- when the world is quiet ----
  // All members at one index have one state: hashed now, whatever was sampled before.
  void compare_state(const Member& member);
  void check_leaks(const invariants::Holdings& holdings, const ClusterState& state);
  // Every VM there is was followed on its way.
  void check_handover_traces(const ClusterState& state);
  // What only the world can see: a rule holds, or it does not, and why.
  void expect(const std::string& rule, bool held, const std::string& text = "");
  // Returns false once clocks have run further apart than leases allow.
  bool clocks_are_bounded() const { return judge_.clocks_are_bounded(); }

  // The status that users were shown.
  void told(invariants::Statement statement);
  // Returns true if the last list of VMs was correct and nothing has happened since. A statement
  // may then omit the list, because it would get the same verdict.
  bool is_vm_list_confirmed() const { return judge_.is_vm_list_confirmed(now_()); }
  // Whatever else happens.
  void tell(const history::Fact& fact);

  const invariants::Findings& findings() const { return judge_.findings(); }
  const std::vector<invariants::Violation>& violations() const { return findings().violations(); }
  const ClusterNames& names() const { return judge_.names(); }
  Coverage& coverage() { return coverage_; }
  const Coverage& coverage() const { return coverage_; }
  // Every event of record so far, each once, in order.
  const std::vector<pb::EventRecord>& events() const { return events_; }

 private:
  struct Progress {
    Term led_term = 0;
    Index commit = 0;
    Index hashed = 0;
    bool has_untold_rows = false;
    Duration detection_time = 0;
    Duration lease = 0;
    pb::HardState hard_state;
    std::deque<EntryPtr> entries;  // beyond the commit index: a step may compact what it commits
  };

  void look_at_log(const Member& member, const Effects& effects);
  void look_at_configuration(const Member& leader, const pb::LogEntry& entry);
  void look_at_commit(const Member& member);
  void look_at_proposal(const Member& member, const pb::LogEntry& entry);
  void look_at_orders(const Member& member, const Effects& effects);
  void look_at_state(const Member& member, const Effects& effects);
  void look_at_rows(const Member& member, const DurableBatch& batch);
  NodeId look_at_vm(const Member& member, const std::string& name);
  void look_at_events(const Member& member, const Effects& effects);

  const std::function<Time()> now_;
  history::Sink* sink_;
  history::Judge judge_;
  HandoverFeed handover_feed_;
  std::size_t told_violations_ = 0;
  Coverage coverage_;
  FirstNames first_names_;
  std::map<NodeId, std::uint32_t> generations_;
  Hearing hearing_;
  Duration patience_ = 0;  // what is waited for a heartbeat before that is told
  MemberMap<Progress> progress_;
  Index shared_through_ = 0;  // the last entry whose shared rows were told
  std::vector<pb::EventRecord> events_;
  bool are_slots_told_ = false;
  bool have_votes_changed_ = false;
  std::uint64_t last_fault_ = 0;
  std::uint64_t last_message_ = 0;
};

}  // namespace failsim::history
