#include "cluster/hardware/hardware.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <google/protobuf/util/message_differencer.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/proto/argument_options.pb.h"

namespace failsim {
namespace {

using google::protobuf::FieldDescriptor;

Error bad_setting(std::string message, std::string next) {
  return {Code::kInvalidParameter, std::move(message), std::move(next)};
}

const pb::ArgumentOptions& declaration_of(const FieldDescriptor& field) {
  return field.options().GetExtension(pb::argument);
}

std::optional<Error> option_refused(const google::protobuf::Message& options,
                                    const FieldDescriptor& field) {
  const google::protobuf::Reflection& fields = *options.GetReflection();
  const pb::ArgumentOptions& said = declaration_of(field);
  if (field.name() == "notes") {
    if (fields.GetString(options, &field).size() <= kLongestNotes) return std::nullopt;
    return bad_setting("The notes are too long.",
                       "Give at most " + std::to_string(kLongestNotes) + " bytes.");
  }
  if (field.type() == FieldDescriptor::TYPE_STRING) {
    return setting_refused(said.name(), fields.GetString(options, &field));
  }
  if (field.type() == FieldDescriptor::TYPE_ENUM) {
    const int value = fields.GetEnumValue(options, &field);
    if (field.enum_type()->FindValueByNumber(value) != nullptr) return std::nullopt;
    return bad_setting(said.name() + " has an unknown value.", "Give one of its choices.");
  }
  const std::uint64_t number = field.type() == FieldDescriptor::TYPE_UINT32
                                   ? fields.GetUInt32(options, &field)
                                   : fields.GetUInt64(options, &field);
  const std::uint64_t most = said.most() == 0 ? kMaximumSize : said.most();
  if (number >= said.least() && number <= most) return std::nullopt;
  return bad_setting(said.name() + " cannot be " + std::to_string(number) + ".",
                     "Give " + std::to_string(said.least()) + " to " + std::to_string(most) + ".");
}

std::vector<std::string_view> split_at(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(separator, begin), text.size());
    parts.push_back(text.substr(begin, end - begin));
    begin = end + 1;
  }
  return parts;
}

bool is_hexadecimal(std::string_view text) {
  return text.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
}

bool is_ipv4(std::string_view text) {
  const std::vector<std::string_view> parts = split_at(text, '.');
  return parts.size() == 4 && std::ranges::all_of(parts, [](std::string_view part) {
           return part.find_first_not_of("0123456789") == std::string_view::npos &&
                  parse_count(part, 0, 255).ok();
         });
}

bool is_ipv6(std::string_view text) {
  const std::size_t gap = text.find("::");
  const bool has_gap = gap != std::string_view::npos;
  std::size_t groups = 0;
  for (const std::string_view side : {text.substr(0, gap), has_gap ? text.substr(gap + 2) : ""}) {
    if (side.empty()) continue;
    for (const std::string_view group : split_at(side, ':')) {
      if (group.empty() || group.size() > 4 || !is_hexadecimal(group)) return false;
      ++groups;
    }
  }
  return has_gap ? groups < 8 : groups == 8;
}

}  // namespace

const pb::VmSettings& default_settings() {
  static const pb::VmSettings kSettings = [] {
    pb::VmSettings settings;
    settings.set_generation(2);
    const pb::DrivePlace first = free_place(settings, {}).value();
    pb::Drive& drive = *settings.add_drives();
    *drive.mutable_place() = first;
    drive.set_has_own_disk(true);
    settings.add_adapters()->mutable_options()->set_name("Network Adapter");
    settings.add_disabled_services(std::string(kIntegrationServices[0]));
    return settings;
  }();
  return kSettings;
}

const pb::VmOptions& default_options() {
  static const pb::VmOptions kOptions = [] {
    pb::VmOptions options;
    options.set_processor_count(1);
    options.set_processor_reserve(0);
    options.set_processor_maximum(100);
    options.set_processor_weight(100);
    options.set_migration_compatibility(pb::SETTING_OFF);
    options.set_nested_virtualization(pb::SETTING_OFF);
    options.set_dynamic_memory(pb::SETTING_OFF);
    options.set_memory_buffer(20);
    options.set_memory_priority(50);
    options.set_notes("");
    options.set_start_action(pb::AT_START_NOTHING);
    options.set_start_delay_seconds(0);
    options.set_stop_action(pb::AT_STOP_SAVE);
    options.set_checkpoint_type(pb::CHECKPOINTS_PRODUCTION);
    options.set_automatic_checkpoints(pb::SETTING_OFF);
    options.set_secure_boot(pb::SETTING_ON);
    options.set_secure_boot_template("MicrosoftWindows");
    return options;
  }();
  return kOptions;
}

pb::VmOptions effective_options(const pb::VmOptions& stored) {
  pb::VmOptions options = default_options();
  options.MergeFrom(stored);
  return options;
}

