#include <algorithm>
#include <filesystem>
#include <limits>

#include "cluster/base/units.h"
#include "cluster/property/clusprop.h"
#include "cluster/property/profile.h"
#include "cluster/property/property_table.h"
#include "cluster/property/value_words.h"
#include "cluster/request/words.h"
#include "cluster/state/node_names.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/base/file_text.h"
#include "tools/base/yaml_documents.h"
#include "tools/base/yaml_node.h"
#include "tools/scenario/cluster_import.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/setup.h"
#include "tools/scenario/step_reader.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

Error refused(std::string text, std::string next) {
  return {Code::kInvalidParameter, std::move(text), std::move(next)};
}

auto count(std::uint64_t least, std::uint64_t most) {
  return [least, most](const std::string& text) { return parse_count(text, least, most); };
}

Result<Duration> positive_duration(const std::string& text) {
  Result<Duration> parsed = parse_duration(text);
  if (!parsed || parsed.value() > 0) return parsed;
  return Error{Code::kInvalidParameter, "The duration must not be zero.", "Write it like 10ms."};
}

Result<std::uint64_t> rate(const std::string& text) {
  const auto parsed = parse_rate(text);
  if (!parsed) return parsed.error();
  if (parsed.value() == 0) return refused("nothing would ever arrive.", "Give a larger rate.");
  return parsed;
}

Result<bool> flag(const std::string& text) {
  if (const std::optional<bool> truth = parse_truth(text)) return *truth;
  return refused("\"" + shortened(text) + "\" is neither true nor false.", "Give one of them.");
}

// "1%" or "2.5%" as per mille.
Result<std::uint64_t> share(const std::string& text) {
  const std::string next = "Write it like 2% or 0.5%.";
  const std::size_t point = text.find_first_of(".,");
  if (!text.ends_with("%"))
    return refused("\"" + shortened(text) + "\" is not a percentage.", next);
  const std::string whole = text.substr(0, std::min(point, text.size() - 1));
  const std::string tenth =
      point == std::string::npos ? "0" : text.substr(point + 1, text.size() - point - 2);
  const auto percent = parse_count(whole, 0, 100);
  const auto tenths = parse_count(tenth, 0, 9);
  if (!percent || !tenths || tenth.size() != 1 || percent.value() * 10 + tenths.value() > 1000) {
    return refused("\"" + shortened(text) + "\" is not a percentage from 0% to 100%.", next);
  }
  return percent.value() * 10 + tenths.value();
}

struct Range {
  Duration min = 0;
  Duration max = 0;
};

// "200us..1ms" or "1ms".
Result<Range> range(const std::string& text) {
  const std::size_t dots = text.find("..");
  const auto min = parse_duration(text.substr(0, dots));
  if (!min) return min.error();
  if (dots == std::string::npos) return Range{min.value(), min.value()};
  const auto max = parse_duration(text.substr(dots + 2));
  if (!max) return max.error();
  if (max.value() < min.value()) {
    return refused("\"" + shortened(text) + "\" is a range that ends before it starts.",
                   "Write the shorter duration first.");
  }
  return Range{min.value(), max.value()};
}

Result<std::string> profile(const std::string& text) {
  if (const Profile* found = find_profile(text)) return std::string(found->name);
  return refused("There is no profile \"" + shortened(text) + "\".",
                 "Choose " + profile_names() + ".");
}

// The choices are those of `quorum set --witness`.
Result<std::string> witness(const std::string& text) {
  const request::Argument& option = request::find_form("quorum set")->options.front();
  if (const auto error = request::value_refused(option, text)) {
    return refused("\"" + shortened(text) + "\" is not a kind of witness.", error->next);
  }
  return text == "none" ? std::string() : text;
}

// The items of a list are joined as on the command line. Returns nothing for any other structure.
std::optional<std::string> property_text(const YAML::Node& node, const PropertySpec& spec) {
  if (node.IsScalar()) return with_list_separators(spec, node.Scalar());
  if (!node.IsSequence() || spec.format != Format::kMultiSz) return std::nullopt;
  std::string text;
  for (const YAML::Node& item : node) {
    if (!item.IsScalar()) return std::nullopt;
    text += item_text(item) + ";";
  }
  return text;
}

