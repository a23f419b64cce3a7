// Every property the cluster keeps, declared once: type, range, default, unit, meaning, source.
//
// Whoever stores, checks, prints or documents a property asks this table. A property that is not
// listed does not exist. Names and virtual hardware are changed by requests of their own.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/property/clusprop.h"

namespace failsim {

// The value of the property ClusterFunctionalLevel, which is the number of the store format.
inline constexpr std::uint32_t kFunctionalLevel = 15;

enum class ObjectKind : std::uint8_t {
  kVm,
  kGroup,
  kResource,
  kNode,
  kCluster,
  kVolume,
  kNetwork,
  // These are the configuration objects (cluster/state/configuration.h).
  kAffinityRule,
  kGroupSet,
  kFaultDomain,
  kResourceType,
  kAvailableDisk,
  // The name of a switch is that of its node, a slash, and its own.
  kSwitch,
};
inline constexpr ObjectKind kConfigurationKinds[] = {
    ObjectKind::kAffinityRule, ObjectKind::kGroupSet, ObjectKind::kFaultDomain,
    ObjectKind::kResourceType, ObjectKind::kAvailableDisk};
inline constexpr auto kObjectKinds = [] {
  std::array<ObjectKind, static_cast<std::size_t>(ObjectKind::kSwitch) + 1> kinds = {};
  for (std::size_t i = 0; i < kinds.size(); ++i) kinds[i] = static_cast<ObjectKind>(i);
  return kinds;
}();

constexpr bool is_configuration(ObjectKind kind) {
  return kind >= ObjectKind::kAffinityRule && kind <= ObjectKind::kAvailableDisk;
}

struct ObjectName {
  ObjectKind kind;
  std::string name;  // empty for the cluster
};

enum class Access : std::uint8_t { kReadOnly, kReadWrite };

// Whether a value does anything today.
enum class Effect : std::uint8_t {
  kStored,  // validated, replicated and shown; nothing in the cluster acts on it
  kInForce  // the cluster acts on the stored value
};

// A number with this unit counts seconds since 1970. Cmdlets and WMI show it as a time.
inline constexpr std::string_view kUnixTime = "Unix time";

struct PropertySpec {
  std::string_view name;  // as documented; looked up without regard to letter case
  ObjectKind kind;
  Format format = Format::kDword;
  Access access;
  Effect effect;
  // Of a number: the range, both ends included. Of text: the length in UTF-16 units, of all
  // strings together.
  std::int64_t minimum;
  std::int64_t maximum;
  // A number that is legal too although it lies outside the range, for example 0xFFFFFFFF of a
  // failback hour; equal to `minimum` when there is none.
  std::int64_t also;
  std::int64_t default_number;  // of a number; the default of text is always empty
  std::string_view unit;        // "ms", "s", "%", "hours", "text" ...; never empty
  std::string_view description;
  std::string_view source;  // the document the row is taken from, and where we depart from it
  std::string_view no_meaning = {};  // why it never does anything here; empty if it may
  bool is_creation_only = false;     // it is set when the cluster is created, or never
  // These are set only for a private property of resources: the one or two types that have it, and
  // its name in WMI and in Get-ClusterParameter.
  std::array<std::string_view, 2> types = {};
  std::string_view private_name = {};

  bool is_private() const { return !private_name.empty(); }
  bool is_private_to(std::string_view type) const {
    return is_private() && (types[0] == type || types[1] == type);
  }
};

// Returns the kind as the command line and messages name it, such as "vm" or "network".
std::string_view name(ObjectKind kind);
std::optional<ObjectKind> object_kind_named(std::string_view name);
// Of "vm/web", "group/web", "resource/disk", "node/node-1", "volume/Volume1", "cluster", or "web",
// which is a VM.
std::optional<ObjectName> parse_object(std::string_view text);

std::span<const PropertySpec> all_properties();

// The properties of one kind, in alphabetical order.
std::span<const PropertySpec> properties_of(ObjectKind kind);

// The property of this name, or null. ASCII letter case does not matter.
const PropertySpec* find(ObjectKind kind, std::string_view name);

// As find, but kNotFound with a sentence when there is none.
Result<const PropertySpec*> lookup(ObjectKind kind, std::string_view name);

// What a person typed as a value of this property: a decimal or 0x number, a text, or texts
// separated by ';'. kInvalidData when it is not such a value or out of range. Does not look at the
// access.
Result<Value> parse(const PropertySpec& spec, std::string_view text);

// Nothing when the value has the format and range of the property, otherwise kInvalidData. For the
// cluster's own writes, which also set read-only properties.
std::optional<Error> validate(const PropertySpec& spec, const Value& value);

// Nothing when a client may write this value, otherwise kPropertyUnchangeable for a read-only
// property, or the error of validate.
std::optional<Error> check_client_write(const PropertySpec& spec, const Value& value);

// The value as a person reads it. Of a valid value of a property parse makes the same value again,
// unless one of several texts contains a ';'.
std::string to_text(const Value& value);

// The default. It is valid for its property.
Value default_value(const PropertySpec& spec);

}  // namespace failsim
