#include "cluster/property/value_words.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"

namespace failsim {
namespace {

struct ValueWord {
  std::string_view property;
  std::string_view word;
  std::uint32_t number;
};

constexpr ValueWord kValueWords[] = {
    {"AutoBalancerLevel", "Low", 1},
    {"AutoBalancerLevel", "Medium", 2},
    {"AutoBalancerLevel", "High", 3},
    {"AutoBalancerMode", "Disabled", 0},
    {"AutoBalancerMode", "NodeJoin", 1},
    {"AutoBalancerMode", "Always", 2},
    {"AutoFailbackType", "PreventFailback", 0},
    {"AutoFailbackType", "AllowFailback", 1},
    {"DefaultMoveType", "TurnOff", 0},
    {"DefaultMoveType", "Quick", 1},
    {"DefaultMoveType", "Shutdown", 2},
    {"DefaultMoveType", "ShutdownForce", 3},
    {"DefaultMoveType", "Live", 4},
    {"OfflineAction", "TurnOff", 0},
    {"OfflineAction", "Save", 1},
    {"OfflineAction", "Shutdown", 2},
    {"OfflineAction", "ShutdownForce", 3},
    {"Priority", "NoAutoStart", 0},
    {"Priority", "Low", 1000},
    {"Priority", "Medium", 2000},
    {"Priority", "High", 3000},
    {"Resiliency", "Automatic", 0},
    {"Resiliency", "Simple", 1},
    {"Resiliency", "TwoWayMirror", 2},
    {"Resiliency", "ThreeWayMirror", 3},
    {"Resiliency", "SingleParity", 4},
    {"Resiliency", "DualParity", 5},
    {"ResiliencyLevel", "IsolateOnSpecialHeartbeat", 1},
    {"ResiliencyLevel", "AlwaysIsolate", 2},
    {"Role", "None", 0},
    {"Role", "Cluster", 1},
    {"Role", "ClusterAndClient", 3},
    {"RuleType", "SameFaultDomain", 1},
    {"RuleType", "SameNode", 2},
    {"RuleType", "DifferentFaultDomain", 3},
    {"RuleType", "DifferentNode", 4},
    {"SwitchType", "Private", 0},
    {"SwitchType", "Internal", 1},
    {"SwitchType", "External", 2},
};

Result<std::uint64_t> parse_nanoseconds(std::string_view text) {
  const Result<Duration> duration = parse_duration(text);
  if (!duration) return duration.error();
  return static_cast<std::uint64_t>(duration.value());
}

// A unit of the property table that can be converted from others.
struct PropertyUnit {
  std::string_view name;
  Result<std::uint64_t> (*parse)(std::string_view);
  std::uint64_t factor;
  std::string_view example;
};

constexpr PropertyUnit kPropertyUnits[] = {
    {"ms", parse_nanoseconds, kMillisecond, "2s"},
    {"s", parse_nanoseconds, kSecond, "4min"},
    {"minutes", parse_nanoseconds, 60 * kSecond, "1h"},
    {"hours", parse_nanoseconds, 3600 * kSecond, "1d"},
    {"MB", parse_size, kMebibyte, "4GiB"},
    {"MB/s", parse_rate, kMebibyte, "1GiB/s"},
    {"bytes/s", parse_rate, 1, "10Gbit/s"},
};

const PropertyUnit* convertible_unit(const PropertySpec& spec) {
  const auto* unit = std::ranges::find(kPropertyUnits, spec.unit, &PropertyUnit::name);
  return unit == std::end(kPropertyUnits) ? nullptr : unit;
}

}  // namespace

std::string bare_word(std::string_view text) {
  std::string word = folded(text);
  std::erase_if(
      word, [](char c) { return std::string_view(" _-()[]").find(c) != std::string_view::npos; });
  return word;
}

std::optional<bool> parse_truth(std::string_view text) {
  constexpr std::string_view kTrue[] = {"true", "yes", "on", "enabled", "1", "$true"};
  constexpr std::string_view kFalse[] = {"false", "no", "off", "disabled", "0", "$false"};
  if (std::ranges::count(kTrue, folded(text)) != 0) return true;
  if (std::ranges::count(kFalse, folded(text)) != 0) return false;
  return std::nullopt;
}

std::optional<std::int64_t> number_in_words(const PropertySpec& spec, std::string_view text) {
  for (const ValueWord& one : kValueWords) {
    if (one.property == spec.name && bare_word(one.word) == bare_word(text)) return one.number;
  }
  if (spec.unit == "switch" || spec.name == "AutoFailbackType") {
    if (const std::optional<bool> truth = parse_truth(text)) return *truth ? 1 : 0;
  }
  // The text must name its unit, because a bare "1.5" or "8,192" would be read as bytes.
  const PropertyUnit* unit = convertible_unit(spec);
  const bool has_unit = !text.empty() && ascii_lower(text.back()) >= 'a' && text.back() <= 'z';
  if (unit == nullptr || !has_unit) return std::nullopt;
  const Result<std::uint64_t> quantity = unit->parse(text);
  if (!quantity || quantity.value() % unit->factor != 0) return std::nullopt;
  return static_cast<std::int64_t>(quantity.value() / unit->factor);
}

std::string words_for_number(std::string_view property, std::string_view unit,
                             std::int64_t number) {
  for (const ValueWord& one : kValueWords) {
    if (one.property == property && one.number == number) return std::string(one.word);
  }
  if (unit == "switch" && (number == 0 || number == 1)) return number == 1 ? "yes" : "no";
  // The largest DWORD is never a quantity. It stands for a default, or for no limit.
  if (number == UINT32_MAX || std::ranges::count(kPropertyUnits, unit, &PropertyUnit::name) == 0)
    return "";
  return std::to_string(number) + " " + std::string(unit);
}

std::map<std::uint32_t, std::string_view> words_of_values(const PropertySpec& spec) {
  std::map<std::uint32_t, std::string_view> words;
  for (const ValueWord& one : kValueWords) {
    if (one.property == spec.name) words.emplace(one.number, one.word);
  }
  return words;
}

std::string other_forms_of(const PropertySpec& spec) {
  if (const PropertyUnit* unit = convertible_unit(spec)) {
    return " It counts whole " + std::string(unit->name) + ", and may be written like " +
           std::string(unit->example) + ".";
  }
  std::string words = spec.unit == "switch" ? "true, false" : "";
  for (const auto& [number, word] : words_of_values(spec))
    words += (words.empty() ? "" : ", ") + std::string(word);
  return words.empty() ? "" : " These words are accepted too: " + words + ".";
}

std::vector<std::string> split_names(std::string_view text) {
  const char separator = text.find(';') == std::string_view::npos ? ',' : ';';
  std::vector<std::string> names;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find(separator, begin), text.size());
    names.emplace_back(without_blanks(text.substr(begin, end - begin)));
    begin = end + 1;
  }
  return names;
}

std::string with_list_separators(const PropertySpec& spec, std::string_view text) {
  const bool lists_names = spec.format == Format::kMultiSz && spec.effect == Effect::kInForce &&
                           spec.name != "StoragePaths";
  return lists_names ? to_text(Value::multi_sz(split_names(text))) : std::string(text);
}

std::string_view without_blanks(std::string_view text) {
  for (std::size_t size = text.size() + 1; text.size() < size;) {
    size = text.size();
    for (const std::string_view blank : {" ", "\t", "\xC2\xA0", "\xE2\x80\xAF"}) {
      if (text.starts_with(blank)) text.remove_prefix(blank.size());
      if (text.ends_with(blank)) text.remove_suffix(blank.size());
    }
  }
  return text;
}

}  // namespace failsim
