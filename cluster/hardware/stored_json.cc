#include "cluster/hardware/stored_json.h"

#include <algorithm>
#include <limits>
#include <set>
#include <span>
#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"

namespace failsim {
namespace stored_json {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using Names = std::span<const std::string_view>;

// A key of the JSON, and the field that has its value.
struct Key {
  std::string_view json;
  const char* field;
  Names names = {};  // An enumeration without names is written as true or false.
};

constexpr Key kOptionKeys[] = {{"ProcessorCount", "processor_count"},
                               {"Reserve", "processor_reserve"},
                               {"Maximum", "processor_maximum"},
                               {"RelativeWeight", "processor_weight"},
                               {"CompatibilityForMigrationEnabled", "migration_compatibility"},
                               {"ExposeVirtualizationExtensions", "nested_virtualization"},
                               {"DynamicMemoryEnabled", "dynamic_memory"},
                               {"MemoryMinimum", "minimum_memory_bytes"},
                               {"MemoryBuffer", "memory_buffer"},
                               {"MemoryPriority", "memory_priority"},
                               {"Notes", "notes"},
                               {"AutomaticStartAction", "start_action", kStartActionNames},
                               {"AutomaticStartDelay", "start_delay_seconds"},
                               {"AutomaticStopAction", "stop_action", kStopActionNames},
                               {"CheckpointType", "checkpoint_type", kCheckpointTypeNames},
                               {"AutomaticCheckpointsEnabled", "automatic_checkpoints"},
                               {"EnableSecureBoot", "secure_boot", kOnOffNames},
                               {"SecureBootTemplate", "secure_boot_template"},
                               {"Settings", "settings"}};
constexpr Key kSettingKeys[] = {{"Generation", "generation"}, {"Path", "path"}};
constexpr Key kHardwareKeys[] = {{"OwnDiskSize", "own_disk_bytes"}};
constexpr Key kPlaceKeys[] = {{"ControllerType", "controller", kControllerNames},
                              {"ControllerNumber", "number"},
                              {"ControllerLocation", "location"}};
constexpr Key kDriveKeys[] = {{"Path", "path"}, {"Dvd", "is_dvd"}, {"Settings", "settings"}};
constexpr Key kSlotKeys[] = {{"Slot", "slot"}};
constexpr Key kAdapterKeys[] = {{"Name", "name"},
                                {"Switch", "switch_name"},
                                {"Mac", "mac"},
                                {"Vlan", "vlan"},
                                {"MacAddressSpoofing", "mac_spoofing", kOnOffNames},
                                {"DhcpGuard", "dhcp_guard", kOnOffNames},
                                {"RouterGuard", "router_guard", kOnOffNames},
                                {"IPAddresses", "addresses"},
                                {"Settings", "settings"}};
constexpr Key kItemKeys[] = {{"Key", "key"}, {"Value", "value"}};
constexpr Key kCheckpointKeys[] = {{"Id", "id"},
                                   {"Name", "name"},
                                   {"Time", "created_ms"},
                                   {"Parent", "parent"},
                                   {"Switch", "first_switch"},
                                   {"MemoryStartup", "memory_bytes"},
                                   {"MaximumMemory", "maximum_memory_mb"}};
constexpr Key kCurrentKeys[] = {{"Current", "current_checkpoint"}};
constexpr Key kDiskKeys[] = {{"Path", "path"},
                             {"Size", "size_bytes"},
                             {"Type", "type", kDiskTypeNames},
                             {"Parent", "parent"},
                             {"Settings", "settings"}};

// Reads one JSON text. It keeps the first problem, and goes on with empty values.
class Reader {
 public:
  std::optional<Error> error(std::string_view property) const {
    if (problem_.empty()) return std::nullopt;
    return Error{Code::kInvalidData,
                 "The property " + std::string(property) + " is not valid: " + problem_,
                 "Correct the JSON, or clear the property."};
  }

  void require(bool holds, const std::string& problem) {
    if (!holds && problem_.empty()) problem_ = problem;
  }
  void pass_on(const std::optional<Error>& error) { require(!error, error ? error->message : ""); }

