// Pauses, drains and resumes nodes.
#pragma once

#include <string>

#include "cluster/apply/change.h"

namespace failsim {

void apply_pause_node(Change& change, const pb::Request::PauseNode& request);
void apply_resume_node(Change& change, const pb::Request::ResumeNode& request);
void apply_drain_step(Change& change, const pb::Command::DrainStep& command);
void apply_move(Change& change, const pb::Command::Move& command);
// Does nothing if the node is not being drained. The row is not stored.
void end_drain(Change& change, pb::Node& node, DrainStatus status, const std::string& reason);

}  // namespace failsim
