#include "tests/e2e/changed_cluster.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "cluster/apply/stored_hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/request/form.h"
#include "node/model/model.h"
#include "node/model/records/description.h"
#include "tools/backend/operations/rest.h"

namespace failsim::test {
namespace {

// A plus sign stands for a space within a word.
constexpr const char* kFirstChanges[] = {"network rename network-2 --to Cluster",
                                         "node set B --memory 3GiB",
                                         "volume add Data",
                                         "volume add Spare",
                                         "volume offline Spare",
                                         "volume rename Volume1 --to First",
                                         "switch add Old",
                                         "switch add LAN",
                                         "switch rename Old --node B --to Uplink",
                                         "object create affinity_rule/one",
                                         "object rename affinity_rule/one --to rule",
                                         "object create affinity_rule/other",
                                         "object create group_set/front",
                                         "object create group_set/back",
                                         "object create fault_domain/rack",
                                         "object create resource_type/Queue",
                                         "object create available_disk/lun",
                                         "vm create off --modelled --owner B",
                                         "vm create web --modelled --owner B",
                                         "property set vm/web Undoable 1",
                                         "vm start web",
                                         "guest grow web --to 300MiB",
                                         "guest set-data web --key colour --value red",
                                         "vm create idle --modelled --owner B --start",
                                         "vm pause idle",
                                         "vm create old --modelled --owner B --start",
                                         "vm save old",
                                         "vm move-storage old --to Data",
                                         "vm create local --modelled --owner B --start",
                                         "property set group/local Priority 1000",
                                         "vm set local --clustered off",
                                         "vm create legacy --modelled --owner A --generation 1",
                                         "vm rename legacy --to Legacy",
                                         "vm rename Legacy --to legacy",
                                         "disk create base.vhdx --size 1GiB",
                                         "disk create child.vhdx --parent base.vhdx",
                                         "disk resize child.vhdx --size 2GiB",
                                         "disk create loose.vhdx --size 1GiB --fixed",
                                         "drive add off --path child.vhdx",
                                         "adapter add off --switch LAN",
                                         "checkpoint create off --name one",
                                         "checkpoint rename off --name one --to first",
                                         "group create store --owner B",
                                         "group rename store --to shop",
                                         "group create base --owner B",
                                         "resource add jobs --group shop --type Queue",
                                         "resource rename jobs --to queue",
                                         "resource add site --group base",
                                         "resource move site --to shop",
                                         "resource depend site --on queue",
                                         "resource online site",
                                         "resource add plain --group base",
                                         "resource add extra --group Cluster+Group --type Queue",
                                         "resource online extra",
                                         "resource offline Cluster+Name",
                                         "resource depend Cluster+Name --on extra",
                                         "group move Cluster+Group --to B"};

// These requests only undo others, or change what other tests cover: owners, members and failures.
constexpr std::string_view kOtherRequests[] = {"vm delete",
                                               "group delete",
                                               "resource remove",
                                               "volume remove",
                                               "disk delete",
                                               "drive remove",
                                               "adapter remove",
                                               "switch remove",
                                               "checkpoint delete",
                                               "checkpoint restore",
                                               "object delete",
                                               "volume online",
                                               "group online",
                                               "group offline",
                                               "node resume",
                                               "migrate",
                                               "migrate cancel",
                                               "task cancel",
                                               "volume move",
                                               "time advance",
                                               "node add",
                                               "node evict",
                                               "quorum set",
                                               "node clear-quarantine",
                                               "resource fail",
                                               "guest hang",
                                               "guest fail-application",
                                               "guest recover",
                                               "guest restart",
                                               "guest shutdown"};

// These classes only report what has happened.
constexpr std::string_view kHistoryClasses[] = {"migration", "job", "outage"};

// Each property is changed in all of these objects that accept it.
const std::map<ObjectKind, std::vector<std::string>> kChangedObjects = {
    {ObjectKind::kVm, {"vm/off"}},
    {ObjectKind::kGroup, {"group/off", "group/Cluster Group"}},
    {ObjectKind::kResource,
     {"resource/plain", "resource/Cluster Name", "resource/Virtual Machine off",
      "resource/File Share Witness"}},
    {ObjectKind::kNode, {"node/B"}},
    {ObjectKind::kCluster, {"cluster"}},
    {ObjectKind::kVolume, {"volume/Spare"}},
    {ObjectKind::kNetwork, {"network/Cluster"}},
    {ObjectKind::kAffinityRule, {"affinity_rule/rule"}},
    {ObjectKind::kGroupSet, {"group_set/front"}},
    {ObjectKind::kFaultDomain, {"fault_domain/rack"}},
    {ObjectKind::kResourceType, {"resource_type/Queue"}},
    {ObjectKind::kAvailableDisk, {"available_disk/lun"}},
    {ObjectKind::kSwitch, {"switch/B/LAN"}}};

std::vector<std::string> values_to_try(const PropertySpec& spec, const json::value& present) {
  if (spec.name == "VirtualSwitches") return {"LAN;Uplink;DMZ"};
  if (spec.name == "Features") return {"Multipath-IO"};
  if (!is_number(spec.format)) {
    return {"B",    "West", "Cluster", "base",
            "back", "rack", "Data",    "11111111-2222-3333-4444-555555555555"};
  }
  const auto number = present.to_number<std::int64_t>();
  std::vector<std::string> values;
  for (const std::int64_t other : {number + 1, spec.minimum, spec.minimum + 1}) {
    if (other != number) values.push_back(std::to_string(other));
  }
  return values;
}

std::string other_value_of(const passive::Setting& setting) {
  using Form = passive::Setting::Form;
  if (setting.form == Form::kText) return "B";
  if (setting.form == Form::kFlag) return setting.initial == "True" ? "False" : "True";
  if (setting.form == Form::kNumber) return setting.initial == "1" ? "0" : "1";
  const auto& all = setting.choices->all;
  return std::string(all.front().word == setting.initial ? all.back().word : all.front().word);
}

}  // namespace

void ChangedCluster::SetUp() {
  ClusterTest::SetUp();
  object(
      "up --detach --seed 1 --nodes A,B,C --sites East,West --networks 2 --set SameSubnetDelay=250 "
      "--set SameSubnetThreshold=40");
  object("quorum set --witness share");
  ASSERT_EQ(cli::wait_for_rest(client()), "");
  // A node reports a new witness as unreachable until its first heartbeat has arrived.
  ASSERT_TRUE(poll_until_true([this] {
    return json::serialize(client().get("/v1/problems")).find("witness-lost") == std::string::npos;
  }));
  new_cluster_ = read_model();
  new_export_ = run_text("export").out;
  for (const char* command : kFirstChanges) perform(command);
  change_options("vm set");
  change_options("adapter set");
  change_passive_settings();
  for (const PropertySpec& spec : all_properties()) change_property(spec);
  change_records();
  perform("node pause B");
  ASSERT_EQ(cli::wait_for_rest(client()), "");
  changed_ = read_model();
  expect_everything_changed();
}

void ChangedCluster::perform(const std::string& command) {
  std::vector<std::string> words = split(command);
  for (std::string& word : words) std::ranges::replace(word, '+', ' ');
  const Outcome outcome = run(words);
  EXPECT_EQ(outcome.exit, 0) << command << ": " << outcome.err;
  performed_.push_back(command);
}

void ChangedCluster::change_options(const std::string& verb) {
  const std::map<std::string, std::string> texts = {{"--enable-service", "Guest+Service+Interface"},
                                                    {"--disable-service", "Heartbeat"},
                                                    {"--folder", "C:\\VMs"},
                                                    {"--switch", "LAN"},
                                                    {"--mac", "00155D010203"},
                                                    {"--addresses", "192.0.2.7"},
                                                    {"--slot", "1"},
                                                    {"--secure-boot", "off"}};
  std::string command = verb + " off";
  for (const request::Argument& option : request::find_form(verb)->options) {
    if (option.name().ends_with("-settings")) continue;  // See change_passive_settings().
    const std::string value = texts.contains(option.name())           ? texts.at(option.name())
                              : !option.choices().empty()             ? option.choices().back()
                              : option.said.takes() == pb::TAKES_SIZE ? "128MiB"
                                                                      : "7";
    command.append(" ").append(option.name()).append(" ").append(value);
  }
  perform(command);
}

void ChangedCluster::change_passive_settings() {
  using enum passive::Part;
  std::map<std::string, std::string> by_command;
  for (const passive::Setting& setting : passive::kSettings) {
    const char* const command =
        setting.part == kAdapter ? "adapter set off"
        : setting.part == kDrive
            ? "drive set off --controller scsi --number 0 --location 1 --path child.vhdx"
        : setting.part == kDisk || setting.part == kContent ? "disk set loose.vhdx"
        : setting.part == kBios                             ? "vm set legacy"
                                                            : "vm set off";
    std::string& list = by_command[command];
    list.append(list.empty() ? " --settings " : "|")
        .append(setting.name)
        .append("=")
        .append(other_value_of(setting));
  }
  for (const auto& [command, list] : by_command) perform(command + list);
}

void ChangedCluster::change_records() {
  json::array changes;
  for (const records::RecordClass* type : records::record_classes()) {
    const records::Change change = example_change(*type, 1);
    changes.push_back({{"class", type->name}, {"key", change.key}, {"fields", change.fields}});
  }
  for (const std::string node : {"B", "C"})
    client().write("POST", "/v1/computers/" + node + "/records", {{"changes", changes}});
}

void ChangedCluster::change_property(const PropertySpec& spec) {
  // Requests have changed the hardware and the states, and a cluster has only one witness.
  const bool is_covered = is_hardware_json(spec.name) || spec.types[0] == "Cloud Witness" ||
                          (spec.kind == ObjectKind::kResource && spec.name == "PersistentState");
  if (spec.access == Access::kReadOnly || spec.is_creation_only || is_covered) return;
  std::vector<std::string> objects = kChangedObjects.at(spec.kind);
  if (spec.name == "Volumes") objects = {"affinity_rule/other"};  // It needs the default RuleType.
  if (spec.is_private() && !spec.types[0].ends_with("Witness")) {
    const std::string type(spec.types[0]);
    if (typed_resources_.insert(objects.emplace_back("resource/" + type)).second)
      client().write("POST", "/v1/resources", {{"name", type}, {"group", "base"}, {"type", type}});
  }
  bool is_changed = false;
  std::string refusals;
  const auto succeeds = [&refusals](const std::function<void()>& call) {
    try {
      call();
      return true;
    } catch (const cli::Failure& failure) {
      refusals += "\n" + failure.error.message;
      return false;
    }
  };
  for (const std::string& object : objects) {
    const std::string target =
        "/v1/property?object=" + cli::percent_encoded(object) + "&name=" + std::string(spec.name);
    json::value present;
    if (!succeeds([&] { present = client().get(target).at("value"); })) continue;
    for (const std::string& value : values_to_try(spec, present)) {
      if (!succeeds([&] { client().write("PUT", target, {{"value", value}}); })) continue;
      is_changed = true;
      break;
    }
  }
  EXPECT_TRUE(is_changed) << "The test cannot change " << spec.name << "." << refusals;
}

// A class that only WMI shows is written through a stored property or a request, too.
void ChangedCluster::expect_everything_changed() {
  const std::string changes = differences(new_cluster_, changed_, {});
  for (const model::Class* type : model::classes()) {
    if (type->name.empty() || std::ranges::count(kHistoryClasses, type->name) != 0) continue;
    EXPECT_NE(changes.find("\n" + std::string(type->name) + "["), std::string::npos)
        << "The test changes no object of the class " << type->name << ".";
  }
  for (const request::Form& form : request::forms()) {
    const auto is_use = [&form](const std::string& one) {
      return one.starts_with(form.verb() + " ");
    };
    EXPECT_NE(std::ranges::any_of(performed_, is_use),
              std::ranges::count(kOtherRequests, form.verb()) != 0)
        << "The test has to either use or list `" << form.verb() << "`.";
  }
}

ModelValues ChangedCluster::read_model() {
  ModelValues values;
  const auto read_stored = [&](const std::string& object) {
    const json::value rows = client().get("/v1/properties?object=" + cli::percent_encoded(object));
    const std::string prefix = object.substr(0, object.find('/')) + "[" + object + "].";
    for (const json::value& row : rows.as_array())
      values[prefix + cli::plain(row.at("name"))] = json::serialize(row.at("value"));
  };
  for (const model::Class* type : model::classes()) {
    if (type->name.empty()) continue;
    const std::string kind(type->name);
    const json::value rows = client().get("/v1/objects/" + kind);
    std::size_t number = 0;
    for (const json::value& row : rows.as_array()) {
      const std::string prefix = kind + "[" + std::to_string(++number) + "].";
      for (const model::Property& property : type->properties) {
        if (property.names.json.empty() || property.is_ticking) continue;
        values[prefix + std::string(property.names.json)] =
            json::serialize(row.at(property.names.json));
      }
      const std::optional<ObjectKind> stored = object_kind_named(kind);
      const json::value* is_created = row.as_object().if_contains("is_created");
      if (!stored || (is_created != nullptr && !is_created->as_bool())) continue;
      const std::string parent =
          stored == ObjectKind::kSwitch ? kind + "/" + cli::plain(row.at("node")) : kind;
      read_stored(stored == ObjectKind::kCluster ? kind
                                                 : parent + "/" + cli::plain(row.at("name")));
    }
  }
  return values;
}

std::string ChangedCluster::differences(const ModelValues& expected, const ModelValues& found,
                                        const std::set<std::string>& exceptions) {
  ModelValues all = expected;
  all.insert(found.begin(), found.end());
  std::string lines;
  for (const auto& [key, any] : all) {
    const std::string type = key.substr(0, key.find('['));
    if (exceptions.contains(type) || exceptions.contains(type + key.substr(key.rfind('.'))))
      continue;
    const std::string before = expected.contains(key) ? expected.at(key) : "absent";
    const std::string after = found.contains(key) ? found.at(key) : "absent";
    if (before != after)
      lines.append("\n").append(key).append(": ").append(before).append(" -> ").append(after);
  }
  return lines;
}

}  // namespace failsim::test