Result<std::string> scenario_name(const std::string& text) {
  if (!text.empty() && text.find_first_of("\r\n") == std::string::npos) return text;
  return refused("It has to be one line of text.", "Put a longer text into the key description.");
}

bool is_list_of_texts(const YAML::Node& node) {
  return node.IsSequence() && std::all_of(node.begin(), node.end(),
                                          [](const YAML::Node& item) { return item.IsScalar(); });
}

class Reader {
 public:
  Reader(std::string folder, const Import& imported) : folder_(std::move(folder)) {
    scenario_.imported = imported;
  }
  Reading read(std::string_view text);

 private:
  void read_scenario(const YAML::Node& root);
  void read_version(Mapping& root);
  std::optional<std::uint32_t> read_count_or_names(Mapping& root, const std::string& key,
                                                   std::uint32_t most, NameObjects name_objects);
  void read_topology(Mapping& root);
  void read_import_key(Mapping& root);
  void apply_import(Mapping& root);
  void read_steps_and_reactions(Mapping& root, const ClusterNames& names, Problems& problems);
  void read_settings(const YAML::Node& node);
  void read_network(const YAML::Node& node);
  void read_disk(const YAML::Node& node);
  void read_vms(const YAML::Node& node);
  void read_vm(const std::string& name, const YAML::Node& node, const Position& position);
  void read_vm_properties(const Mapping& mapping, std::vector<std::string_view>& keys, Vm& vm);
  void read_end(Mapping& root);
  void read_left_broken(const YAML::Node& node);

  const std::string folder_;
  Scenario scenario_;
  Problems problems_;
  bool is_realistic_ = false;
};

// ---- The cluster --------------------------------------------------------------------------------

void Reader::read_version(Mapping& root) {
  const std::optional<std::string> version = root.text("failsim");
  if (!version) {
    if (!root.has("failsim")) {
      problems_.add(root.position(), "The version of the language is missing.",
                    "Begin with failsim: 2");
    }
    return;
  }
  scenario_.names_version_1 = *version == "1";
  if (*version == "1" || *version == "2") return;
  problems_.add(root.take("failsim"),
                refused("The scenario is for version " + shortened(*version) +
                            " of the language, and this failsim reads version 2.",
                        "Run it with a failsim that reads it, or bring it up to date."));
}

void Reader::read_settings(const YAML::Node& node) {
  if (!node.IsDefined()) return;
  Mapping settings(node, "The settings", problems_);
  if (!settings.is_valid()) return;
  for (const auto& entry : settings.node()) {
    const std::string& name = entry.first.Scalar();
    const std::optional<std::string> typed = settings.text(name);
    const auto spec = lookup(ObjectKind::kCluster, name);
    if (!spec) {
      problems_.add(entry.first, refused("The cluster has no property \"" + shortened(name) + "\".",
                                         spec.error().next));
      continue;
    }
    if (!typed) continue;
    const auto value = parse(*spec.value(), *typed);
    const auto unwritable = value ? check_client_write(*spec.value(), value.value())
                                  : std::optional<Error>(value.error());
    if (unwritable) {
      problems_.add(entry.second, *unwritable);
    } else if (spec.value()->name == "Profile") {
      if (std::string chosen; settings.read(name, profile, chosen))
        scenario_.topology.settings["Profile"] = chosen;
    } else if (!is_number(value.value().format())) {
      problems_.add(entry.second, refused(name + " cannot be set when the cluster is created.",
                                          "Set it in a step: do: property set cluster ..."));
    } else {
      scenario_.topology.settings[std::string(spec.value()->name)] = to_text(value.value());
    }
  }
}

void Reader::read_network(const YAML::Node& node) {
  if (!node.IsDefined()) return;
  Mapping network(node, "The network", problems_);
  Topology& topology = scenario_.topology;
  if (Range delay; network.read("delay", range, delay)) {
    topology.link_delay_min = delay.min;
    topology.link_delay_max = delay.max;
  }
  network.read("loss", share, topology.link_loss_per_mille);
  network.read("duplicate", share, topology.link_duplicate_per_mille);
  network.read("rate", rate, topology.link_bytes_per_second);
  network.finish({"delay", "loss", "duplicate", "rate"});
}

