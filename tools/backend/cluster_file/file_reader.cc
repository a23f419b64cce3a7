#include "tools/backend/cluster_file/file_reader.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "cluster/apply/stored_hardware.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/property/profile.h"
#include "cluster/property/resource_types.h"
#include "cluster/property/value_words.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/affinity.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/networks.h"
#include "cluster/state/object_name.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/lifecycle.h"
#include "tools/backend/cluster_file/file_entries.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/vm_memory.h"
#include "tools/base/yaml_documents.h"

namespace failsim::whatif {
namespace {

using scenario::Position;

// The requests are made in this order, each kind when those before it have ended. Rules come when
// all runs where the file says: a cluster may well be as they would not let it become.
enum class Stage : std::uint8_t {
  kMembers,
  kVolumes,
  kDisks,
  kConfiguration,
  kSavedVms,  // one by one: each needs its memory for a moment
  kGroups,
  kCoreOwners,
  kResources,
  kDependencies,
  kStates,
  kProperties,
  kDifferencingDisks,
  kSwitches,
  kGrowth,
  kLimits,   // A limit may have been set below what is in use.
  kCompany,  // The members of rules and sets come last, because they make VMs move or wait.
  kPaused,
  kOutOfService,
};

Result<std::string> as_written(const std::string& text) {
  return text;
}

// These settings of the cluster are requests, because apply converts or checks them.
bool needs_request(const PropertySpec& spec) {
  return spec.name == kDisksJson || spec.name == kMigrationOrder || spec.name == kMigrationExcluded;
}

Stage stage_of(const PropertySpec& spec) {
  if (spec.kind == ObjectKind::kSwitch) return Stage::kSwitches;
  if (spec.name == "MaximumMemory" || (spec.kind == ObjectKind::kVolume && spec.name == "Size"))
    return Stage::kLimits;
  const bool relates = spec.name == kSameNode || spec.name == kMembers || spec.name == "Parent";
  return relates ? Stage::kCompany : Stage::kProperties;
}

class FileReader {
 public:
  FileReader(std::uint64_t node_memory_bytes, ClusterFile& file)
      : node_memory_bytes_(node_memory_bytes), file_(file) {}
  std::vector<scenario::Problem> read(std::string_view text);

 private:
  void read_cluster(const YAML::Node& node);
  void read_profile(const Entry* entry);
  void read_warnings(const Entry* entry);
  void read_layout(const Entry* entry, const char* count, std::size_t most,
                   std::vector<std::string>& names);
  void read_nodes(const Entry& all);
  void read_node(const Entry& entry, Entries& fields, NodeId id);
  void read_network(const Entry& entry);
  void read_switch(const Entry& entry);
  void read_configuration(const Entry& entry);
  void read_volume(const Entry& entry);
  void read_disk(const Entry& entry);
  void read_group(const Entry& entry, bool has_vm);
  void read_core_group(const Entry& entry);
  void read_vm(const Entry& entry, Entries& fields, NodeId owner);
  void read_vm_state(const Entry& entry, Entries& fields, std::string_view state,
                     std::uint64_t startup_bytes);
  void read_adapters(const Entry* switches, const std::string& vm);
  void read_resource(const Entry& entry, const std::string& group);
  bool read_dependencies(const Entry& entry, Entries& fields);
  void count_object(const Entry& entry);
  void read_properties(const Entries& fields, const std::vector<ObjectKind>& kinds,
                       const std::string& object);
  Result<Value> value_in(const Entry& entry, const PropertySpec& spec);
  const std::string& spelling_of(const std::string& name) {
    return spellings_.try_emplace(folded(name), name).first->second;
  }
  void each_in(const Entry* all, const std::function<void(const Entry&)>& read_one);

  // Nothing if there is no such entry, or a problem with it.
  template <typename Parse>
  auto parsed(const Entry* entry, Parse parse) {
    using Type = std::decay_t<decltype(parse("").value())>;
    if (entry == nullptr) return std::optional<Type>();
    const Result<std::string> text = text_in(*entry);
    Result<Type> result = text ? parse(text.value()) : Result<Type>(text.error());
    if (result) return std::optional<Type>(result.take());
    refuse(*entry, result.error());
    return std::optional<Type>();
  }
  // The first of the words, unless the entry says another.
  std::string_view choice(const Entry* entry, const std::vector<std::string_view>& words);
  const Entry* needed(Entries& fields, const std::string& key, const Entry& of);
  void refuse(const Entry& entry, const Error& error) {
    problems_.add(entry.position, shortened(entry.key) + ": " + error.message, error.next);
  }
  bool is_first_volume(const std::string& name) const {
    return folded(name) == folded(first_volume_);
  }
  pb::Request& add(Stage stage, Position position) {
    return steps_[stage].emplace_back(SetupStep{{}, position}).request;
  }

