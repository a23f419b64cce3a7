// How the replicated log of a member is set up: its voters and its timers.
#pragma once

#include "cluster/member.h"
#include "cluster/member/replica.h"
#include "cluster/raft/raft.h"

namespace failsim {

// Every node that the cluster was formed with votes.
pb::RaftConfiguration first_configuration(const pb::Bootstrap& bootstrap);

// By the state that the member starts with: a later change of a timer counts from the next start.
raft::Config log_config(const MemberConfig& config, const Replica& replica);

}  // namespace failsim
