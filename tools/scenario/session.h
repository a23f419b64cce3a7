// Turns what people did to a cluster, and what broke meanwhile, into a scenario. The requests come
// from the Raft log, and the faults and the actions on computers from the journal
// (session_journal.h).
//
// A step has its true time, and also waits for what had happened since the previous step, such as
// the end of a task. It is therefore taken at the same moment where things are slower. At the end,
// every task has to come out as it did.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/base/error.h"
#include "cluster/proto/state.pb.h"
#include "node/incident/action_log.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

struct Session {
  pb::Bootstrap bootstrap;
  std::vector<EntryPtr> entries;  // the log from its first entry, as far as it is agreed
  incident::ActionLog journal;
};

struct RecordedSession {
  Scenario scenario;
  // What happened and could not be recorded, one sentence each.
  std::vector<std::string> remarks;
};

// What came at or after `since`, in the wall time of the cluster; everything if 0. kInvalidData if
// the log does not begin with its first entry; kNotFound if nothing was done since then.
Result<RecordedSession> record_session(const Session& session, std::int64_t since_wall_ns = 0);

}  // namespace failsim::scenario