void Reader::read_disk(const YAML::Node& node) {
  if (!node.IsDefined()) return;
  Mapping disk(node, "The disk", problems_);
  if (Range sync; disk.read("sync", range, sync)) {
    scenario_.topology.disk_sync_min = sync.min;
    scenario_.topology.disk_sync_max = sync.max;
  }
  disk.finish({"sync"});
}

// Reads a key that takes a count or a list of names, and returns the count.
std::optional<std::uint32_t> Reader::read_count_or_names(Mapping& root, const std::string& key,
                                                         std::uint32_t most,
                                                         NameObjects name_objects) {
  const YAML::Node node = root.take(key);
  if (!node.IsDefined() || !node.IsSequence()) {
    std::uint32_t number = 0;
    return root.read(key, count(1, most), number) ? std::optional(number) : std::nullopt;
  }
  std::vector<std::string> list;
  for (const YAML::Node& name : node) list.push_back(name.IsScalar() ? name.Scalar() : "");
  if (const auto error = name_objects(scenario_.topology.names, list)) {
    problems_.add(node, *error);
    return std::nullopt;
  }
  return static_cast<std::uint32_t>(list.size());
}

void Reader::read_topology(Mapping& root) {
  Topology& topology = scenario_.topology;
  const auto sites = read_count_or_names(root, "sites", kLastSite, name_sites);
  const auto networks = read_count_or_names(root, "networks", kLastNetwork, name_networks);
  topology.nodes =
      read_count_or_names(root, "nodes", kMostNodesOfRing, name_nodes).value_or(topology.nodes);
  topology.nodes_position = root.position_of_key("nodes");
  topology.leader = root.text("leader").value_or("");
  topology.leader_position = root.position_of_key("leader");
  root.read("node-memory", parse_size, topology.node_memory_bytes);
  root.read("prepare-rate", rate, topology.prepare_bytes_per_second);
  root.read("guest-quantum", positive_duration, topology.guest_quantum);
  root.read("compact-every", count(1, 1'000'000), topology.compact_every);
  if (root.has("pace")) {
    problems_.add(root.position_of_key("pace"),
                  "The key pace no longer exists: every scenario runs the protocol of real nodes.",
                  "Remove it.");
    YAML::Node(root.node()).remove("pace");  // Otherwise, it would also be reported as unknown.
  }
  if (std::string name; root.read("profile", profile, name)) topology.settings["Profile"] = name;
  root.read("realistic", flag, is_realistic_);
  root.read("witness", witness, topology.witness);
  read_settings(root.take("settings"));
  // An imported file may name a profile, so apply_import() decides for it.
  if (is_realistic_ && !root.has("import") && !scenario_.imported.cluster)
    topology.settings.try_emplace("Profile", newest_profile().name);
  const auto set_count = [&](const char* key, const char* property, std::uint32_t objects) {
    const std::string value = std::to_string(objects);
    if (topology.settings.try_emplace(property, value).first->second == value) return;
    problems_.add(root.position_of_key(key),
                  std::string(key) + " contradicts " + property + " in the settings.",
                  "Remove one of them.");
  };
  if (sites) set_count("sites", "SiteCount", *sites);
  if (networks) set_count("networks", "NetworkCount", *networks);
  read_network(root.take("network"));
  read_disk(root.take("disk"));
  for (const char* key : {"network", "disk", "prepare-rate", "guest-quantum", "compact-every"}) {
    if (root.has(key)) scenario_.simulation_keys.emplace_back(key);
  }
}

void Reader::read_import_key(Mapping& root) {
  const YAML::Node node = root.take("import");
  if (scenario_.imported.cluster) {
    return problems_.add(node, refused("The key import cannot be combined with --import.",
                                       "Leave one of them out."));
  }
  std::vector<std::string> paths;
  if (node.IsScalar()) paths = {node.Scalar()};
  if (is_list_of_texts(node)) paths = node.as<std::vector<std::string>>();
  if (paths.empty() || folder_.empty()) {
    return problems_.add(position_of(node),
                         "import has to name one or more files, relative to the scenario's file.",
                         "Write it like import: cluster.yaml, or import: [vms.csv, hosts.csv].");
  }
  for (std::string& path : paths) path = (std::filesystem::path(folder_) / path).string();
  const auto& settings = scenario_.topology.settings;
  const auto profile = settings.find("Profile");
  Result<Import> read = read_import(
      paths, root.has("node-memory") ? scenario_.topology.node_memory_bytes : 0,
      {profile == settings.end() ? nullptr : find_profile(profile->second), is_realistic_});
  if (!read) return problems_.add(node, read.error());
  scenario_.imported = read.take();
}

