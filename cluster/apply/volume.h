// Handles Cluster Shared Volumes (state/volumes.h), and moves a VM's files between them.
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

void apply_add_volume(Change& change, const pb::Request::AddVolume& request);
void apply_remove_volume(Change& change, const pb::Request::RemoveVolume& request);
void apply_online_volume(Change& change, const pb::Request::OnlineVolume& request);
void apply_offline_volume(Change& change, const pb::Request::OfflineVolume& request);
void apply_move_volume(Change& change, const pb::Request::MoveVolume& request);
// Gives the volume a row if it has none, and applies its state changes that are due.
void settle_volume(Change& change, const std::string& name);
// Applies `CsvBalancer`: a node that has joined or resumed takes volumes from the busiest
// coordinators. A volume that a client moves stays there until the next such occasion.
void balance_volumes(Change& change, NodeId to);
std::optional<Error> volume_unavailable(const ClusterState& state, const std::string& name);
// Refuses the request if there is no such volume.
std::optional<pb::SharedVolume> known_volume(Change& change, const std::string& typed);
void apply_turns(Change& change, const pb::Command::Turns& command);
void apply_storage_seen(Change& change, const pb::Command::StorageSeen& command);

}  // namespace failsim