  json::object parse(std::string_view text) {
    if (text.empty()) return {};
    boost::system::error_code failure;
    return object(json::parse(text, failure));
  }

  json::object object(const json::value& value) {
    require(value.is_object(), "it does not contain a JSON object where one is expected.");
    return value.is_object() ? value.get_object() : json::object();
  }

  // Removes a member and returns its value. A missing member is null.
  static json::value take(json::object& object, std::string_view key) {
    const auto found = object.find(key);
    if (found == object.end()) return nullptr;
    json::value value = std::move(found->value());
    object.stable_erase(found);
    return value;
  }

  // PowerShell may write a list of one item as that item.
  static json::array items(const json::value& value) {
    if (value.is_array()) return value.get_array();
    json::array list;
    if (!value.is_null()) list.push_back(value);
    return list;
  }

  std::string text(const json::value& value, std::string_view key) {
    require(value.is_string() || value.is_null(), std::string(key) + " is not a string.");
    return value.is_string() ? std::string(value.get_string()) : "";
  }

  void take(json::object& object, std::span<const Key> keys, Message& into) {
    for (const Key& key : keys) {
      const json::value value = take(object, key.json);
      if (!value.is_null())
        set(into, *into.GetDescriptor()->FindFieldByName(key.field), key, value);
    }
  }

  // Every member must have been taken.
  void finish(const json::object& object) {
    if (!object.empty()) require(false, "'" + shortened(object.begin()->key()) + "' is unknown.");
  }

 private:
  std::uint64_t number(const json::value& value, const Key& key, std::int64_t most) {
    const bool fits = value.is_int64() && value.get_int64() >= 0 && value.get_int64() <= most;
    require(fits, std::string(key.json) + " is not a whole number in its range.");
    return fits ? static_cast<std::uint64_t>(value.get_int64()) : 0;
  }

  int choice(const json::value& value, const Key& key) {
    if (key.names.empty()) {
      require(value.is_bool(), std::string(key.json) + " is neither true nor false.");
      return value.is_bool() && value.get_bool() ? 1 : 0;
    }
    const auto found = std::ranges::find(key.names, folded(text(value, key.json)), folded);
    require(found != key.names.end(), std::string(key.json) + " has an unknown value.");
    return found == key.names.end() ? 0 : static_cast<int>(found - key.names.begin());
  }

  void set(Message& into, const FieldDescriptor& field, const Key& key, const json::value& value) {
    constexpr std::int64_t kMost32 = std::numeric_limits<std::uint32_t>::max();
    constexpr std::int64_t kMost64 = std::numeric_limits<std::int64_t>::max() / kMillisecond;
    const google::protobuf::Reflection& fields = *into.GetReflection();
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_STRING:
        return fields.SetString(&into, &field, text(value, key.json));
      case FieldDescriptor::CPPTYPE_BOOL:
        return fields.SetBool(&into, &field, choice(value, key) != 0);
      case FieldDescriptor::CPPTYPE_ENUM:
        return fields.SetEnumValue(&into, &field, choice(value, key));
      case FieldDescriptor::CPPTYPE_UINT32:
        return fields.SetUInt32(&into, &field,
                                static_cast<std::uint32_t>(number(value, key, kMost32)));
      case FieldDescriptor::CPPTYPE_INT64:  // milliseconds that must fit as nanoseconds
        return fields.SetInt64(&into, &field,
                               static_cast<std::int64_t>(number(value, key, kMost64)));
      default:
        return fields.SetUInt64(&into, &field,
                                number(value, key, static_cast<std::int64_t>(kMaximumSize)));
    }
  }

