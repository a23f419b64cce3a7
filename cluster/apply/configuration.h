// Creates, renames and deletes configuration objects (cluster/state/configuration.h), and keeps the
// names in their properties valid. Unlike ProviderNames, those lists hold only exact names of
// objects that exist, so their readers need no checks.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

void apply_create_object(Change& change, const pb::Request::CreateObject& request);
void apply_delete_object(Change& change, const pb::Request::DeleteObject& request);
void apply_rename_object(Change& change, const pb::Request::RenameObject& request);

// Gives the names in the value their exact spelling, and drops repeated ones.
void use_exact_members(const ClusterState& state, pb::Request::SetProperty& request);
std::optional<Error> configuration_refused(const ClusterState& state, const ObjectName& object,
                                           std::string_view property, const Value& value);
// Tells the leader to look again at what the object concerns. Call this before and after a change.
void note_configuration(Change& change, const ObjectName& object);

// These update every property that names the object. A rename that fails changes nothing.
void forget_member(Change& change, const ObjectName& gone);
std::optional<Error> rename_member(Change& change, const ObjectName& from, const std::string& to);

}  // namespace failsim
