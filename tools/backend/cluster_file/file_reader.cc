#include "tools/backend/cluster_file/file_reader.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/profile.h"
#include "cluster/property/value_words.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_defaults.h"
#include "cluster/state/volumes.h"
#include "storage/conversion/settings.h"
#include "tools/backend/cluster_file/group_reader.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/record_section.h"
#include "tools/backend/cluster_file/step_builder.h"
#include "tools/backend/cluster_file/switch_reader.h"
#include "tools/backend/cluster_file/vm_memory.h"
#include "tools/base/yaml_documents.h"

namespace failsim::whatif {
namespace {

// Export-FailsimCluster.ps1 writes this warning.
constexpr std::string_view kMissingVmWarning = "The VM of a role was not found";

class FileReader {
 public:
  FileReader(std::string_view text, std::uint64_t node_memory_bytes, const ProfileChoice& profile,
             ClusterFile& file)
      : text_(text),
        profile_(profile),
        node_memory_bytes_(node_memory_bytes),
        file_(file),
        builder_(file, problems_, text.size()),
        hardware_(builder_, problems_),
        groups_(builder_, hardware_, file.names, problems_) {}
  std::vector<scenario::Problem> read();

 private:
  void read_cluster(const YAML::Node& node);
  void read_settings(const Entry* entry);
  void read_profile(const Entry* entry);
  void assume_reserve(const ClusterState& configured, scenario::Position position);
  void read_warnings(const Entry* entry);
  void read_layout(const Entry* entry, const char* count, std::size_t most,
                   std::vector<std::string>& names);
  void read_nodes(const Entry& all);
  void read_node(const Entry& entry, Entries& fields, NodeId id);
  void read_network(const Entry& entry);
  void read_configuration(const Entry& entry);
  void read_volume(const Entry& entry);
  void read_disk(const Entry& entry);
  bool is_first_volume(const std::string& name) const {
    return folded(name) == folded(first_volume_);
  }

