#include "node/model/passive.h"

#include "cluster/base/units.h"
#include "cluster/state/vm_hardware.h"
#include "node/model/hyperv/hardware.h"

namespace failsim::model {

Value passive_value(const passive::Setting& setting, const std::string& stored,
                    const Object& object) {
  using Form = passive::Setting::Form;
  const std::string_view text = passive::value_in(stored, setting);
  // The texts of the VM itself are folders, and default to that of its configuration.
  if (setting.part == passive::Part::kVm && text.empty())
    return configuration_folder(object.state(), *object.group, *object.hardware);
  if (setting.form == Form::kText) return text;
  if (setting.form == Form::kFlag) return text == "True";
  if (setting.form == Form::kNumber) return parse_count(text, 0, setting.most).value();
  return std::ranges::find(setting.choices->all, text, &passive::Choice::word)->number;
}

std::string choice_word(const passive::Choices& choices, std::uint32_t number) {
  const auto found = std::ranges::find(choices.all, number, &passive::Choice::number);
  return std::string(found == choices.all.end() ? "Unknown" : found->word);
}

}  // namespace failsim::model
