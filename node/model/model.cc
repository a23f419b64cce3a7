#include "node/model/model.h"

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"
#include "node/model/records/property_views.h"

namespace failsim::model {
namespace {

constexpr const Class* kClasses[] = {&kCluster,
                                     &kNode,
                                     &kGroup,
                                     &kResource,
                                     &kResourceType,
                                     &kNetwork,
                                     &kInterface,
                                     &kVolume,
                                     &kFaultDomain,
                                     &kAffinityRule,
                                     &kGroupSet,
                                     &kAvailableDisk,
                                     &kVm,
                                     &kHardware,
                                     &kVmProcessor,
                                     &kVmMemory,
                                     &kFirmware,
                                     &kVmSecurity,
                                     &kVmBios,
                                     &kVmVideo,
                                     &kVmPorts,
                                     &kVmReplication,
                                     &kAssignedMemory,
                                     &kAssignedProcessor,
                                     &kIntegrationService,
                                     &kDrive,
                                     &kAdapter,
                                     &kSwitchPort,
                                     &kPortVlan,
                                     &kCheckpoint,
                                     &kGuestData,
                                     &kGuestExchange,
                                     &kGuestShutdown,
                                     &kGuestHeartbeat,
                                     &kGuestAdapter,
                                     &kDisk,
                                     &kSwitch,
                                     &kVmHost,
                                     &kMigration,
                                     &kJob,
                                     &kOutage,
                                     &kProblem,
                                     &kDependencies,
                                     &kTask,
                                     &kHypervHost,
                                     &kManagementService,
                                     &kManagementSettings,
                                     &kSummary,
                                     &kMigrationService,
                                     &kMigrationServiceSettings,
                                     &kMigrationSettings,
                                     &kComputerSystem,
                                     &kComputerSystemProduct,
                                     &kOperatingSystem,
                                     &kProcessor,
                                     &kService,
                                     &kFeature,
                                     &kInstalledFeature,
                                     &kHotFix,
                                     &kShare,
                                     &kLogicalDisk,
                                     &kWin32Volume,
                                     &kStorageVolume,
                                     &kStorageDisk,
                                     &kStoragePhysicalDisk,
                                     &kStorageVirtualDisk,
                                     &kStorageJob,
                                     &kStoragePool,
                                     &kPrimordialPool,
                                     &kStorageSubsystem,
                                     &kScaleUnit,
                                     &kPooledDisk,
                                     &kStoragePartition,
                                     &kDiskDrive,
                                     &kDiskPartition,
                                     &kClusterDisk,
                                     &kClusterPartition,
                                     &kVolumeResource,
                                     &kMountedVolume,
                                     &kHostAdapter,
                                     &kAdapterBinding,
                                     &kHostAddress,
                                     &kHostAdapterConfiguration,
                                     &kWin32Adapter,
                                     &kAdapterDriver,
                                     &kBios,
                                     &kBaseBoard,
                                     &kEnclosure,
                                     &kMemoryModule,
                                     &kPageFileUsage,
                                     &kPageFileSetting,
                                     &kTimeZone,
                                     &kLocalGroup,
                                     &kProcessorPerformance,
                                     &kProcessPerformance,
                                     &kMemoryPerformance,
                                     &kDiskPerformance,
                                     &kVolumePerformance,
                                     &kSystemPerformance,
                                     &kRootNamespace,
                                     &kVirtualizationNamespace};

failsim::Value stored_value(const Snapshot& snapshot, const ObjectName& object,
                            std::string_view property) {
  const records::PropertyView* view =
      object.kind == ObjectKind::kNode ? records::view_named(property) : nullptr;
  if (view == nullptr || snapshot.computers == nullptr)
    return snapshot.state.property(object.kind, object.name, property);
  return failsim::Value::multi_sz(
      read_view(records_of(snapshot, *snapshot.state.node_named(object.name)), *view));
}

Value constant_value(const Property& property) {
  const Kind kind = property.type.kind;
  Value value = property.constant;
  if (property.type.is_list && property.constant.empty()) return std::vector<Value>();
  if (property.type.is_nullable && property.constant.empty()) return {};
  if (kind == Kind::kFlag) value = property.constant == "true";
  if (is_integer(kind) || kind == Kind::kEnum) {
    value = parse_count(property.constant, 0, kMaximumSize).value();
  }
  return property.type.is_list ? Value(std::vector{value}) : value;
}

}  // namespace

const pb::PeerMessage::LiveReply* Object::live(const std::string& vm) const {
  if (snapshot->live == nullptr) return nullptr;
  const auto found = snapshot->live->find(vm);
  return found == snapshot->live->end() || !found->second ? nullptr : &*found->second;
}

std::span<const Class* const> classes() {
  static const auto kAll = [] {
    std::vector<const Class*> all(std::begin(kClasses), std::end(kClasses));
    for (const Class& type : classes_of_records()) all.push_back(&type);
    return all;
  }();
  return kAll;
}

const Class* find_class(std::string_view name) {
  // Every command looks up some of these, and should not pay for deriving the others.
  for (const Class* type : kClasses) {
    if (!name.empty() && type->name == name) return type;
  }
  for (const Class& type : classes_of_records()) {
    if (type.name == name || is_same_name(type.record->name, name)) return &type;
  }
  return nullptr;
}

const Property* find_property(const Class& type, std::string_view json_name) {
  for (const Property& property : type.properties) {
    if (!json_name.empty() && property.names.json == json_name) return &property;
  }
  return nullptr;
}

Result<Object> find_object(const Class& type, const Snapshot& snapshot, const std::string& key) {
  if (type.find != nullptr) return type.find(snapshot, key);
  const std::string wanted = folded(key);
  for (Object& object : type.list(snapshot)) {
    if (folded(object.key) == wanted) return std::move(object);
  }
  const std::string name(type.name);
  return Error{Code::kNotFound, "There is no " + name + " '" + shortened(key) + "'.",
               "See 'failsim object list " + name + "'."};
}

Value read(const Property& property, const Object& object) {
  if (property.get != nullptr) return property.get(object);
  if (property.stored.empty()) return constant_value(property);
  const ObjectName name = stored_object(object);
  return convert(stored_value(*object.snapshot, name, property.stored), property.type);
}

Value read(const Class& type, std::string_view json_name, const Object& object) {
  return read(*find_property(type, json_name), object);
}

Fields read_all(const Object& object) {
  Fields fields;
  fields.reserve(object.type->properties.size());
  for (const Property& property : object.type->properties) {
    if (property.names.json.empty()) continue;
    fields.push_back({property.names.json, property.type, read(property, object)});
  }
  return fields;
}

std::string_view help_of(const Class& type, const Property& property) {
  if (!property.help.empty()) return property.help;
  if (property.stored.empty()) return "failsim does not simulate this property.";
  return find(*type.stored, property.stored)->description;
}

std::vector<std::string> live_vms(LiveData data, const ClusterState& state) {
  std::vector<std::string> vms;
  if (data == LiveData::kNone) return vms;
  for (const auto& [name, vm] : state.vms()) {
    if (data == LiveData::kAllVms || vm->job() != 0) vms.push_back(name);
  }
  return vms;
}

std::vector<std::string> live_vms(const Object& object) {
  if (object.type->live == LiveData::kNone) return {};
  if (object.task != nullptr) {
    return object.task->complete() ? std::vector<std::string>{}
                                   : std::vector{object.task->job().vm()};
  }
  const bool is_asked = object.type->live == LiveData::kAllVms || object.group->job() != 0;
  return is_asked ? std::vector{object.group->name()} : std::vector<std::string>{};
}

Type type_of(const PropertySpec& spec) {
  if (spec.format == Format::kMultiSz) return many(kText);
  if (spec.format == Format::kSz) return kText;
  return spec.format == Format::kDword ? kUint32 : kUint64;
}

ObjectName stored_object(const Object& object) {
  const ObjectKind kind = *object.type->stored;
  if (kind == ObjectKind::kNode) return {kind, object.node->name()};
  return {kind, kind == ObjectKind::kCluster ? "" : object.key};
}

failsim::Value read_stored(const Snapshot& snapshot, const ObjectName& object,
                           const PropertySpec& spec) {
  if (object.kind == ObjectKind::kVm && spec.name == "MigrationProgress") {
    return failsim::Value::dword(migration_progress(snapshot, object.name));
  }
  return stored_value(snapshot, object, spec.name);
}

Value convert(const failsim::Value& value, Type type) {
  if (value.format() == Format::kMultiSz) return value.texts();
  if (value.format() == Format::kSz) {
    if (!type.is_list) return value.text();
    return value.text().empty() ? std::vector<std::string>{} : std::vector{value.text()};
  }
  if (type.kind == Kind::kText) return std::to_string(value.number());
  if (type.kind == Kind::kSint32) return static_cast<std::int32_t>(value.number());
  return value.number();
}

}  // namespace failsim::model
