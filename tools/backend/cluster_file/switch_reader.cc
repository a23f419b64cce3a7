#include "tools/backend/cluster_file/switch_reader.h"

#include <algorithm>
#include <map>
#include <set>

#include "cluster/request/words.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

class SwitchReader {
 public:
  SwitchReader(StepBuilder& builder, ClusterFile& file, scenario::Problems& problems)
      : builder_(builder), file_(file), problems_(problems) {}

  void read_common(const Entry& entry);
  void read_of_node(const Entry& entry);
  void equip_nodes();

 private:
  void read_settings(const Entry& entry, const std::string& object);
  void add_common(const std::string& name, scenario::Position position);
  void assume_those_of_vms();

  StepBuilder& builder_;
  ClusterFile& file_;
  scenario::Problems& problems_;
  const PropertySpec& list_ = *find(ObjectKind::kNode, "VirtualSwitches");
  std::set<std::string> common_;  // Every node has these switches.
  scenario::Position position_;   // The first of them is named here.
};

void SwitchReader::add_common(const std::string& name, scenario::Position position) {
  if (common_.empty()) position_ = position;
  if (!name.empty()) common_.insert(name);
}

void SwitchReader::read_common(const Entry& entry) {
  const std::string& name = builder_.spelling_of(entry.key);
  add_common(name, entry.position);
  for (const auto& [id, node] : file_.names.nodes) {
    builder_.count_entries(1);
    read_settings(entry, node_name(id) + "/" + name);
    if (!problems_.empty()) return;  // Each node would repeat them.
  }
}

void SwitchReader::read_of_node(const Entry& entry) {
  const std::size_t slash = std::min(entry.key.find('/'), entry.key.size());
  const Result<NodeId> node = file_.names.node_called(entry.key.substr(0, slash));
  if (!node) return builder_.refuse(entry, node.error());
  read_settings(entry, node_name(node.value()) + entry.key.substr(slash));
}

void SwitchReader::read_settings(const Entry& entry, const std::string& object) {
  Entries fields(entry.value, "A switch", problems_);
  const Entry* networks = fields.take("network");
  builder_.read_properties(fields, {ObjectKind::kSwitch}, object);
  if (networks == nullptr) return;
  const Result<std::vector<std::string>> names = names_in(*networks);
  if (!names) return builder_.refuse(*networks, names.error());
  std::set<std::string> uplinks;
  for (const std::string& name : names.value()) {
    const Result<NetworkId> network = file_.names.network_called(name);
    if (!network) return builder_.refuse(*networks, network.error());
    uplinks.insert(network_name(network.value()));
  }
  builder_.add(Stage::kSwitches, networks->position) =
      property_request(*find(ObjectKind::kSwitch, "NetAdapters"), object,
                       Value::multi_sz({uplinks.begin(), uplinks.end()}));
}

void SwitchReader::assume_those_of_vms() {
  for (const SetupStep& step : builder_.steps_of(Stage::kProperties)) {
    if (step.request.set_property().name() != "VirtualSwitch") continue;
    add_common(value_set_by(step.request).text(), step.position);
  }
  for (const SetupStep& step : builder_.steps_of(Stage::kSwitches)) {
    add_common(step.request.set_adapter().options().switch_name(), step.position);
    add_common(step.request.add_adapter().options().switch_name(), step.position);
  }
  // If no node can have that many switches, each VM is reported for lacking its own.
  if (validate(list_, Value::multi_sz({common_.begin(), common_.end()}))) common_.clear();
  if (common_.empty()) return;
  file_.warnings.push_back(
      {position_,
       "No node lists its virtual switches, so every node is assumed to have " +
           list_of({common_.begin(), common_.end()}) + ".",
       "List them in 'switches', or in the VirtualSwitches of each node."});
}

void SwitchReader::equip_nodes() {
  std::map<std::string, pb::Request*> own_lists;
  for (SetupStep& step : builder_.steps_of(Stage::kProperties)) {
    const pb::Request::SetProperty& set = step.request.set_property();
    if (set.name() == list_.name) own_lists[set.object()] = &step.request;
  }
  if (own_lists.empty() && common_.empty()) assume_those_of_vms();
  if (common_.empty()) return;
  for (const auto& [id, node] : file_.names.nodes) {
    pb::Request* own = own_lists[node_name(id)];
    std::set<std::string> names = common_;
    if (own != nullptr) {
      const Value listed = value_set_by(*own);
      names.insert(listed.texts().begin(), listed.texts().end());
    }
    const Value all = Value::multi_sz({names.begin(), names.end()});
    if (const auto error = validate(list_, all))
      return problems_.add(position_, error->message, "");
    if (own == nullptr) own = &builder_.add(Stage::kConfiguration, position_);
    *own = property_request(list_, node_name(id), all);
  }
}

}  // namespace

void read_switches(Entries& root, StepBuilder& builder, ClusterFile& file,
                   scenario::Problems& problems) {
  SwitchReader reader(builder, file, problems);
  builder.each_in(root.take("switches"), [&](const Entry& one) { reader.read_common(one); });
  builder.each_in(root.take("switch-settings"),
                  [&](const Entry& one) { reader.read_of_node(one); });
  reader.equip_nodes();
}

}  // namespace failsim::whatif
