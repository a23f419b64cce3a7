#include "cluster/state/object_name.h"

#include <algorithm>
#include <iterator>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/networks.h"

namespace failsim {
namespace {

// Words that may follow `failsim migrate` where the name of a VM may, too.
constexpr std::string_view kVerbsOfMigrate[] = {"cancel", "list", "show", "watch"};
// What no file may have in its name on Windows, and what a shell or a list takes for its own.
constexpr std::string_view kForbidden = "/\\:*?\"<>|$`,=";

Error refused(std::string message) {
  return {Code::kInvalidParameter, std::move(message),
          "Choose a name of 1 to 100 characters that does not begin with '-', '.' or a space, and "
          "contains none of " +
              std::string(kForbidden) + "."};
}

std::optional<Error> name_refused(std::string_view name, const std::string& what) {
  if (name.empty()) return refused("A " + what + " needs a name.");
  const std::optional<std::size_t> characters = characters_in(name);
  if (!characters) return refused("The name of a " + what + " is not valid UTF-8.");
  if (*characters > kVmNameMax || name.size() > kVmNameBytesMax) {
    return refused("A " + what + " name of " + std::to_string(*characters) + " characters and " +
                   std::to_string(name.size()) + " bytes is too long.");
  }
  const std::string shown = "\"" + shortened(name) + "\"";
  if (has_invisible(name))
    return refused("The " + what + " name " + shown + " has an invisible character.");
  const std::size_t bad = name.find_first_of(kForbidden);
  if (bad != std::string_view::npos) {
    return refused("A " + what + " cannot be called " + shown + ": it has a '" + name[bad] + "'.");
  }
  constexpr std::string_view kNotInFront = "-. ";
  if (kNotInFront.find(name.front()) != std::string_view::npos || name.back() == ' ') {
    return refused("A " + what + " cannot be called " + shown + ".");
  }
  return std::nullopt;
}

}  // namespace

std::optional<Error> vm_name_refused(std::string_view name) {
  if (auto error = name_refused(name, "VM")) return error;
  const bool is_verb = std::find(std::begin(kVerbsOfMigrate), std::end(kVerbsOfMigrate), name) !=
                       std::end(kVerbsOfMigrate);
  if (!is_verb) return std::nullopt;
  return refused("A VM cannot be called \"" + shortened(name) +
                 "\": that is a subcommand of `migrate`.");
}

std::optional<Error> group_name_refused(std::string_view name) {
  return name_refused(name, "group");
}

std::optional<Error> resource_name_refused(std::string_view name) {
  return name_refused(name, "resource");
}

std::optional<Error> volume_name_refused(std::string_view name) {
  return name_refused(name, "volume");
}

std::optional<Error> configuration_name_refused(const ObjectName& object) {
  if (object.name.find(';') == std::string::npos)
    return name_refused(object.name, "configuration object");
  return Error{Code::kInvalidParameter,
               "The name \"" + shortened(object.name) + "\" has a semicolon.",
               "Choose a name that fits into a list."};
}

Error no_such_vm(const std::string& name) {
  return {Code::kGroupNotFound,
          "There is no VM called '" + std::string(cut_to_bytes(name, 80)) + "'.",
          "See 'failsim vm list'."};
}

Error not_clustered(const std::string& vm) {
  return {Code::kGroupNotFound, "VM '" + vm + "' is not clustered, so it has no group.",
          "Add it to the cluster: 'failsim vm set " + quoted_name(vm) + " --clustered on'."};
}

Error no_such_group(const std::string& name) {
  return {Code::kGroupNotFound,
          "There is no group called '" + std::string(cut_to_bytes(name, 80)) + "'.",
          "See 'failsim group list'."};
}

Error no_such_resource(const std::string& name) {
  return {Code::kResourceNotFound,
          "There is no resource called '" + std::string(cut_to_bytes(name, 80)) + "'.",
          "See 'failsim resource list'."};
}

Error no_such_volume(const std::string& name) {
  return {Code::kResourceNotFound,
          "There is no volume called '" + std::string(cut_to_bytes(name, 80)) + "'.",
          "See 'failsim volume list'."};
}

Error no_such_node(const std::string& name) {
  return {Code::kNodeNotFound,
          "There is no node called '" + std::string(cut_to_bytes(name, 80)) + "'.",
          "See 'failsim node list'."};
}

Error no_such_object(const ObjectName& object) {
  switch (object.kind) {
    case ObjectKind::kVm:
      return no_such_vm(object.name);
    case ObjectKind::kGroup:
    case ObjectKind::kCluster:
      return no_such_group(object.name);
    case ObjectKind::kResource:
      return no_such_resource(object.name);
    case ObjectKind::kVolume:
      return no_such_volume(object.name);
    case ObjectKind::kNode:
      return no_such_node(object.name);
    case ObjectKind::kNetwork:
      return no_such_network(object.name);
    default:
      const std::string kind(name(object.kind));
      return {Code::kNotFound, "There is no " + kind + " called '" + shortened(object.name) + "'.",
              "See 'failsim object list " + kind + "'."};
  }
}

Error no_such_task(const std::string& id) {
  return {Code::kNotFound, "There is no task " + shortened(id) + ".", "See 'failsim task list'."};
}

Error no_such_job(const std::string& id) {
  return {Code::kNotFound, "There is no migration job " + shortened(id) + ".",
          "See 'failsim job list'."};
}

}  // namespace failsim
