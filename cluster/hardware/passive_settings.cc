#include "cluster/hardware/passive_settings.h"

#include <algorithm>
#include <map>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"

namespace failsim::passive {
namespace {

std::vector<std::string_view> assignments_in(std::string_view all) {
  std::vector<std::string_view> assignments;
  while (!all.empty()) {
    const std::size_t end = std::min(all.find('|'), all.size());
    assignments.push_back(all.substr(0, end));
    all.remove_prefix(std::min(end + 1, all.size()));
  }
  return assignments;
}

bool is_held_by(const Setting& setting, Part holder) {
  return holder ==
         (setting.part <= Part::kSecurity ? Part::kVm : std::min(setting.part, Part::kDisk));
}

Result<std::string> canonical_value(const Setting& setting, std::string_view typed) {
  const std::string problem = std::string(setting.name) + " cannot be '" + shortened(typed) + "'.";
  if (setting.form == Setting::Form::kText) return std::string(typed);
  if (setting.form == Setting::Form::kNumber) {
    const Result<std::uint64_t> count = parse_count(typed, 0, setting.most);
    if (count) return std::to_string(count.value());
    return Error{Code::kInvalidParameter, problem,
                 "Give 0 to " + std::to_string(setting.most) + "."};
  }
  static constexpr Choice kFlagWords[] = {{1, "True"}, {0, "False"}};
  std::string words;
  for (const Choice& one : setting.choices == nullptr ? kFlagWords : setting.choices->all) {
    if (folded(one.word) == folded(typed)) return std::string(one.word);
    words.append(", ").append(one.word);
  }
  return Error{Code::kInvalidParameter, problem, "Give one of: " + words.substr(2) + "."};
}

}  // namespace

Result<std::string> merged(Part holder, std::string_view stored, std::string_view changes) {
  if (auto error = setting_refused("--settings", changes)) return *error;
  std::map<const Setting*, std::string> changed;
  for (const std::string_view assignment : assignments_in(changes)) {
    const std::size_t equals = assignment.find('=');
    const std::string name = folded(assignment.substr(0, equals));
    const auto* setting = std::ranges::find_if(kSettings, [&](const Setting& one) {
      return is_held_by(one, holder) && folded(one.name) == name;
    });
    if (equals == std::string_view::npos || setting == std::end(kSettings)) {
      return Error{Code::kInvalidParameter,
                   "'" + shortened(assignment) + "' does not set a known setting.",
                   "Write NAME=VALUE, with | between settings. See docs/reference/objects.md for "
                   "the names."};
    }
    Result<std::string> value = canonical_value(*setting, assignment.substr(equals + 1));
    if (!value) return value.error();
    changed[setting] = value.take();
  }
  std::string all;
  for (const Setting& setting : kSettings) {
    const auto found = changed.find(&setting);
    const std::string_view value =
        found == changed.end() ? value_in(stored, setting) : found->second;
    if (!is_held_by(setting, holder) || value == setting.initial) continue;
    all.append(all.empty() ? "" : "|").append(setting.name).append("=").append(value);
  }
  if (auto error = setting_refused("All settings together", all)) return *error;
  return all;
}

std::optional<Error> check_expected(Part holder, std::string_view stored,
                                    std::string_view expected) {
  if (expected.empty()) return std::nullopt;
  const Result<std::string> assumed = merged(holder, stored, expected);
  if (!assumed) return assumed.error();
  const auto agrees = [&](const Setting& one) {
    return !is_held_by(one, holder) || value_in(stored, one) == value_in(assumed.value(), one);
  };
  const Setting* changed = std::ranges::find_if_not(kSettings, agrees);
  if (changed == std::end(kSettings)) return std::nullopt;
  return Error{Code::kRevisionMismatch,
               std::string(changed->name) + " has changed since it was read.",
               "Read the setting again, and repeat the change."};
}

std::string_view value_in(std::string_view stored, const Setting& setting) {
  for (const std::string_view assignment : assignments_in(stored)) {
    const std::size_t equals = assignment.find('=');
    if (assignment.substr(0, equals) == setting.name) return assignment.substr(equals + 1);
  }
  return setting.initial;
}

std::string_view value_in(std::string_view stored, std::string_view name) {
  return value_in(stored, *std::ranges::find(kSettings, name, &Setting::name));
}

}  // namespace failsim::passive