  std::string problem_;
};

// Only the form that merged() makes is accepted, because readers rely on it.
void check_settings(Reader& reader, passive::Part holder, const std::string& settings) {
  const Result<std::string> canonical = passive::merged(holder, "", settings);
  reader.require(canonical && canonical.value() == settings,
                 "Settings is not as failsim writes it.");
}

void read_drives(Reader& reader, const json::value& list, const std::string& vm,
                 pb::VmSettings& settings) {
  settings.clear_drives();
  for (const json::value& item : Reader::items(list)) {
    json::object object = reader.object(item);
    pb::Drive drive;
    reader.take(object, kPlaceKeys, *drive.mutable_place());
    reader.take(object, kDriveKeys, drive);
    check_settings(reader, passive::Part::kDrive, drive.settings());
    reader.finish(object);
    const std::optional<pb::DrivePlace> place = free_place(settings, drive.place());
    reader.require(place.has_value(), "the place of a drive is taken or does not exist.");
    reader.require(drive.is_dvd() || !drive.path().empty(), "a drive has no Path.");
    reader.pass_on(setting_refused("Path", drive.path()));
    if (!place) return;
    *drive.mutable_place() = *place;
    drive.set_has_own_disk(!drive.is_dvd() && folded(drive.path()) == folded(own_disk_alias(vm)));
    if (drive.has_own_disk()) drive.clear_path();
    *settings.add_drives() = std::move(drive);
  }
}

void read_adapters(Reader& reader, const json::value& list, pb::VmSettings& settings) {
  settings.clear_adapters();
  std::set<std::uint32_t> slots;
  for (const json::value& item : Reader::items(list)) {
    json::object object = reader.object(item);
    pb::Adapter& adapter = *settings.add_adapters();
    pb::AdapterOptions& options = *adapter.mutable_options();
    reader.take(object, kSlotKeys, adapter);
    reader.take(object, kAdapterKeys, options);
    reader.finish(object);
    reader.require(adapter.slot() < kMostAdapters && slots.insert(adapter.slot()).second,
                   "the Slot of an adapter is taken or does not exist.");
    reader.pass_on(options_refused(options));
    check_settings(reader, passive::Part::kAdapter, options.settings());
    const Result<std::string> mac = parse_mac(options.mac());
    reader.require(mac.ok() && parse_addresses(options.addresses()).ok(),
                   "an adapter has an invalid address.");
    if (mac && options.has_mac()) options.set_mac(mac.value());
    if (adapter.slot() == 0) options.clear_switch_name();
  }
}

pb::VmSettings read_settings(Reader& reader, json::object& object, const std::string& vm) {
  pb::VmSettings settings = default_settings();
  reader.take(object, kOptionKeys, *settings.mutable_options());
  reader.take(object, kSettingKeys, settings);
  reader.pass_on(options_refused(settings.options()));
  check_settings(reader, passive::Part::kVm, settings.options().settings());
  reader.pass_on(setting_refused("Path", settings.path()));
  reader.require(settings.generation() == 1 || settings.generation() == 2,
                 "Generation is neither 1 nor 2.");
  if (object.contains("Drives")) read_drives(reader, Reader::take(object, "Drives"), vm, settings);
  if (object.contains("Adapters"))
    read_adapters(reader, Reader::take(object, "Adapters"), settings);
  if (object.contains("DisabledServices")) {
    settings.clear_disabled_services();
    for (const json::value& item : Reader::items(Reader::take(object, "DisabledServices"))) {
      const std::string service = reader.text(item, "DisabledServices");
      reader.require(std::ranges::count(kIntegrationServices, service) != 0,
                     "'" + shortened(service) + "' is not an integration service.");
      settings.add_disabled_services(service);
    }
  }
  return settings;
}

bool is_lower_case_guid(std::string_view text) {
  constexpr std::string_view kShape = "00000000-0000-0000-0000-000000000000";
  return std::ranges::equal(text, kShape, [](char c, char shape) {
    return shape == '-' ? c == '-'
                        : std::string_view("0123456789abcdef").find(c) != std::string_view::npos;
  });
}

// Writes the fields that are set. With `has_all`, it also writes those that are empty.
void write(const Message& from, std::span<const Key> keys, json::object& object,
           bool has_all = false) {
  const google::protobuf::Reflection& fields = *from.GetReflection();
  for (const Key& key : keys) {
    const FieldDescriptor* field = from.GetDescriptor()->FindFieldByName(key.field);
    if (!has_all && !fields.HasField(from, field)) continue;
    json::value& value = object[key.json];
    if (field->cpp_type() == FieldDescriptor::CPPTYPE_STRING) {
      value = fields.GetString(from, field);
    } else if (field->cpp_type() == FieldDescriptor::CPPTYPE_BOOL) {
      value = fields.GetBool(from, field);
    } else if (field->cpp_type() == FieldDescriptor::CPPTYPE_ENUM) {
      const auto number = static_cast<std::size_t>(fields.GetEnumValue(from, field));
      value = key.names.empty() ? json::value(number != 0) : json::value(key.names[number]);
    } else if (field->cpp_type() == FieldDescriptor::CPPTYPE_UINT32) {
      value = fields.GetUInt32(from, field);
    } else if (field->cpp_type() == FieldDescriptor::CPPTYPE_INT64) {
      value = fields.GetInt64(from, field);
    } else {
      value = fields.GetUInt64(from, field);
    }
  }
}

json::object all_settings(const pb::VmSettings& settings, const std::string& vm) {
  json::object object;
  write(settings.options(), kOptionKeys, object);
  write(settings, kSettingKeys, object);
  json::array drives;
  for (const pb::Drive& drive : settings.drives()) {
    json::object& one = drives.emplace_back(json::object()).get_object();
    write(drive.place(), kPlaceKeys, one, true);
    write(drive, kDriveKeys, one);
    if (drive.has_own_disk()) one["Path"] = own_disk_alias(vm);
  }
  json::array adapters;
  for (const pb::Adapter& adapter : settings.adapters()) {
    json::object& one = adapters.emplace_back(json::object()).get_object();
    write(adapter, kSlotKeys, one, true);
    write(adapter.options(), kAdapterKeys, one);
  }
  object["Drives"] = std::move(drives);
  object["Adapters"] = std::move(adapters);
  object["DisabledServices"] =
      json::array(settings.disabled_services().begin(), settings.disabled_services().end());
  return object;
}

json::object changed_settings(const pb::VmSettings& settings, const std::string& vm) {
  json::object object = all_settings(settings, vm);
  const bool has_own_disk = std::ranges::any_of(settings.drives(), &pb::Drive::has_own_disk);
  for (const auto& usual : all_settings(default_settings(), vm)) {
    if (usual.key() == "Drives" && !has_own_disk) continue;
    if (object[usual.key()] == usual.value()) object.stable_erase(usual.key());
  }
  return object;
}

std::string text_of(const json::object& object) {
  return object.empty() ? "" : json::serialize(object);
}

}  // namespace stored_json

