// Constexpr helpers for property_rows.h. Each one builds a PropertySpec or modifies one.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "cluster/migration/bandwidth.h"
#include "cluster/property/property_table.h"
#include "cluster/property/resource_types.h"

namespace failsim::property_rows {

constexpr auto kVm = ObjectKind::kVm;
constexpr auto kGroup = ObjectKind::kGroup;
constexpr auto kResource = ObjectKind::kResource;
constexpr auto kNode = ObjectKind::kNode;
constexpr auto kCluster = ObjectKind::kCluster;
constexpr auto kVolume = ObjectKind::kVolume;
constexpr auto kNetwork = ObjectKind::kNetwork;
constexpr auto kRule = ObjectKind::kAffinityRule;
constexpr auto kSet = ObjectKind::kGroupSet;
constexpr auto kFaultDomain = ObjectKind::kFaultDomain;
constexpr auto kResourceType = ObjectKind::kResourceType;
constexpr auto kAvailableDisk = ObjectKind::kAvailableDisk;
constexpr auto kSwitch = ObjectKind::kSwitch;
constexpr auto kRO = Access::kReadOnly;
constexpr auto kRW = Access::kReadWrite;

constexpr std::int64_t kMax = 0xFFFFFFFF;

// The documents leave the length of a text to the implementation; these are ours.
constexpr std::int64_t kNameLength = 255;
constexpr std::int64_t kTextLength = 1024;
constexpr std::int64_t kJsonLength = 16'384;
// The hardware of one VM may fill a whole cluster file.
constexpr std::int64_t kHardwareJsonLength = 8'388'608;

constexpr PropertySpec number(ObjectKind kind, std::string_view name, Access access,
                              std::int64_t minimum, std::int64_t maximum,
                              std::int64_t default_number, std::string_view unit,
                              std::string_view description, std::string_view source,
                              Effect effect = Effect::kStored) {
  return {.name = name,
          .kind = kind,
          .format = Format::kDword,
          .access = access,
          .effect = effect,
          .minimum = minimum,
          .maximum = maximum,
          .also = minimum,
          .default_number = default_number,
          .unit = unit,
          .description = description,
          .source = source};
}

constexpr PropertySpec large(PropertySpec spec) {
  spec.format = Format::kUlargeInteger;
  return spec;
}

// A number whose default, 0xFFFFFFFF, lies outside its range and means "none".
constexpr PropertySpec number_or_none(ObjectKind kind, std::string_view name, std::int64_t minimum,
                                      std::int64_t maximum, std::string_view unit,
                                      std::string_view description, std::string_view source) {
  PropertySpec spec = number(kind, name, kRW, minimum, maximum, kMax, unit, description, source);
  spec.also = kMax;
  return spec;
}

// It is kept for those who set it on a real cluster.
constexpr PropertySpec ignored_because(PropertySpec spec, std::string_view reason) {
  spec.no_meaning = reason;
  return spec;
}

constexpr PropertySpec in_force(PropertySpec spec) {
  spec.effect = Effect::kInForce;
  return spec;
}

constexpr PropertySpec read_only(PropertySpec spec) {
  spec.access = Access::kReadOnly;
  return in_force(spec);
}

constexpr PropertySpec creation_only(PropertySpec spec) {
  spec.is_creation_only = true;
  return in_force(spec);
}

// A rate of migrations, or 0 for "any".
constexpr PropertySpec bandwidth_or_any(ObjectKind kind, std::string_view name,
                                        std::string_view description, std::string_view source,
                                        std::int64_t maximum = kMax) {
  PropertySpec spec = number(kind, name, kRW, std::int64_t{kLeastBandwidth}, maximum, 0, "bytes/s",
                             description, source, Effect::kInForce);
  spec.also = 0;
  return spec;
}

constexpr PropertySpec text(ObjectKind kind, std::string_view name, Format format, Access access,
                            std::int64_t maximum, std::string_view description,
                            std::string_view source, Effect effect = Effect::kStored) {
  return {.name = name,
          .kind = kind,
          .format = format,
          .access = access,
          .effect = effect,
          .minimum = 0,
          .maximum = maximum,
          .also = 0,
          .default_number = 0,
          .unit = "text",
          .description = description,
          .source = source};
}

constexpr std::string_view kVmPage = "Virtual Machine private properties (MsCS)";
constexpr std::string_view kGroupPage = "Group common properties (MsCS)";
constexpr std::string_view kResourcePage = "Resource common properties (MsCS)";
constexpr std::string_view kNodePage = "Node common properties (MsCS)";
constexpr std::string_view kClusterPage = "Cluster common properties (MsCS)";
constexpr std::string_view kNetworkPage = "Network common properties (MsCS)";
constexpr std::string_view kOwn = "failsim's own";

// A text that scripts read and write, such as the views in cluster/hardware/stored_json.h.
constexpr PropertySpec of_cmdlets(ObjectKind kind, std::string_view name, std::int64_t maximum,
                                  std::string_view description) {
  return text(kind, name, Format::kSz, kRW, maximum, description, kOwn);
}

// Private properties of resources. They are stored for scripts that read and write them.
using ResourceTypes = std::array<std::string_view, 2>;
constexpr std::string_view kPrivatePage = "Private properties of the resource type (MsCS)";

constexpr PropertySpec private_to(ResourceTypes types, PropertySpec spec) {
  spec.types = types;
  spec.private_name = spec.name;
  return spec;
}

constexpr PropertySpec private_text(ResourceTypes types, std::string_view name,
                                    std::string_view description) {
  return private_to(
      types, text(kResource, name, Format::kSz, kRW, kTextLength, description, kPrivatePage));
}

constexpr PropertySpec private_number(ResourceTypes types, std::string_view name,
                                      std::int64_t maximum, std::int64_t default_number,
                                      std::string_view unit, std::string_view description) {
  return private_to(types, number(kResource, name, kRW, 0, maximum, default_number, unit,
                                  description, kPrivatePage));
}

constexpr PropertySpec script_text(ObjectKind kind, std::string_view name,
                                   std::string_view description, std::string_view source) {
  return text(kind, name, Format::kSz, kRW, kTextLength, description, source);
}

constexpr PropertySpec script_list(ObjectKind kind, std::string_view name,
                                   std::string_view description, std::string_view source) {
  return text(kind, name, Format::kMultiSz, kRW, kJsonLength, description, source);
}

constexpr PropertySpec disk_layout(ObjectKind kind) {
  return script_list(kind, "DiskLayout",
                     "How the disk differs from an online GPT disk with one NTFS partition, each "
                     "entry as `NAME=VALUE`. The names are PartitionStyle, Partitions, FileSystem, "
                     "Label, DriveLetter, AllocationUnitSize, IsOffline and IsReadOnly.",
                     "Format-Volume (Storage)");
}

constexpr PropertySpec script_switch(ObjectKind kind, std::string_view name, bool is_on,
                                     std::string_view description, std::string_view source) {
  return number(kind, name, kRW, 0, 1, is_on ? 1 : 0, "switch", description, source);
}

// For a private property that has the name of a common property on Windows.
constexpr PropertySpec on_windows(std::string_view private_name, PropertySpec spec) {
  spec.private_name = private_name;
  return spec;
}

// A number that affects the life cycle of a VM or of a volume.
constexpr PropertySpec of_life(ObjectKind kind, std::string_view name, std::int64_t minimum,
                               std::int64_t maximum, std::int64_t default_number,
                               std::string_view unit, std::string_view description,
                               std::string_view source = kOwn) {
  return in_force(
      number(kind, name, kRW, minimum, maximum, default_number, unit, description, source));
}

}  // namespace failsim::property_rows
