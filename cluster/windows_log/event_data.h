// Each function reads one value of a Windows event, for the rows of catalog.cc.
#pragma once

#include <string>

#include "cluster/windows_log/catalog.h"

namespace failsim::event_data {

std::string object_name(const EntryFacts& facts);
std::string cluster_name(const EntryFacts& facts);
std::string role_name(const EntryFacts& facts);
std::string role_names(const EntryFacts& facts);
std::string preempting_role(const EntryFacts& facts);
std::string resource_name(const EntryFacts& facts);
std::string resource_type(const EntryFacts& facts);
std::string resource_error(const EntryFacts& facts);
std::string share_path(const EntryFacts& facts);
std::string vm_guid(const EntryFacts& facts);
std::string network_name(const EntryFacts& facts);
std::string interface_name(const EntryFacts& facts);
std::string volume_resource(const EntryFacts& facts);
std::string volume_status(const EntryFacts& facts);
std::string failure_count(const EntryFacts& facts);
std::string quarantine_end(const EntryFacts& facts);
std::string drain_error(const EntryFacts& facts);
std::string migration_error(const EntryFacts& facts);
std::string migration_failure(const EntryFacts& facts);
std::string migration_seconds(const EntryFacts& facts);
std::string blackout_seconds(const EntryFacts& facts);
std::string reason_text(const EntryFacts& facts);
// Returns a space and a sentence with the reason, or nothing if the event has no reason.
std::string cause(const EntryFacts& facts);
// These two return the node or the state before and after the event.
std::string old_value(const EntryFacts& facts);
std::string new_value(const EntryFacts& facts);

}  // namespace failsim::event_data
