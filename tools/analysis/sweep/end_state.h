// Reads the facts about a cluster that a sweep compares between runs.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tools/backend/client/client.h"

namespace failsim::cli::sweep {

// A VM, or a group without a VM.
struct Role {
  std::string state;
  std::string owner;
  std::uint64_t boots = 0;
};

using Fields = std::map<std::string, std::string>;
using PropertyNames = std::set<std::pair<std::string, std::string>>;  // object and property

inline constexpr const char* kPropertyKind = "property";

struct EndState {
  std::map<std::string, std::string> nodes;  // the state of each
  std::map<std::string, Role> roles;         // by the name in events: "vm/web", "group/shares"
  // The settings that no fault changes, by kind and name: objects["checkpoint"]["a of VM web"].
  std::map<std::string, std::map<std::string, Fields>> objects;
};

// A cluster has too many properties to read them all, so the caller names those that matter.
EndState read_end_state(Client& client, const PropertyNames& properties);

// Returns the node properties that show changed records. No event reports such a change.
PropertyNames properties_with_records(Client& client);

}  // namespace failsim::cli::sweep
