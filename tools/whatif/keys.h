// What the keys of the file of a cluster stand for, beside those that give it its shape: options of
// `vm create`, and properties. `whatif --change` takes the same.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/error.h"
#include "cluster/property/property_table.h"
#include "cluster/proto/command.pb.h"
#include "cluster/request/form.h"

namespace failsim::whatif {

// Whether this option of `vm create` says what the VM is like.
bool is_of_config(const request::Argument& option);
// Whether the file says it by its lists of sites and networks.
bool is_layout(const PropertySpec& spec);
// The two that every VM has.
std::vector<std::string> resources_of_vm(const std::string& vm);

// Of one of these kinds. The error names the nearest of them, or of the `other` keys.
Result<const PropertySpec*> property_called(const std::string& key,
                                            const std::vector<ObjectKind>& kinds,
                                            const std::vector<std::string>& other);

pb::Request property_request(const PropertySpec& spec, const std::string& object,
                             const Value& value);
// "none", "share" or "disk".
Result<pb::Request> witness_request(const std::string& typed);
Result<std::uint64_t> parse_node_memory(const std::string& typed);

}  // namespace failsim::whatif
