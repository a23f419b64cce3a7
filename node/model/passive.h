// Turns the passive settings (cluster/hardware/passive_settings.h) into properties of the model.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "cluster/base/joined.h"
#include "cluster/base/unicode.h"
#include "cluster/hardware/passive_settings.h"
#include "node/model/model.h"

namespace failsim::model {

// Returns the text in which the object's settings are stored.
using StoredSettings = const std::string& (*)(const Object& object);

Value passive_value(const passive::Setting& setting, const std::string& stored,
                    const Object& object);
std::string choice_word(const passive::Choices& choices, std::uint32_t number);

template <const passive::Choices* kChoices>
inline constexpr auto kChoiceNumbers = [] {
  std::array<std::uint32_t, kChoices->all.size()> numbers = {};
  std::ranges::transform(kChoices->all, numbers.begin(), &passive::Choice::number);
  return numbers;
}();

template <const passive::Choices* kChoices>
inline constexpr Enum kChoiceEnum = {
    kChoices->name, Kind::kUint16, kChoiceNumbers<kChoices>,
    [](std::uint32_t number) { return choice_word(*kChoices, number); }};

template <std::size_t kRow>
inline constexpr auto kSettingJsonName = [] {
  std::array<char, 64> name = {};
  std::size_t next = 0;
  bool is_in_word = false;
  for (const char c : passive::kSettings[kRow].name) {
    if (is_in_word && c != ascii_lower(c)) name[next++] = '_';
    name[next++] = ascii_lower(c);
    is_in_word = c >= 'a' && c <= 'z';
  }
  return name;
}();

template <std::size_t kRow, StoredSettings kStored>
constexpr Property passive_property() {
  using Form = passive::Setting::Form;
  constexpr const passive::Setting& kSetting = passive::kSettings[kRow];
  Type type = kSetting.form == Form::kFlag ? kFlag : kSetting.form == Form::kText ? kText : kUint64;
  if constexpr (kSetting.form == Form::kChoice) type = one_of(kChoiceEnum<kSetting.choices>);
  return {
      .names = {.json = kSettingJsonName<kRow>.data(), .cmdlet = kSetting.name},
      .type = type,
      .help = "It is written with `--settings` under its name in PowerShell, and has no effect.",
      .get =
          [](const Object& object) {
            return passive_value(passive::kSettings[kRow], kStored(object), object);
          },
      .is_passive = true};
}

// Appends the settings of a part, whose rows are next to each other, to the properties of a class.
template <passive::Part kPart, StoredSettings kStored, std::size_t kCount>
constexpr auto with_passive(const Property (&properties)[kCount]) {
  constexpr auto kFirst = static_cast<std::size_t>(
      std::ranges::find(passive::kSettings, kPart, &passive::Setting::part) - passive::kSettings);
  constexpr auto kRows = static_cast<std::size_t>(
      std::ranges::count(passive::kSettings, kPart, &passive::Setting::part));
  return joined(
      properties, []<std::size_t... kOffsets>(std::index_sequence<kOffsets...>) {
        return std::array{passive_property<kFirst + kOffsets, kStored>()...};
      }(std::make_index_sequence<kRows>()));
}

}  // namespace failsim::model