  const std::uint64_t node_memory_bytes_;
  ClusterFile& file_;
  scenario::Problems problems_;
  std::map<Stage, std::vector<SetupStep>> steps_;
  std::size_t objects_ = 0;  // VMs, groups and resources
  // Aliases can give a short file very many entries. Without them, each takes two bytes or more.
  std::size_t entries_ = 0;
  std::size_t most_entries_ = 0;
  std::string witness_resource_;
  std::set<std::string> undoable_vms_;  // A VM that has started can no longer be made undoable.
  std::map<std::string, VmMemory> vm_memory_;
  // The cluster compares the names of classes, rules and switches exactly, and Windows does not.
  std::map<std::string, std::string> spellings_;
  std::string first_volume_{kFirstVolume};
};

std::vector<scenario::Problem> FileReader::read(std::string_view text) {
  most_entries_ = kMostObjects + text.size() / 2;
  std::vector<scenario::Problem> problems = scenario::read_document(
      text, "cluster", problems_, [this](const YAML::Node& root) { read_cluster(root); });
  for (auto& [stage, steps] : steps_) {
    for (SetupStep& step : steps) {
      step.waits = stage <= Stage::kSavedVms || &step == &steps.front();
      if (step.request.has_create_vm() && undoable_vms_.contains(step.request.create_vm().name()))
        step.request.mutable_create_vm()->set_undoable(true);
      file_.steps.push_back(std::move(step));
    }
  }
  if (problems.empty()) fit_vm_memory(vm_memory_, file_);
  return problems;
}

void FileReader::read_cluster(const YAML::Node& node) {
  Entries root(node, "The file of a cluster", problems_);
  const Entry* version = root.take("failsim-cluster");
  if (version == nullptr) {
    if (!problems_.empty()) return;
    return problems_.add({1, 1}, "This is not a cluster file: it lacks failsim-cluster: 1.",
                         "'failsim export' and Export-FailsimCluster.ps1 write one. The CSV "
                         "output of Get-VM is accepted, too.");
  }
  choice(version, {"1"});
  file_.name = parsed(root.take("name"), [](const std::string& name) -> Result<std::string> {
                 if (const auto error = group_name_refused(name)) {
                   return Error{error->code, "This is not a valid cluster name.", error->next};
                 }
                 return name;
               }).value_or(file_.name);
  read_warnings(root.take("warnings"));
  file_.names = {{}, {site_name(1)}, {network_name(1)}};
  read_layout(root.take("sites"), "SiteCount", kLastSite, file_.names.sites);
  read_layout(root.take("networks"), "NetworkCount", kLastNetwork, file_.names.networks);
  if (const Entry* nodes = root.take("nodes")) read_nodes(*nodes);
  if (file_.names.nodes.empty()) {
    return problems_.add(version->position, "The cluster has no nodes.",
                         "Write them like nodes: {HV01: {memory: 512GiB}}.");
  }
  if (file_.down_nodes.size() == file_.names.nodes.size()) {
    problems_.add(version->position, "Every node is Down.", "At least one node has to be Up.");
  }
  const Entry* witness = root.take("witness");
  if (const auto request = parsed(witness, witness_request)) {
    add(Stage::kMembers, witness->position) = *request;
    const pb::Witness kind = request->set_quorum().witness();
    witness_resource_ = kind == pb::WITNESS_DISK    ? kWitnessDisk
                        : kind == pb::WITNESS_CLOUD ? kCloudWitness
                        : kind == pb::WITNESS_SHARE ? kFileShareWitness
                                                    : "";
  }
  if (const Entry* settings = root.take("settings")) {
    read_properties(Entries(settings->value, "settings", problems_), {ObjectKind::kCluster}, "");
  }
  read_profile(root.take("profile"));
  each_in(root.take("network-settings"), [this](const Entry& one) { read_network(one); });
  const Entry* first = root.take("first-volume");
  first_volume_ = parsed(first, as_written).value_or(first_volume_);
  if (first_volume_ != kFirstVolume) {
    if (const auto error = volume_name_refused(first_volume_)) refuse(*first, *error);
    file_.first_volume = first_volume_;
  }
  each_in(root.take("volumes"), [this](const Entry& volume) { read_volume(volume); });
  each_in(root.take("disks"), [this](const Entry& disk) { read_disk(disk); });
  each_in(root.take("vms"), [this](const Entry& vm) { read_group(vm, true); });
  each_in(root.take("groups"), [this](const Entry& group) { read_group(group, false); });
  each_in(root.take("core-groups"), [this](const Entry& group) { read_core_group(group); });
  each_in(root.take("switch-settings"), [this](const Entry& one) { read_switch(one); });
  each_in(root.take("configuration"), [this](const Entry& one) { read_configuration(one); });
  read_properties(root, {}, "");
}

void FileReader::read_profile(const Entry* entry) {
  const auto profile = parsed(entry, [](const std::string& text) -> Result<std::string> {
    constexpr std::string_view kProduct = "windowsserver";
    const std::string word = bare_word(text);
    const Profile* found =
        find_profile(word.substr(word.starts_with(kProduct) ? kProduct.size() : 0));
    if (found != nullptr) return std::string(found->name);
    return Error{Code::kInvalidData, "There is no profile \"" + shortened(text) + "\".",
                 "Choose " + profile_names() + "."};
  });
  if (!profile) return;
  for (const auto& [name, value] : file_.settings) {
    if (name != "Profile" || find_profile(value.text()) == find_profile(*profile)) continue;
    refuse(*entry, {Code::kInvalidData, "The settings have another Profile.", "Keep one of them."});
  }
  file_.settings.emplace_back("Profile", Value::sz(*profile));
}

void FileReader::read_warnings(const Entry* entry) {
  if (entry == nullptr) return;
  const Result<std::vector<std::string>> texts = texts_in(*entry);
  if (!texts) return refuse(*entry, texts.error());
  for (const std::string& text : texts.value()) {
    if (!text.empty()) file_.warnings.push_back({{}, text, ""});
  }
}

void FileReader::read_layout(const Entry* entry, const char* count, std::size_t most,
                             std::vector<std::string>& names) {
  if (entry == nullptr) return;
  Result<std::vector<std::string>> texts = names_in(*entry);
  if (!texts) return refuse(*entry, texts.error());
  // Further networks only add redundancy, so no prediction is better than it should be.
  if (&names == &file_.names.networks && texts.value().size() > most) {
    std::vector<std::string> first = texts.take();
    first.resize(most);
    texts = std::move(first);
    file_.warnings.push_back(
        {entry->position, "Only the first " + std::to_string(most) + " networks are used.", ""});
  }
  std::set<std::string> distinct;
  for (const std::string& text : texts.value()) {
    if (!text.empty() && !has_invisible(text)) distinct.insert(folded(text));
  }
  if (distinct.empty() || distinct.size() > most || distinct.size() != texts.value().size()) {
    return refuse(*entry, {Code::kInvalidData,
                           "A cluster has 1 to " + std::to_string(most) + ", each with a name.",
                           "Write them like [East, West]."});
  }
  names = texts.value();
  const auto size = static_cast<std::uint32_t>(names.size());
  if (size > 1) file_.settings.emplace_back(count, Value::dword(size));
}

// A node with a default name keeps its number. Any other node gets the lowest free number that
// implies its site (cluster/base/layout.h), or else the lowest free one.
void FileReader::read_nodes(const Entry& all) {
  const Entries nodes(all.value, "nodes", problems_);
  const Layout layout{static_cast<std::uint32_t>(file_.names.sites.size())};
  std::map<NodeId, std::pair<const Entry*, Entries>> numbered;
  for (const bool by_name : {true, false}) {
    for (const Entry* entry : nodes.rest()) {
      NodeId id = request::node_named(entry->key);
      const bool is_numbered = id != kNoNode && id <= kLastNode && entry->key == node_name(id);
      if (is_numbered != by_name) continue;
      if (entry->key.empty() || has_invisible(entry->key) || entry->key == "0" ||
          entry->key.find(';') != std::string::npos) {
        refuse(*entry, {Code::kInvalidData, "This is not a valid node name.", ""});
      }
      Entries fields(entry->value, "A node", problems_);
      const bool says_site = layout.sites > 1 && !by_name;
      const auto site = parsed(says_site ? needed(fields, "site", *entry) : fields.take("site"),
                               [&](const auto& name) { return file_.names.site_called(name); });
      if (!by_name) id = site.value_or(1);
      while (numbered.contains(id)) id += layout.sites;
      if (id > kLastNode) id = 1;
      while (numbered.contains(id)) ++id;
      if (id > kLastNode) {
        const std::string most = std::to_string(kLastNode);
        return refuse(*entry,
                      {Code::kInvalidData, "A cluster has " + most + " nodes at most.", ""});
      }
      if (site && *site != layout.site_of(id)) file_.chosen_sites[id] = *site;
      numbered.emplace(id, std::pair(entry, std::move(fields)));
      file_.names.nodes[id] = entry->key;
    }
  }
  if (numbered.empty()) return;
  file_.node_memory_bytes.resize(numbered.rbegin()->first);
  for (auto& [id, node] : numbered) read_node(*node.first, node.second, id);
  // A node that is added under a vacant number gets as much memory as any other added node.
  const std::uint64_t of_last = file_.node_memory_bytes.back();
  std::ranges::replace(file_.node_memory_bytes, std::uint64_t{0}, of_last);
}

void FileReader::read_node(const Entry& entry, Entries& fields, NodeId id) {
  const Entry* memory = fields.take("memory");
  if (memory == nullptr && node_memory_bytes_ == 0) {
    refuse(entry, {Code::kInvalidData, "Its memory is missing.",
                   "Write it like memory: 512GiB, or add the option --node-memory."});
  }
  file_.uses_node_memory = file_.uses_node_memory || memory == nullptr;
  file_.node_memory_bytes[id - 1] = parsed(memory, parse_node_memory).value_or(node_memory_bytes_);
  const std::string_view state = parsed(fields.take("state"), node_state_called).value_or("up");
  // A paused node is the first to give up its vote, so the others keep the quorum without it.
  if (state != "up") add(Stage::kOutOfService, entry.position).mutable_pause_node()->set_node(id);
  if (state == "down") file_.down_nodes.push_back(id);
  read_properties(fields, {ObjectKind::kNode}, node_name(id));
}

void FileReader::read_network(const Entry& entry) {
  const Result<NetworkId> network = file_.names.network_called(entry.key);
  if (!network) return refuse(entry, network.error());
  read_properties(Entries(entry.value, "A network", problems_), {ObjectKind::kNetwork},
                  network_name(network.value()));
}

void FileReader::read_switch(const Entry& entry) {
  const std::size_t slash = std::min(entry.key.find('/'), entry.key.size());
  const Result<NodeId> node = file_.names.node_called(entry.key.substr(0, slash));
  if (!node) return refuse(entry, node.error());
  read_properties(Entries(entry.value, "A switch", problems_), {ObjectKind::kSwitch},
                  node_name(node.value()) + entry.key.substr(slash));
}

void FileReader::read_configuration(const Entry& entry) {
  add(Stage::kConfiguration, entry.position).mutable_create_object()->set_object(entry.key);
  const std::optional<ObjectName> object = parse_object(entry.key);
  if (!object || !is_configuration(object->kind)) return;  // The cluster refuses the request.
  read_properties(Entries(entry.value, "A configuration object", problems_), {object->kind},
                  object->name);
}

void FileReader::read_disk(const Entry& entry) {
  Entries fields(entry.value, "A disk", problems_);
  const std::optional<std::string> parent = parsed(fields.take("parent"), as_written);
  const Entry* size = parent ? fields.take("size") : needed(fields, "size", entry);
  auto& create = *add(parent ? Stage::kDifferencingDisks : Stage::kDisks, entry.position)
                      .mutable_create_disk();
  create.set_path(entry.key);
  create.set_parent(parent.value_or(""));
  const std::uint64_t bytes = parsed(size, parse_size).value_or(0);
  create.set_size_bytes(parent ? 0 : bytes);
  create.set_fixed(choice(fields.take("type"), {"dynamic", "fixed"}) == "fixed");
  create.set_settings(parsed(fields.take("settings"), as_written).value_or(""));
  if (parent && size != nullptr) {
    auto& resize = *add(Stage::kDifferencingDisks, size->position).mutable_resize_disk();
    resize.set_path(entry.key);
    resize.set_size_bytes(bytes);
  }
  read_properties(fields, {}, "");
}

void FileReader::read_volume(const Entry& entry) {
  Entries fields(entry.value, "A volume", problems_);
  if (!is_first_volume(entry.key)) {
    add(Stage::kVolumes, entry.position).mutable_add_volume()->set_name(entry.key);
  }
  if (choice(fields.take("state"), {"online", "offline"}) == "offline") {
    add(Stage::kOutOfService, entry.position).mutable_offline_volume()->set_volume(entry.key);
  }
  read_properties(fields, {ObjectKind::kVolume}, entry.key);
}

void FileReader::read_group(const Entry& entry, bool has_vm) {
  count_object(entry);
  Entries fields(entry.value, has_vm ? "A VM" : "A group", problems_);
  const NodeId owner = parsed(needed(fields, "owner", entry), [this](const std::string& name) {
                         return file_.names.node_called(name);
                       }).value_or(kNoNode);
  if (has_vm) {
    read_vm(entry, fields, owner);
  } else {
    auto& create = *add(Stage::kGroups, entry.position).mutable_create_group();
    create.set_name(entry.key);
    create.set_owner(owner);
  }
  each_in(fields.take("resources"), [&](const Entry& one) { read_resource(one, entry.key); });
  std::vector kinds = {ObjectKind::kGroup};
  if (has_vm) kinds.push_back(ObjectKind::kVm);
  read_properties(fields, kinds, entry.key);
}

// Every cluster has these groups, at first on its first node.
void FileReader::read_core_group(const Entry& entry) {
  const auto* const core = std::ranges::find(kCoreGroups, folded(entry.key), folded);
  if (core == std::end(kCoreGroups)) {
    return refuse(entry,
                  {Code::kInvalidData, "This is not a core group.", "Write it below 'groups'."});
  }
  const std::string group(*core);
  Entries fields(entry.value, "A group", problems_);
  const auto owner = parsed(fields.take("owner"), [this](const std::string& name) {
    return file_.names.node_called(name);
  });
  if (owner && *owner != file_.names.nodes.begin()->first) {
    auto& move = *add(Stage::kCoreOwners, entry.position).mutable_move_group();
    move.set_group(group);
    move.set_target(*owner);
  }
  each_in(fields.take("resources"), [&](const Entry& one) { read_resource(one, group); });
  read_properties(fields, {ObjectKind::kGroup}, group);
}

// Its keys are the options of `vm create`.
void FileReader::read_vm(const Entry& entry, Entries& fields, NodeId owner) {
  const request::Form& form = *request::find_form("vm create");
  request::Typed typed{form.verb(), {entry.key}, {}};
  for (const request::Argument& option : form.options) {
    if (!is_of_config(option) || option.is_flag()) continue;
    const std::string key = option.name().substr(2);
    const Entry* given = key == "memory" ? needed(fields, key, entry) : fields.take(key);
    const auto text = parsed(given, [&](const std::string& word) -> Result<std::string> {
      std::string said = option.choices().empty() ? word : folded(word);
      if (key == "memory") {
        const Result<std::uint64_t> bytes = parse_vm_memory(word);
        if (!bytes) return bytes.error();
        said = exact_size(bytes.value());
      }
      if (const auto error = request::value_refused(option, said)) return *error;
      return said;
    });
    if (text) typed.options[option.name()] = *text;
  }
  const std::string volume = parsed(fields.take("volume"), as_written).value_or("");
  const bool is_modelled = parsed(fields.take("modelled"), truth_called).value_or(true);
  const bool is_clustered = parsed(fields.take("clustered"), truth_called).value_or(true);
  const std::string_view state = parsed(fields.take("state"), vm_state_called).value_or("running");
  read_adapters(fields.take("switches"), entry.key);
  Result<pb::Request> made = request::request_of(form, typed, {});
  if (!made) return problems_.add(entry.position, made.error().message, made.error().next);
  pb::Request& create = add(state == "saved" ? Stage::kSavedVms : Stage::kGroups, entry.position);
  create = made.take();
  create.mutable_create_vm()->mutable_config()->set_modelled(is_modelled);
  create.mutable_create_vm()->set_owner(owner);
  create.mutable_create_vm()->set_volume(volume);
  create.mutable_create_vm()->set_unclustered(!is_clustered);
  create.mutable_create_vm()->set_start(state != "off");
  read_vm_state(entry, fields, state, create.create_vm().config().memory_bytes());
}

void FileReader::read_vm_state(const Entry& entry, Entries& fields, std::string_view state,
                               std::uint64_t startup_bytes) {
  const Entry* growth = fields.take("grown-to");
  const VmMemory memory{parsed(growth, parse_vm_memory).value_or(0),
                        state == "off" || state == "saved"};
  vm_memory_[entry.key] = memory;
  if (memory.is_stopped && memory.assigned_bytes != 0) {
    return refuse(*growth, {Code::kInvalidData,
                            "The VM is " + std::string(state) + ", so it cannot have " +
                                show_size(memory.assigned_bytes) + " assigned.",
                            "Correct its state or its memory."});
  }
  const bool grown = memory.assigned_bytes > startup_bytes;
  if (grown) {
    auto& grow = *add(Stage::kGrowth, growth->position).mutable_grow_guest();
    grow.set_vm(entry.key);
    grow.set_memory_bytes(memory.assigned_bytes);
  }
  if (state == "running" || state == "off") return;
  const bool is_saved = state == "saved";
  auto& then = *add(is_saved ? Stage::kSavedVms
                    : grown  ? Stage::kPaused
                             : Stage::kStates,
                    entry.position)
                    .mutable_vm_method();
  then.set_vm(entry.key);
  then.set_method(static_cast<std::uint32_t>(is_saved ? VmMethod::kSave : VmMethod::kPause));
}

// The first switch is that of the adapter which every VM has.
void FileReader::read_adapters(const Entry* switches, const std::string& vm) {
  if (switches == nullptr) return;
  const Result<std::vector<std::string>> names = names_in(*switches);
  if (!names) return refuse(*switches, names.error());
  entries_ += names.value().size();
  for (const std::string& name : names.value()) {
    pb::Request& request = add(Stage::kSwitches, switches->position);
    const bool is_first = &name == &names.value().front();
    if (is_first) request.mutable_set_adapter()->set_vm(vm);
    if (!is_first) request.mutable_add_adapter()->set_vm(vm);
    pb::AdapterOptions& options = is_first ? *request.mutable_set_adapter()->mutable_options()
                                           : *request.mutable_add_adapter()->mutable_options();
    options.set_switch_name(spelling_of(name));
  }
}

// The core resources exist already. So do those of a VM and of the witness, which have only
// properties.
void FileReader::read_resource(const Entry& entry, const std::string& group) {
  Entries fields(entry.value, "A resource", problems_);
  const auto is_this = [&entry](std::string_view one) { return folded(one) == folded(entry.key); };
  const bool is_in_core = group == kClusterGroup;
  if (is_in_core ? is_this(witness_resource_)
                 : std::ranges::any_of(resources_of_vm(group), is_this))
    return read_properties(fields, {ObjectKind::kResource}, entry.key);
  const bool is_core = is_in_core && std::ranges::any_of(kCoreResources, is_this);
  if (!is_core) {
    count_object(entry);
    auto& resource = *add(Stage::kResources, entry.position).mutable_add_resource();
    resource.set_name(entry.key);
    resource.set_group(group);
    resource.set_type(parsed(fields.take("type"), as_written).value_or(""));
  }
  const bool is_online = choice(fields.take("state"), {"online", "offline"}) == "online";
  // The dependencies of a resource change while it is offline.
  const bool is_stopped = read_dependencies(entry, fields) || !is_online;
  if (is_core && is_stopped)
    add(Stage::kResources, entry.position).mutable_offline_resource()->set_resource(entry.key);
  if (is_online)
    add(Stage::kStates, entry.position).mutable_online_resource()->set_resource(entry.key);
  read_properties(fields, {ObjectKind::kResource}, entry.key);
}

// Returns true if the entry says anything about dependencies.
bool FileReader::read_dependencies(const Entry& entry, Entries& fields) {
  const Entry* all = fields.take("dependencies");
  if (const auto expression = parsed(all, as_written)) {
    auto& depend = *add(Stage::kDependencies, all->position).mutable_depend_resource();
    depend.set_resource(entry.key);
    depend.set_expression(*expression);
  }
  const Entry* depends = fields.take("depends-on");
  if (depends == nullptr) return all != nullptr;
  const Result<std::vector<std::string>> others = names_in(*depends);
  if (!others) {
    refuse(*depends, others.error());
    return true;
  }
  entries_ += others.value().size();
  for (const std::string& other : others.value()) {
    auto& depend = *add(Stage::kDependencies, depends->position).mutable_depend_resource();
    depend.set_resource(entry.key);
    depend.set_on(other);
  }
  return true;
}

// Every key that was not taken is a property of one of these kinds.
void FileReader::read_properties(const Entries& fields, const std::vector<ObjectKind>& kinds,
                                 const std::string& object) {
  for (const Entry* entry : fields.rest()) {
    const Result<const PropertySpec*> found = property_called(entry->key, kinds, fields.known());
    if (!found) {
      problems_.add(
          entry->position, found.error().message,
          entry->value.IsNull() ? std::string(scenario::kCommaAdvice) : found.error().next);
      continue;
    }
    const PropertySpec& spec = *found.value();
    const Result<Value> value = value_in(*entry, spec);
    if (!value) {
      refuse(*entry, value.error());
    } else if (is_layout(spec)) {
      refuse(*entry, {Code::kInvalidData, "This property is derived from 'sites' and 'networks'.",
                      "Leave it out."});
    } else if (spec.kind == ObjectKind::kCluster && !needs_request(spec)) {
      file_.settings.emplace_back(spec.name, value.value());
    } else {
      if (spec.name == "Undoable" && value.value().number() != 0) undoable_vms_.insert(object);
      add(stage_of(spec), entry->position) = property_request(spec, object, value.value());
    }
  }
}

Result<Value> FileReader::value_in(const Entry& entry, const PropertySpec& spec) {
  Result<std::vector<std::string>> read = texts_in(entry);
  if (!read) return read.error();
  std::vector<std::string> texts = read.take();
  // An alias can also repeat a very long text.
  if (entry.value.IsScalar() && is_long_json(texts[0])) entries_ += texts[0].size() / 4;
  if (entry.value.IsScalar()) texts[0] = with_list_separators(spec, texts[0]);
  Result<Value> value = value_of(spec, texts, file_.names);
  if (value && spec.name == "VirtualSwitch") return Value::sz(spelling_of(value.value().text()));
  const bool has_free_names =
      spec.name == kAntiAffinity || spec.name == kSameNode || spec.name == "VirtualSwitches";
  if (!value || !has_free_names) return value;
  texts = value.value().texts();
  for (std::string& text : texts) text = spelling_of(text);
  return Value::multi_sz(std::move(texts));
}

void FileReader::count_object(const Entry& entry) {
  if (++objects_ != kMostObjects + 1) return;
  const std::string most = std::to_string(kMostObjects);
  problems_.add(entry.position, "A file has " + most + " VMs, groups and resources at most.", "");
}

void FileReader::each_in(const Entry* all, const std::function<void(const Entry&)>& read_one) {
  if (all == nullptr) return;
  const Entries entries(all->value, all->key, problems_);
  for (const Entry* entry : entries.rest()) {
    if (objects_ > kMostObjects) return;
    if (++entries_ > most_entries_) {
      return problems_.add(entry->position, "The aliases of this file expand to too many entries.",
                           "Write the entries out.");
    }
    read_one(*entry);
  }
}

std::string_view FileReader::choice(const Entry* entry,
                                    const std::vector<std::string_view>& words) {
  const auto chosen = parsed(entry, [&](const std::string& text) -> Result<std::string_view> {
    const auto found = std::find(words.begin(), words.end(), folded(text));
    if (found != words.end()) return *found;
    return Error{Code::kInvalidData, "\"" + shortened(text) + "\" is not known.",
                 did_you_mean(text, words, "Known: " + list_of(words) + ".")};
  });
  return chosen.value_or(words.front());
}

const Entry* FileReader::needed(Entries& fields, const std::string& key, const Entry& of) {
  const Entry* entry = fields.take(key);
  if (entry == nullptr) refuse(of, {Code::kInvalidData, "Its " + key + " is missing.", ""});
  return entry;
}

}  // namespace

std::vector<scenario::Problem> read_steps(std::string_view text, std::uint64_t node_memory_bytes,
                                          ClusterFile& file) {
  return FileReader(node_memory_bytes, file).read(text);
}

}  // namespace failsim::whatif
