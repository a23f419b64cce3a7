// Maps the non-structural keys of a cluster file to options of `vm create` and to properties.
// `whatif --change` accepts the same keys.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/property/property_table.h"
#include "cluster/proto/command.pb.h"
#include "cluster/request/form.h"

namespace failsim::whatif {

// Returns true if this option of `vm create` is part of the VM's configuration.
bool is_of_config(const request::Argument& option);
// Returns true if the property is derived from the file's lists of sites and networks.
bool is_layout(const PropertySpec& spec);
// Returns the names of the two resources that every VM has.
std::vector<std::string> resources_of_vm(const std::string& vm);

// Finds a property of one of these object kinds. The error suggests the nearest property or `other`
// key.
Result<const PropertySpec*> property_called(const std::string& key,
                                            const std::vector<ObjectKind>& kinds,
                                            const std::vector<std::string>& other);

pb::Request property_request(const PropertySpec& spec, const std::string& object,
                             const Value& value);
// Returns the value in a request that property_request() made.
Value value_set_by(const pb::Request& request);
// Takes none, share, disk or cloud, or a name that Windows has for one of them.
Result<pb::Request> witness_request(const std::string& typed);
// Takes a name such as 2022 or "Windows Server 2022", and returns that of the profile.
Result<std::string> profile_called(const std::string& text);

// Reads a memory size. A small number without a unit is refused.
Result<std::uint64_t> parse_memory(const std::string& typed);
Result<std::uint64_t> parse_node_memory(const std::string& typed);
// Rounds a size such as 3.91GB up to whole mebibytes, because a VM has whole pages.
Result<std::uint64_t> parse_vm_memory(const std::string& typed);
// Returns true for a number like 16.384, in which the point may separate thousands.
bool has_three_digits_after_point(std::string_view text);

// These translate the states that Windows and failsim show. The first returns running, off, saved
// or paused, and the second up, paused or down.
Result<std::string_view> vm_state_called(const std::string& typed);
Result<std::string_view> node_state_called(const std::string& typed);
Result<bool> truth_called(const std::string& typed);

}  // namespace failsim::whatif