  const std::string_view text_;
  ProfileChoice profile_;
  const std::uint64_t node_memory_bytes_;
  ClusterFile& file_;
  scenario::Problems problems_;
  StepBuilder builder_;
  HardwareReader hardware_;
  GroupReader groups_;
  std::string first_volume_{kFirstVolume};
};

std::vector<scenario::Problem> FileReader::read() {
  std::vector<scenario::Problem> problems = scenario::read_document(
      text_, "cluster", problems_, [this](const YAML::Node& root) { read_cluster(root); });
  builder_.finish();
  if (problems.empty()) fit_vm_memory(groups_.vm_memory(), file_);
  return problems;
}

void FileReader::read_cluster(const YAML::Node& node) {
  Entries root(node, "A cluster file", problems_);
  const Entry* version = root.take("failsim-cluster");
  if (version == nullptr) {
    if (!problems_.empty()) return;
    return problems_.add({1, 1}, "This is not a cluster file: it lacks failsim-cluster: 1.",
                         "'failsim export' and Export-FailsimCluster.ps1 write one. The CSV "
                         "output of Get-VM is accepted, too.");
  }
  builder_.choice(version, {"1"});
  file_.name =
      builder_
          .parsed(root.take("name"),
                  [](const std::string& name) -> Result<std::string> {
                    if (const auto error = group_name_refused(name)) {
                      return Error{error->code, "This is not a valid cluster name.", error->next};
                    }
                    return name;
                  })
          .value_or(file_.name);
  read_warnings(root.take("warnings"));
  file_.names = {{}, {site_name(1)}, {network_name(1)}};
  read_layout(root.take("sites"), "SiteCount", kLastSite, file_.names.sites);
  const Entry* networks = root.take("networks");
  read_layout(networks, "NetworkCount", kLastNetwork, file_.names.networks);
  if (const Entry* nodes = root.take("nodes")) read_nodes(*nodes);
  if (file_.names.nodes.empty()) {
    return problems_.add(version->position, "The cluster has no nodes.",
                         "Write them like nodes: {HV01: {memory: 512GiB}}.");
  }
  if (file_.down_nodes.size() == file_.names.nodes.size()) {
    problems_.add(version->position, "Every node is Down.", "At least one node has to be Up.");
  }
  const Entry* witness = root.take("witness");
  if (const auto request = builder_.parsed(witness, witness_request)) {
    builder_.add(Stage::kMembers, witness->position) = *request;
    groups_.set_witness(request->set_quorum().witness());
  }
  read_settings(root.take("settings"));
  if (builder_.parsed(root.take("realistic"), truth_called).value_or(false))
    profile_.is_realistic = true;
  read_profile(root.take("profile"));
  ClusterState configured;
  for (const auto& [name, value] : file_.settings)
    configured.put_property(ObjectKind::kCluster, "", name, value);
  assume_reserve(configured, version->position);
  groups_.set_services(service_resources(configured));
  builder_.each_in(root.take("network-settings"), [this](const Entry& one) { read_network(one); });
  const Entry* first = root.take("first-volume");
  file_.described = {networks != nullptr, first != nullptr, witness != nullptr,
                     file_.described.vm_sizes};
  first_volume_ = builder_.parsed(first, as_written).value_or(first_volume_);
  if (first_volume_ != kFirstVolume) {
    if (const auto error = volume_name_refused(first_volume_)) builder_.refuse(*first, *error);
    file_.first_volume = first_volume_;
  }
  hardware_.declare_volume(first_volume_);
  builder_.each_in(root.take("volumes"), [this](const Entry& volume) {
    file_.described.volumes = true;
    read_volume(volume);
  });
  builder_.each_in(root.take("disks"), [this](const Entry& disk) { read_disk(disk); });
  builder_.each_in(root.take("vms"), [this](const Entry& vm) { groups_.read_group(vm, true); });
  builder_.each_in(root.take("groups"),
                   [this](const Entry& group) { groups_.read_group(group, false); });
  builder_.each_in(root.take("core-groups"),
                   [this](const Entry& group) { groups_.read_core_group(group); });
  read_switches(root, builder_, file_, problems_);
  builder_.each_in(root.take("configuration"),
                   [this](const Entry& one) { read_configuration(one); });
  read_record_section(root.take("records"), builder_, file_);
  builder_.read_properties(root, {}, "");
}

void FileReader::read_settings(const Entry* entry) {
  if (entry == nullptr) return;
  Entries settings(entry->value, "settings", problems_);
  for (const Entry* one : settings.rest()) {
    if (!conversion::is_dropped_property(one->key)) continue;
    settings.skip(*one);
    if (conversion::chooses_newest_profile(one->key, one->value.Scalar() != "0"))
      profile_.is_realistic = true;
  }
  builder_.read_properties(settings, {ObjectKind::kCluster}, "");
}

void FileReader::read_profile(const Entry* entry) {
  const auto name = builder_.parsed(entry, profile_called);
  const Profile* profile = name ? find_profile(*name) : nullptr;
  const auto is_profile = [](const auto& setting) { return setting.first == "Profile"; };
  if (const auto set = std::ranges::find_if(file_.settings, is_profile);
      set != file_.settings.end()) {
    const Profile* in_settings = find_profile(set->second.text());
    if (profile != nullptr && profile != in_settings) {
      builder_.refuse(
          *entry, {Code::kInvalidData, "The settings have another Profile.", "Keep one of them."});
    }
    profile = in_settings;
    file_.settings.erase(set);
  }
  if (profile_.given != nullptr) profile = profile_.given;
  if (profile == nullptr && profile_.is_realistic) profile = &newest_profile();
  if (profile != nullptr)
    file_.settings.emplace_back("Profile", Value::sz(std::string(profile->name)));
}

// Windows itself needs memory. The reserve is set after the VMs have started, because the file
// says that they fit.
void FileReader::assume_reserve(const ClusterState& configured, scenario::Position position) {
  constexpr std::uint64_t kMostMebibytes = 4096;
  const PropertySpec& spec = *find(ObjectKind::kCluster, "RootMemoryReserved");
  if (!configured.profile().is_windows() || configured.is_set(spec.kind, "", spec.name)) return;
  const std::uint64_t mebibytes =
      std::min(kMostMebibytes, std::ranges::min(file_.node_memory_bytes) / 8 / kMebibyte);
  if (std::cmp_less(mebibytes, spec.minimum)) return;
  file_.assumed_reserve_bytes = mebibytes * kMebibyte;
  builder_.add(Stage::kLimits, position) =
      property_request(spec, "", Value::dword(static_cast<std::uint32_t>(mebibytes)));
}

void FileReader::read_warnings(const Entry* entry) {
  if (entry == nullptr) return;
  const Result<std::vector<std::string>> texts = texts_in(*entry);
  if (!texts) return builder_.refuse(*entry, texts.error());
  for (const std::string& text : texts.value()) {
    if (!text.empty()) file_.warnings.push_back({{}, text, ""});
    if (text.starts_with(kMissingVmWarning)) file_.described.vm_sizes = false;
  }
}

void FileReader::read_layout(const Entry* entry, const char* count, std::size_t most,
                             std::vector<std::string>& names) {
  if (entry == nullptr) return;
  Result<std::vector<std::string>> texts = names_in(*entry);
  if (!texts) return builder_.refuse(*entry, texts.error());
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
    return builder_.refuse(
        *entry,
        {Code::kInvalidData, "A cluster has 1 to " + std::to_string(most) + ", each with a name.",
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
        builder_.refuse(*entry, {Code::kInvalidData, "This is not a valid node name.", ""});
      }
      Entries fields(entry->value, "A node", problems_);
      const bool says_site = layout.sites > 1 && !by_name;
      const auto site =
          builder_.parsed(says_site ? builder_.needed(fields, "site", *entry) : fields.take("site"),
                          [&](const auto& name) { return file_.names.site_called(name); });
      if (!by_name) id = site.value_or(1);
      while (numbered.contains(id)) id += layout.sites;
      if (id > kLastNode) id = 1;
      while (numbered.contains(id)) ++id;
      if (id > kLastNode) {
        const std::string most = std::to_string(kLastNode);
        return builder_.refuse(
            *entry, {Code::kInvalidData, "A cluster has " + most + " nodes at most.", ""});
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
    builder_.refuse(entry, {Code::kInvalidData, "Its memory is missing.",
                            "Write it like memory: 512GiB, or add the option --node-memory."});
  }
  file_.uses_node_memory = file_.uses_node_memory || memory == nullptr;
  file_.node_memory_bytes[id - 1] =
      builder_.parsed(memory, parse_node_memory).value_or(node_memory_bytes_);
  const std::string_view state =
      builder_.parsed(fields.take("state"), node_state_called).value_or("up");
  // A paused node is the first to give up its vote, so the others keep the quorum without it.
  if (state != "up")
    builder_.add(Stage::kOutOfService, entry.position).mutable_pause_node()->set_node(id);
  if (state == "down") file_.down_nodes.push_back(id);
  builder_.read_properties(fields, {ObjectKind::kNode}, node_name(id));
}

void FileReader::read_network(const Entry& entry) {
  const Result<NetworkId> network = file_.names.network_called(entry.key);
  if (!network) return builder_.refuse(entry, network.error());
  builder_.read_properties(Entries(entry.value, "A network", problems_), {ObjectKind::kNetwork},
                           network_name(network.value()));
}

void FileReader::read_configuration(const Entry& entry) {
  builder_.add(Stage::kConfiguration, entry.position)
      .mutable_create_object()
      ->set_object(entry.key);
  const std::optional<ObjectName> object = parse_object(entry.key);
  if (!object || !is_configuration(object->kind)) return;  // The cluster refuses the request.
  builder_.read_properties(Entries(entry.value, "A configuration object", problems_),
                           {object->kind}, object->name);
}

void FileReader::read_disk(const Entry& entry) {
  Entries fields(entry.value, "A disk", problems_);
  hardware_.declare_disk(entry.key);
  const std::optional<std::string> parent = builder_.parsed(fields.take("parent"), as_written);
  const Entry* size = parent ? fields.take("size") : builder_.needed(fields, "size", entry);
  auto& create = *builder_.add(parent ? Stage::kDifferencingDisks : Stage::kDisks, entry.position)
                      .mutable_create_disk();
  create.set_path(entry.key);
  create.set_parent(parent.value_or(""));
  const std::uint64_t bytes = builder_.parsed(size, parse_size).value_or(0);
  create.set_size_bytes(parent ? 0 : bytes);
  create.set_fixed(builder_.choice(fields.take("type"), {"dynamic", "fixed"}) == "fixed");
  create.set_settings(builder_.parsed(fields.take("settings"), as_written).value_or(""));
  if (parent && size != nullptr) {
    auto& resize = *builder_.add(Stage::kDifferencingDisks, size->position).mutable_resize_disk();
    resize.set_path(entry.key);
    resize.set_size_bytes(bytes);
  }
  builder_.read_properties(fields, {}, "");
}

void FileReader::read_volume(const Entry& entry) {
  Entries fields(entry.value, "A volume", problems_);
  hardware_.declare_volume(entry.key);
  if (!is_first_volume(entry.key)) {
    builder_.add(Stage::kVolumes, entry.position).mutable_add_volume()->set_name(entry.key);
  }
  if (builder_.choice(fields.take("state"), {"online", "offline"}) == "offline") {
    builder_.add(Stage::kOutOfService, entry.position)
        .mutable_offline_volume()
        ->set_volume(entry.key);
  }
  builder_.read_properties(fields, {ObjectKind::kVolume}, entry.key);
}

}  // namespace

std::vector<scenario::Problem> read_steps(std::string_view text, std::uint64_t node_memory_bytes,
                                          const ProfileChoice& profile, ClusterFile& file) {
  return FileReader(text, node_memory_bytes, profile, file).read();
}

}  // namespace failsim::whatif