std::string own_disk_alias(const std::string& vm) {
  return volume_folder("Volume1") + "\\" + vm + "\\" + vm + ".vhdx";
}

std::optional<Error> read_hardware_json(std::string_view text, pb::Hardware& hardware) {
  using namespace stored_json;
  Reader reader;
  json::object object = reader.parse(text);
  pb::Hardware result = hardware;
  *result.mutable_settings() = read_settings(reader, object, hardware.vm());
  result.clear_own_disk_bytes();
  reader.take(object, kHardwareKeys, result);
  if (result.own_disk_bytes() != 0) reader.pass_on(disk_size_refused(result.own_disk_bytes()));
  result.clear_data();
  for (const json::value& value : Reader::items(Reader::take(object, "Data"))) {
    json::object fields = reader.object(value);
    pb::Hardware::Item item;
    reader.take(fields, kItemKeys, item);
    reader.finish(fields);
    reader.require(result.data().empty() || result.data().rbegin()->key() < item.key(),
                   "the items of Data are not ordered by Key.");
    *result.add_data() = std::move(item);
  }
  reader.finish(object);
  if (auto error = reader.error(kHardwareJson)) return error;
  hardware = std::move(result);
  return std::nullopt;
}

std::optional<Error> read_checkpoints_json(std::string_view text, pb::Hardware& hardware) {
  using namespace stored_json;
  Reader reader;
  json::object object = reader.parse(text);
  pb::Hardware result = hardware;
  result.clear_checkpoints();
  result.clear_current_checkpoint();
  reader.take(object, kCurrentKeys, result);
  std::set<std::string> ids = {""};
  for (const json::value& value : Reader::items(Reader::take(object, "All"))) {
    json::object fields = reader.object(value);
    pb::Checkpoint& checkpoint = *result.add_checkpoints();
    reader.take(fields, kCheckpointKeys, checkpoint);
    json::object saved = reader.parse(reader.text(Reader::take(fields, "Hardware"), "Hardware"));
    *checkpoint.mutable_settings() = read_settings(reader, saved, hardware.vm());
    reader.finish(saved);
    reader.finish(fields);
    reader.pass_on(setting_refused("Switch", checkpoint.first_switch()));
    reader.require(ids.contains(checkpoint.parent()), "a Parent is not an earlier checkpoint.");
    reader.require(is_lower_case_guid(checkpoint.id()) && ids.insert(checkpoint.id()).second,
                   "the Id of a checkpoint is not a new GUID in lower case.");
  }
  reader.require(ids.contains(result.current_checkpoint()), "Current is not a checkpoint.");
  reader.finish(object);
  if (auto error = reader.error(kCheckpointsJson)) return error;
  hardware = std::move(result);
  return std::nullopt;
}