// Takes the nodes from the imported files, and refuses the keys that would then have no effect.
void Reader::apply_import(Mapping& root) {
  const whatif::ClusterFile& file = *scenario_.imported.cluster;
  Topology& topology = scenario_.topology;
  const auto refuse = [&](const std::string& key) {
    if (!root.has(key)) return;
    problems_.add(root.position_of_key(key),
                  key + " cannot be set here, because the import sets it.", "Leave it out.");
  };
  for (const char* key : {"nodes", "sites", "networks"}) refuse(key);
  if (!root.has("import") || !file.uses_node_memory) refuse("node-memory");
  if (file.state.cluster().witness() != kNoNode) refuse("witness");
  if (is_realistic_ && !file.state.is_set(ObjectKind::kCluster, "", "Profile"))
    topology.settings.try_emplace("Profile", newest_profile().name);
  const cli::CreationOptions options = creation_options(scenario_);
  topology.nodes = options.nodes;
  topology.names = options.names;
  // A failback of production-sized VMs is slow. The key `recovery` is read later.
  constexpr Duration kRecoveryOfImport = 7200 * kSecond;
  scenario_.recovery = kRecoveryOfImport;
  if (!root.has("node-memory")) topology.node_memory_bytes = options.node_memory_bytes;
}

// Reads the keys that are not among `keys` yet but name a property, and adds them to `keys`.
void Reader::read_vm_properties(const Mapping& mapping, std::vector<std::string_view>& keys,
                                Vm& vm) {
  for (const auto& entry : mapping.node()) {
    const std::string& key = entry.first.Scalar();
    const PropertySpec* spec = find_vm_property(key);
    if (spec == nullptr || std::ranges::count(keys, key) != 0) continue;
    keys.emplace_back(key);
    const std::string name(spec->name);
    const std::optional<std::string> text = property_text(entry.second, *spec);
    const Result<Value> value = text ? parse(*spec, *text)
                                     : refused(name + " needs a value.",
                                               "Write it like Priority: 3000 or "
                                               "PreferredOwners: [node-1, node-2].");
    std::optional<Error> error = value ? check_client_write(*spec, value.value()) : value.error();
    if (std::ranges::count(vm.properties, name, &VmProperty::name) != 0) {
      error = refused(name + " is given twice.", "Keep one of them.");
    }
    if (error) {
      problems_.add(entry.first, *error);
    } else {
      vm.properties.push_back({name, to_text(value.value())});
    }
  }
}

// The keys are the options of `vm create`, so its parser judges them.
void Reader::read_vm(const std::string& name, const YAML::Node& node, const Position& position) {
  Vm vm;
  vm.name = name;
  vm.position = position;
  Action create;
  create.verb = "vm create";
  create.words = {name};
  if (!node.IsNull()) {
    Mapping mapping(node, "A VM", problems_);
    if (!mapping.is_valid()) return;
    vm.owner = mapping.text("owner").value_or("");
    mapping.read("start", flag, vm.start);
    std::vector<std::string_view> keys = {"owner", "start"};
    for (const request::Argument& option : request::find_form(create.verb)->options) {
      const std::string_view key = std::string_view(option.name()).substr(2);
      if (key == "owner" || key == "start") continue;
      keys.push_back(key);
      if (option.is_flag()) {
        bool is_set = false;
        mapping.read(std::string(key), flag, is_set);
        if (is_set) create.options[option.name()] = "";
      } else if (const auto text = mapping.text(std::string(key))) {
        create.options[option.name()] = *text;
      }
    }
    read_vm_properties(mapping, keys, vm);
    std::vector<std::string_view> properties;
    for (const PropertySpec& spec : all_properties()) {
      if (&spec == find_vm_property(spec.name)) properties.push_back(spec.name);
    }
    mapping.finish(keys, properties);
  }
  const auto parsed = parse_action(action_text(create));
  if (!parsed) return problems_.add(position, parsed.error().message, parsed.error().next);
  const auto request = request_of(parsed.value(), kMostNodes, nullptr);
  if (!request) return problems_.add(position, request.error().message, request.error().next);
  vm.options = request.value().create_vm();
  vm.config = vm.options.config();
  vm.options.clear_name();
  vm.options.clear_config();
  scenario_.vms.push_back(std::move(vm));
}

