// Handles groups without a VM, and requests that concern all resources of a group.
#pragma once

#include <string>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

void apply_create_group(Change& change, const pb::Request::CreateGroup& request);
void apply_delete_group(Change& change, const pb::Request::DeleteGroup& request);
void apply_move_group(Change& change, const pb::Request::MoveGroup& request);
void apply_online_group(Change& change, const pb::Request::OnlineGroup& request);
void apply_offline_group(Change& change, const pb::Request::OfflineGroup& request);
void apply_group_stays(Change& change, const pb::Command::GroupStays& command);
// Applies a planned move of a group without a VM.
void move_by_itself(Change& change, const pb::Command::Move& command);

// Requests all resources of the group to go online or offline.
void want_resources(Change& change, const std::string& group, bool online);
// Returns a task that ends when the group's resources have settled. It supersedes the group's
// previous task.
TaskId begin_group_task(Change& change, pb::Vm& group, std::string_view kind);
// Ends the group's task if its resources have settled, and completes a move that waited for that.
void settle_group(Change& change, const std::string& group);
// These write the row, and then settle its group.
void put_and_settle(Change& change, pb::Vm group);
void put_and_settle(Change& change, pb::Resource resource);

}  // namespace failsim
