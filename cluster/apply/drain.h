// Pauses, drains and resumes nodes.
#pragma once

#include <string>

#include "cluster/apply/change.h"

namespace failsim {

void apply_pause_node(Change& change, const pb::Request::PauseNode& request);
void apply_resume_node(Change& change, const pb::Request::ResumeNode& request);
void apply_drain_step(Change& change, const pb::Command::DrainStep& command);
void apply_move(Change& change, const pb::Command::Move& command);
// The next two do not store the row. begin_drain() returns the drain, so that options can be set.
pb::Node::Drain& begin_drain(Change& change, pb::Node& node, TaskId task);
// Does nothing if the node is not being drained.
void end_drain(Change& change, pb::Node& node, DrainStatus status, const std::string& reason);

}  // namespace failsim