void Reader::read_vms(const YAML::Node& node) {
  if (!node.IsDefined()) return;
  Mapping vms(node, "The section vms", problems_);
  if (!vms.is_valid()) return;
  for (const auto& entry : vms.node()) {
    read_vm(entry.first.Scalar(), entry.second, position_of(entry.first));
  }
}

// ---- The whole ----------------------------------------------------------------------------------

void Reader::read_left_broken(const YAML::Node& node) {
  if (!node.IsDefined()) return;
  if (!is_list_of_texts(node)) {
    problems_.add(position_of(node), "left-broken has to be a list of nodes.",
                  "Write it like: left-broken: [node-3]");
    return;
  }
  for (const YAML::Node& name : node) {
    scenario_.left_broken.push_back(name.Scalar());
  }
}

void Reader::read_end(Mapping& root) {
  root.read("seed", count(0, std::numeric_limits<std::uint64_t>::max()), scenario_.seed);
  root.read("writers", count(0, kMostWriters), scenario_.writers);
  root.read("recovery", parse_duration, scenario_.recovery);
  root.read("virtual-only", flag, scenario_.virtual_only);
  scenario_.plant = root.text("plant").value_or("");
  scenario_.plant_position = root.position_of_key("plant");
  scenario_.left_broken_position = root.position_of_key("left-broken");
  read_left_broken(root.take("left-broken"));
  if (scenario_.left_broken.empty() || scenario_.recovery != 0) return;
  scenario_.warnings.push_back({scenario_.left_broken_position,
                                "left-broken has no effect with recovery: 0s.", "Leave it out."});
}

void Reader::read_steps_and_reactions(Mapping& root, const ClusterNames& names,
                                      Problems& problems) {
  scenario_.steps = read_steps(root.take("steps"), names, problems);
  scenario_.reactions = read_reactions(root.take("reactions"), names, problems);
}

void Reader::read_scenario(const YAML::Node& node) {
  Mapping root(node, "A scenario", problems_);
  if (!root.is_valid()) return;
  read_version(root);
  root.read("name", scenario_name, scenario_.given_name);
  scenario_.description = root.text("description").value_or("");
  read_topology(root);
  if (root.has("import")) {
    read_import_key(root);
    if (!scenario_.imported.cluster)
      return;  // The steps cannot be read without the names of the nodes.
  }
  if (scenario_.imported.cluster) apply_import(root);
  read_vms(root.take("vms"));
  // A step may mention a node that a later step adds, so a first pass collects the names.
  Problems of_first_pass;
  read_steps_and_reactions(root, scenario_.topology.names, of_first_pass);
  const ClusterNames names = all_nodes(scenario_).names;
  read_steps_and_reactions(root, names, problems_);
  read_end(root);
  use_own_names_in_setup(scenario_, names);
  root.finish({"failsim",       "seed",        "nodes",        "leader",        "node-memory",
               "settings",      "network",     "disk",         "guest-quantum", "prepare-rate",
               "compact-every", "vms",         "writers",      "steps",         "reactions",
               "recovery",      "left-broken", "virtual-only", "plant",         "profile",
               "witness",       "sites",       "networks",     "name",          "description",
               "import",        "realistic"});
}

Reading Reader::read(std::string_view text) {
  if (text.size() > kLongestFile) {
    return {std::nullopt, {{{1, 1}, "The file is too long for a scenario.", "Shorten it."}}};
  }
  const DecodedText decoded = decode_text(text);
  if (decoded.problem) return {std::nullopt, {*decoded.problem}};
  std::vector<Problem> problems = read_document(
      decoded.text, "scenario", problems_, [this](const YAML::Node& root) { read_scenario(root); });
  const bool names_version_1 = scenario_.names_version_1;
  if (!problems.empty()) return {std::nullopt, std::move(problems), names_version_1};
  return {std::move(scenario_), {}, names_version_1};
}

}  // namespace

Reading read_yaml(std::string_view text, const std::string& folder, const Import& imported) {
  return Reader(folder, imported).read(text);
}

}  // namespace failsim::scenario
