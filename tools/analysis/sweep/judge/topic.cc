#include "tools/analysis/sweep/judge/topic.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/state/resource_view.h"
#include "node/model/records/property_entries.h"

namespace failsim::cli::sweep::checks {
namespace {

bool is_among(std::string_view operation, std::string_view parts) {
  while (!parts.empty()) {
    const std::string_view part = parts.substr(0, parts.find('|'));
    if (operation.find(part) != std::string_view::npos) return true;
    parts.remove_prefix(std::min(parts.size(), part.size() + 1));
  }
  return false;
}

}  // namespace

bool Intent::names(const std::string& object) const {
  return words.contains(failsim::folded(object)) ||
         words.contains(failsim::folded(vm_resource(object)));
}

// WMI has the name of a property as a key, which is not among the words.
bool Intent::is_about(const Topic& topic) const {
  return (topic.operations.empty() || is_among(operation, topic.operations)) &&
         (topic.object.empty() || names(topic.object)) &&
         (topic.detail.empty() || names(topic.detail) || is_among(operation, "Wmi"));
}

bool Intent::may_restore() const {
  if (is_among(operation, "vmMethod|runCommand")) return names("start") || names("resume");
  if (is_among(operation, "set|put|changeRecords")) return name.find('@') != std::string::npos;
  return operation == "startNode" || is_among(operation, "resume|online|delete|remove|cancel");
}

// Some node properties are only views of records.
Intent intent_of(const Request& request) {
  Intent intent{request.name, request.operation, request.words};
  for (const std::string& object : request.objects)
    intent.words.insert({failsim::folded(object), failsim::folded(bare_name(object))});
  for (const records::PropertyView& view : records::kPropertyViews) {
    if (request.operation == "setProperty" && intent.names(std::string(view.property))) {
      intent.operation = "changeRecords";
      intent.words.insert(failsim::folded(view.type));
    }
  }
  return intent;
}

std::string bare_name(const std::string& object) {
  return object.substr(object.find('/') + 1);
}

std::string role_text(const std::string& role) {
  return (role.starts_with("vm/") ? "VM " : "group ") + bare_name(role);
}

}  // namespace failsim::cli::sweep::checks