std::optional<Error> options_refused(const google::protobuf::Message& options) {
  std::vector<const FieldDescriptor*> fields;
  options.GetReflection()->ListFields(options, &fields);
  for (const FieldDescriptor* field : fields) {
    if (auto error = option_refused(options, *field)) return error;
  }
  return std::nullopt;
}

std::optional<Error> setting_refused(std::string_view what, std::string_view text) {
  if (text.size() <= kLongestSetting && characters_in(text) && as_one_line(text) == text) {
    return std::nullopt;
  }
  return bad_setting(std::string(what) + " cannot be '" + shortened(text) + "'.",
                     "Give one line of at most " + std::to_string(kLongestSetting) + " bytes.");
}

std::string change_that_needs_off(const google::protobuf::Message& before,
                                  const google::protobuf::Message& after) {
  using google::protobuf::util::MessageDifferencer;
  MessageDifferencer differencer;
  differencer.set_message_field_comparison(MessageDifferencer::EQUIVALENT);
  for (int i = 0; i < before.GetDescriptor()->field_count(); ++i) {
    const FieldDescriptor* field = before.GetDescriptor()->field(i);
    const pb::ArgumentOptions& said = declaration_of(*field);
    if (said.needs_off() && !differencer.CompareWithFields(before, after, {field}, {field})) {
      return said.name();
    }
  }
  return "";
}

Result<std::string> parse_mac(std::string_view typed) {
  std::string digits;
  for (const char c : typed) {
    if (c != '-' && c != ':') digits += c >= 'a' && c <= 'f' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  if (typed.empty() || (digits.size() == 12 && is_hexadecimal(digits))) return digits;
  return bad_setting("'" + shortened(typed) + "' is not a MAC address.",
                     "Give 12 hexadecimal digits, such as 00-15-5D-01-02-03.");
}

std::string mac_of(const pb::Adapter& adapter, const std::string& vm_id) {
  if (!adapter.options().mac().empty()) return adapter.options().mac();
  char slot[16];
  std::snprintf(slot, sizeof slot, "%02X", adapter.slot());
  return "00155D" + vm_id.substr(0, 4) + slot;  // 00-15-5D is the prefix that Hyper-V uses.
}

Result<std::vector<std::string>> parse_addresses(std::string_view typed) {
  std::vector<std::string> addresses;
  if (typed.empty()) return addresses;
  for (const std::string_view address : split_at(typed, ',')) {
    if (!is_ipv4(address) && !is_ipv6(address)) {
      return bad_setting("'" + shortened(address) + "' is not an IP address.",
                         "Give addresses such as 10.0.0.5,fd00::5.");
    }
    addresses.emplace_back(address);
  }
  return addresses;
}

std::string volume_folder(std::string_view volume) {
  return std::string(kVolumesRoot).append("\\").append(volume);
}

Result<std::string> parse_path(std::string_view typed, std::string_view volume,
                               const std::vector<std::string_view>& extensions) {
  if (auto error = setting_refused("A path", typed)) return *error;
  const std::string lower = folded(typed);
  if (std::ranges::none_of(extensions,
                           [&](std::string_view one) { return lower.ends_with(one); })) {
    std::string list;
    for (const std::string_view one : extensions)
      list.append(list.empty() ? "" : " or ").append(one);
    return bad_setting("'" + shortened(typed) + "' has to end in " + list + ".",
                       "Correct the path.");
  }
  std::string path(typed);
  std::ranges::replace(path, '/', '\\');
  if (path.front() == '\\' || path[1] == ':') return path;
  path = volume_folder(volume) + "\\" + path.substr(path.starts_with(".\\") ? 2 : 0);
  if (auto error = setting_refused("A path", path)) return *error;
  return path;
}

std::optional<Error> disk_size_refused(std::uint64_t bytes) {
  if (bytes >= kSmallestDisk && bytes <= kLargestDisk) return std::nullopt;
  return bad_setting("The size of a disk has to be between 3MB and 64TB.", "Give it with --size.");
}

bool is_at(const pb::DrivePlace& place, const pb::DrivePlace& wanted) {
  return (!wanted.has_controller() || wanted.controller() == place.controller()) &&
         (!wanted.has_number() || wanted.number() == place.number()) &&
         (!wanted.has_location() || wanted.location() == place.location());
}

std::optional<pb::DrivePlace> free_place(const pb::VmSettings& settings,
                                         const pb::DrivePlace& wanted) {
  const bool is_ide = wanted.controller() == pb::CONTROLLER_IDE;
  pb::DrivePlace place;
  place.set_controller(wanted.controller());
  for (std::uint32_t number = 0; number < (is_ide ? 2 : 4); ++number) {
    for (std::uint32_t location = 0; location < (is_ide ? 2 : 64); ++location) {
      place.set_number(number);
      place.set_location(location);
      const auto is_there = [&place](const pb::Drive& drive) {
        return is_at(drive.place(), place);
      };
      if (is_at(place, wanted) && std::ranges::none_of(settings.drives(), is_there)) return place;
    }
  }
  return std::nullopt;
}

}  // namespace failsim
