#include "tools/base/readable.h"

#include <algorithm>
#include <cstdint>

#include "cluster/base/time.h"
#include "cluster/base/units.h"
#include "cluster/migration/job.h"

namespace failsim::cli {
namespace {

std::string show_percent(std::uint64_t percent) {
  return std::to_string(percent) + " %";
}

struct FieldUnit {
  std::string_view words;        // These words in a field's name declare the unit.
  std::string_view replacement;  // The label has this instead.
  std::string (*show)(std::uint64_t);
};

// The first match counts.
constexpr FieldUnit kFieldUnits[] = {{"bytes_per_second", "rate", show_rate},
                                     {"bytes", "", show_size},
                                     {"ms", "", show_duration_ms},
                                     {"percent", "", show_percent},
                                     {"progress", "progress", show_percent}};

std::string between_underscores(std::string_view words) {
  return "_" + std::string(words) + "_";
}

const FieldUnit* unit_of_field(std::string_view key) {
  const std::string name = between_underscores(key);
  for (const FieldUnit& unit : kFieldUnits) {
    if (name.find(between_underscores(unit.words)) != std::string::npos) return &unit;
  }
  return nullptr;
}

// Times and CIM intervals are texts in the API.
std::string readable_text(const std::string& text) {
  constexpr std::size_t kTimeLength = 24;      // 2026-12-22T00:30:09.123Z
  constexpr std::size_t kIntervalLength = 25;  // 00000000000002.500000:000
  if (text.size() == kTimeLength && text[4] == '-' && text[10] == 'T' && text.back() == 'Z') {
    return text.substr(0, 10) + " " + text.substr(11, 8) + " UTC";
  }
  if (text.size() == kIntervalLength) {
    if (const Result<Duration> interval = parse_interval(text)) {
      return show_duration_ms(static_cast<std::uint64_t>(interval.value() / kMillisecond));
    }
  }
  return text.empty() ? "-" : text;
}

// The API writes an ownership epoch as "1.205", which is not a fraction.
std::string readable_epoch(const std::string& epoch) {
  const std::size_t dot = epoch.find('.');
  if (dot == std::string::npos) return readable_text(epoch);
  return epoch.substr(dot + 1) + " (recovery epoch " + epoch.substr(0, dot) + ")";
}

}  // namespace

std::string label_of(std::string_view key) {
  std::string label = between_underscores(key);
  if (const FieldUnit* unit = unit_of_field(key)) {
    const std::string words = between_underscores(unit->words);
    label.replace(label.find(words), words.size(),
                  unit->replacement.empty() ? "_" : between_underscores(unit->replacement));
  }
  label = label.size() > 2 ? label.substr(1, label.size() - 2) : std::string(key);
  std::ranges::replace(label, '_', ' ');
  return label;
}

std::string heading_of(std::string_view key) {
  std::string heading = label_of(key);
  for (char& c : heading) {
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  }
  return heading;
}

bool is_enumeration(const json::value& value) {
  const json::object* object = value.if_object();
  return object != nullptr && object->size() == 2 && object->contains("value") &&
         object->contains("name");
}

std::string readable(std::string_view key, const json::value& value) {
  if (value.is_bool()) return value.get_bool() ? "yes" : "no";
  if (value.is_string())
    return key == "epoch" ? readable_epoch(plain(value)) : readable_text(plain(value));
  if (value.is_uint64() || (value.is_int64() && value.get_int64() >= 0)) {
    const FieldUnit* unit = unit_of_field(key);
    return unit == nullptr ? plain(value) : unit->show(value.to_number<std::uint64_t>());
  }
  if (!value.is_object() || is_enumeration(value)) return plain(value);
  std::string text;
  for (const auto& field : value.get_object()) {
    const std::string name(field.key());
    text += (text.empty() ? "" : ", ") + label_of(name) + " " + readable(name, field.value());
  }
  return text.empty() ? "-" : text;
}

std::string readable_in(const json::object& object, JsonKey key) {
  return readable(key.name, field_in(object, key));
}

std::string first_names(const std::vector<std::string>& names, std::size_t most) {
  std::string text;
  for (std::size_t i = 0; i < std::min(most, names.size()); ++i) {
    text += (i == 0 ? "" : ", ") + names[i];
  }
  if (names.size() > most) text += " and " + std::to_string(names.size() - most) + " more";
  return text;
}

std::size_t wrapping_width(const Screen& screen) {
  constexpr std::size_t kWidthOfAPipe = 100;
  return screen.columns == 0 ? kWidthOfAPipe : screen.columns;
}

}  // namespace failsim::cli