Result<std::vector<pb::Disk>> read_disks_json(std::string_view text) {
  using namespace stored_json;
  Reader reader;
  json::object object = reader.parse(text);
  std::vector<pb::Disk> disks;
  std::set<std::string> paths;
  for (const json::value& value : Reader::items(Reader::take(object, "All"))) {
    json::object fields = reader.object(value);
    pb::Disk& disk = disks.emplace_back();
    reader.take(fields, kDiskKeys, disk);
    check_settings(reader, passive::Part::kDisk, disk.settings());
    reader.finish(fields);
    const Result<std::string> path = parse_path(disk.path(), "");
    reader.require(path && path.value() == disk.path() && paths.insert(folded(disk.path())).second,
                   "the Path of a disk is not a new absolute path.");
    reader.pass_on(setting_refused("Parent", disk.parent()));
    reader.pass_on(disk_size_refused(disk.size_bytes()));
  }
  reader.finish(object);
  if (auto error = reader.error(kDisksJson)) return *error;
  return disks;
}

std::string hardware_json(const pb::Hardware& hardware) {
  using namespace stored_json;
  json::object object = changed_settings(hardware.settings(), hardware.vm());
  write(hardware, kHardwareKeys, object);
  json::array data;
  for (const pb::Hardware::Item& item : hardware.data()) {
    write(item, kItemKeys, data.emplace_back(json::object()).get_object());
  }
  if (!data.empty()) object["Data"] = std::move(data);
  return text_of(object);
}

std::string checkpoints_json(const pb::Hardware& hardware) {
  using namespace stored_json;
  if (hardware.checkpoints().empty()) return "";
  json::array all;
  for (const pb::Checkpoint& checkpoint : hardware.checkpoints()) {
    json::object& one = all.emplace_back(json::object()).get_object();
    write(checkpoint, kCheckpointKeys, one, true);
    one["Hardware"] = text_of(changed_settings(checkpoint.settings(), hardware.vm()));
  }
  json::object object;
  write(hardware, kCurrentKeys, object, true);
  object["All"] = std::move(all);
  return text_of(object);
}

std::string disks_json(const std::vector<pb::Disk>& disks) {
  using namespace stored_json;
  if (disks.empty()) return "";
  json::array all;
  for (const pb::Disk& disk : disks) {
    json::object& one = all.emplace_back(json::object()).get_object();
    write(disk, kDiskKeys, one, true);
    if (disk.settings().empty()) one.erase("Settings");
  }
  json::object object;
  object["All"] = std::move(all);
  return text_of(object);
}

}  // namespace failsim
