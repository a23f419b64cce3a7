// Which names a VM may have, and what is said of a name or number that nothing has.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/property/property_table.h"

namespace failsim {

inline constexpr std::size_t kVmNameMax = 100;       // characters
inline constexpr std::size_t kVmNameBytesMax = 200;  // a file on the volume is called after it

// Nothing if a VM may be called so: a text of any language that can be seen, and that a file on
// Windows, a shell and a list of names leave whole. Otherwise kInvalidParameter.
std::optional<Error> vm_name_refused(std::string_view name);
std::optional<Error> group_name_refused(std::string_view name);
std::optional<Error> resource_name_refused(std::string_view name);
std::optional<Error> volume_name_refused(std::string_view name);
std::optional<Error> configuration_name_refused(const ObjectName& object);

Error no_such_vm(const std::string& name);
Error not_clustered(const std::string& vm);
Error no_such_group(const std::string& name);
Error no_such_resource(const std::string& name);
Error no_such_volume(const std::string& name);
Error no_such_node(const std::string& name);
Error no_such_object(const ObjectName& object);
Error no_such_task(const std::string& id);
Error no_such_job(const std::string& id);

}  // namespace failsim
