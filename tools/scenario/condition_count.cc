#include "tools/scenario/condition_count.h"

#include <set>
#include <sstream>

namespace failsim::scenario {
namespace {

// Returns the kind of object if `*` takes the place of its name, as in "*" or "group/*/Priority".
std::optional<ObjectKind> wildcard_kind(const std::string& subject, const std::string& object) {
  if (subject != "property") {
    if (object != kEveryObject) return std::nullopt;
    return subject == "migration" ? ObjectKind::kVm : object_kind_named(subject);
  }
  const auto owner = parse_object(object.substr(0, object.rfind('/')));
  return owner && owner->name == kEveryObject ? std::optional(owner->kind) : std::nullopt;
}

}  // namespace

std::optional<ObjectKind> wildcard_kind(const Operand& operand) {
  return wildcard_kind(operand.subject, operand.object);
}

Result<ObjectKind> counted_kind(const Condition& counted) {
  std::set<ObjectKind> kinds;
  for (const Operand* operand : operands_of(counted)) {
    if (const auto kind = wildcard_kind(*operand)) kinds.insert(*kind);
  }
  if (kinds.contains(ObjectKind::kVm)) kinds.erase(ObjectKind::kGroup);
  if (kinds.size() == 1 && !kinds.contains(ObjectKind::kVolume)) return *kinds.begin();
  return Error{Code::kInvalidParameter,
               "count() needs * in place of one kind of object: VMs, groups, resources or nodes.",
               "Write it like: count(vm(*).state == Running) >= 2"};
}

std::optional<std::string> count_objects(const Condition& counted, const Look& look) {
  const std::string kind(name(counted_kind(counted).value()));
  const std::optional<std::string> names = look(kind, kEveryObject, "");
  if (!names) return std::nullopt;
  std::size_t count = 0;
  std::istringstream lines(*names);
  for (std::string one; std::getline(lines, one);) {
    const Look bound = [&](const std::string& subject, const std::string& object,
                           const std::string& field) {
      const auto wildcard = wildcard_kind(subject, object);
      if (!wildcard) return look(subject, object, field);
      if (subject != "property") return look(subject, one, field);
      const std::string path = std::string(name(*wildcard)) + "/" + one;
      return look(subject, path + object.substr(object.rfind('/')), field);
    };
    if (holds(counted, bound)) ++count;
  }
  return std::to_string(count);
}

}  // namespace failsim::scenario
