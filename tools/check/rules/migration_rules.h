// S3, S4, S5, S6, S13, S20, S41, L9, slots: who owns a VM, its migrations and their jobs.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "tools/check/invariants/invariants.h"
#include "tools/check/invariants/sent_bytes.h"
#include "tools/check/invariants/slot.h"
#include "tools/check/rules/standing.h"

namespace failsim::history {

class MigrationRules {
 public:
  explicit MigrationRules(Standing& standing) : standing_(standing) {}

  void take(const ServiceRestarted& fact) { ownership_.boots().restarted(fact.process, fact.boot); }
  void take(const ProcessStarted& fact) { restarted(fact.node); }
  void take(const RowsReplaced& fact) { restarted(fact.node); }
  void take(const EventApplied& fact);
  void take(const TaskRow& fact);
  void take(const VmRow& fact);
  void take(const CancelAccepted& fact) { cancels_.accepted(fact.job, standing_.findings); }
  void take(const RoundEnded& fact);
  void take(const MemoryReceived& fact) { sent_.received(fact.job, fact.attempt, fact.bytes); }
  void take(const SlotsFormed& fact) { slots_.limit(fact.most); }

 private:
  void restarted(NodeId replica);
  void note_writer(NodeId replica, const pb::EventRecord& event);
  void event_first_seen(const pb::EventRecord& event);
  void state_changed(const pb::EventRecord& event, bool is_of_job);
  void slots_changed(const pb::EventRecord& event);

  Standing& standing_;
  invariants::Ownership ownership_;
  invariants::MigrationEdges migration_edges_;
  invariants::MigrationEnds migration_ends_;
  invariants::Rounds rounds_;
  invariants::SentBytes sent_;
  invariants::Jobs jobs_;
  invariants::Cancels cancels_;
  invariants::Slots slots_;
  std::set<std::pair<NodeId, std::string>> written_by_client_;
};

}  // namespace failsim::history
