#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "cluster/base/units.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/yaml_text.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

// ---- Values, exactly ----------------------------------------------------------------------------

std::string range_text(Duration min, Duration max) {
  return min == max ? exact_duration(min) : exact_duration(min) + ".." + exact_duration(max);
}

std::string share_text(std::uint32_t per_mille) {
  std::string text = std::to_string(per_mille / 10);
  if (per_mille % 10 != 0) text += "." + std::to_string(per_mille % 10);
  return text + "%";
}

// Plain where YAML allows it. `special` has the characters that need quotes in this place.
std::string scalar(const std::string& text, std::string_view special = "") {
  const auto is_letter = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  };
  const bool is_plain =
      is_letter(text[0]) && text.find(": ") == std::string::npos && !text.ends_with(':') &&
      text.find(" #") == std::string::npos &&
      std::all_of(text.begin(), text.end(), [](char c) { return c >= ' ' && c <= '~'; }) &&
      text.find_first_of(special) == std::string::npos;
  return whatif::plain_or_quoted(text, is_plain);
}

// For a value between braces or brackets.
std::string flow_scalar(const std::string& text) {
  return text == "true" || text == "false" ? text : scalar(text, ",[]{}:?");
}

// ---- Parts --------------------------------------------------------------------------------------

class Writer {
 public:
  explicit Writer(const Scenario& scenario) : scenario_(scenario) {}
  std::string write();

 private:
  using Entries = std::vector<std::pair<std::string, std::string>>;

  void line(const std::string& key, const std::string& value) {
    text_ += key + ": " + value + "\n";
  }
  void flow(const std::string& key, const Entries& entries);
  void list_item(const Entries& entries, const std::string& indent = "  ");
  void steps(std::span<const Step> list, const std::string& indent);
  void name_list(const std::string& key, std::uint32_t count,
                 std::string (ClusterNames::*name)(std::uint32_t) const);
  void topology();
  void vms();
  void end();
  static Entries vm_entries(const Vm& vm);
  void add_effect(const Effect& effect, Entries& entries) const;

  const Scenario& scenario_;
  std::string text_;
};

void Writer::flow(const std::string& key, const Entries& entries) {
  if (entries.empty()) return;
  std::string inside;
  for (const auto& [name, value] : entries) {
    if (!inside.empty()) inside += ", ";
    inside += name;
    inside += ": ";
    inside += flow_scalar(value);
  }
  line(key, "{" + inside + "}");
}

void Writer::list_item(const Entries& entries, const std::string& indent) {
  bool is_first = true;
  for (const auto& [key, value] : entries) {
    text_ += indent + (is_first ? "- " : "  ");
    is_first = false;
    line(key, scalar(value));
  }
}

void Writer::name_list(const std::string& key, std::uint32_t count,
                       std::string (ClusterNames::*name)(std::uint32_t) const) {
  std::string list;
  for (std::uint32_t id = 1; id <= count; ++id) {
    list += (id == 1 ? "" : ", ") + flow_scalar((scenario_.topology.names.*name)(id));
  }
  line(key, "[" + list + "]");
}

void Writer::topology() {
  const Topology& topology = scenario_.topology;
  const Topology usual;
  const auto& file = scenario_.imported.cluster;
  const ClusterNames& names = file ? usual.names : topology.names;
  if (file) {
    text_ += "import:\n";
    for (const std::string& path : scenario_.imported.paths) text_ += "  - " + scalar(path) + "\n";
  } else if (names.own_nodes().empty()) {
    line("nodes", std::to_string(topology.nodes));
  } else {
    name_list("nodes", topology.nodes, &ClusterNames::node);
  }
  if (!topology.leader.empty()) line("leader", scalar(topology.leader));
  std::map<std::string, std::string> settings = topology.settings;
  if (const auto profile = settings.extract("Profile")) line("profile", scalar(profile.mapped()));
  const auto take_count = [&settings](const char* property) {
    const auto count = settings.extract(property);
    return count ? static_cast<std::uint32_t>(std::stoul(count.mapped())) : 1;
  };
  if (!names.own_sites().empty()) name_list("sites", take_count("SiteCount"), &ClusterNames::site);
  if (!names.own_networks().empty()) {
    name_list("networks", take_count("NetworkCount"), &ClusterNames::network);
  }
  if (!topology.witness.empty()) line("witness", topology.witness);
  if (file ? file->uses_node_memory : topology.node_memory_bytes != usual.node_memory_bytes) {
    line("node-memory", exact_size(topology.node_memory_bytes));
  }
  flow("settings", {settings.begin(), settings.end()});
  Entries network;
  if (topology.link_delay_min != usual.link_delay_min ||
      topology.link_delay_max != usual.link_delay_max) {
    network.emplace_back("delay", range_text(topology.link_delay_min, topology.link_delay_max));
  }
  if (topology.link_loss_per_mille != 0) {
    network.emplace_back("loss", share_text(topology.link_loss_per_mille));
  }
  if (topology.link_duplicate_per_mille != 0) {
    network.emplace_back("duplicate", share_text(topology.link_duplicate_per_mille));
  }
  if (topology.link_bytes_per_second != usual.link_bytes_per_second) {
    network.emplace_back("rate", exact_rate(topology.link_bytes_per_second));
  }
  flow("network", network);
  if (topology.disk_sync_min != usual.disk_sync_min ||
      topology.disk_sync_max != usual.disk_sync_max) {
    flow("disk", {{"sync", range_text(topology.disk_sync_min, topology.disk_sync_max)}});
  }
  if (topology.guest_quantum != usual.guest_quantum) {
    line("guest-quantum", exact_duration(topology.guest_quantum));
  }
  if (topology.prepare_bytes_per_second != usual.prepare_bytes_per_second) {
    line("prepare-rate", exact_rate(topology.prepare_bytes_per_second));
  }
  if (topology.compact_every != usual.compact_every) {
    line("compact-every", std::to_string(topology.compact_every));
  }
}

Writer::Entries Writer::vm_entries(const Vm& vm) {
  pb::Request request;
  *request.mutable_create_vm() = vm.options;
  *request.mutable_create_vm()->mutable_config() = vm.config;
  const Action create = *action_of(request, nullptr);
  Entries entries;
  for (const request::Argument& option : request::find_form(create.verb)->options) {
    if (!create.has(option.name())) continue;
    entries.emplace_back(option.name().substr(2),
                         option.is_flag() ? "true" : create.option(option.name()));
  }
  if (!vm.owner.empty()) entries.emplace_back("owner", vm.owner);
  if (!vm.start) entries.emplace_back("start", "false");
  for (const VmProperty& property : vm.properties) {
    entries.emplace_back(property.name, property.value);
  }
  return entries;
}

void Writer::vms() {
  if (scenario_.vms.empty()) return;
  text_ += "vms:\n";
  for (const Vm& vm : scenario_.vms) {
    const std::string key = "  " + scalar(vm.name);
    const Entries entries = vm_entries(vm);
    entries.empty() ? line(key, "{}") : flow(key, entries);
  }
}

void Writer::add_effect(const Effect& effect, Entries& entries) const {
  if (const auto* done = std::get_if<Do>(&effect)) {
    entries.emplace_back("do", action_text(done->action));
    if (!done->label.empty()) entries.emplace_back("label", done->label);
    if (done->answer == Do::Answer::kAny) entries.emplace_back("answer", "any");
    if (done->answer == Do::Answer::kRefused) {
      entries.emplace_back("refused", done->code.empty() ? "any" : done->code);
    }
  } else if (const auto* inject = std::get_if<Inject>(&effect)) {
    entries.emplace_back("fault", fault_text(inject->order));
    if (!inject->label.empty()) entries.emplace_back("label", inject->label);
  } else if (const auto* heal = std::get_if<Heal>(&effect)) {
    entries.emplace_back("heal", heal->label.empty() ? "all" : heal->label);
  } else if (const auto* expect = std::get_if<Expect>(&effect)) {
    entries.emplace_back("expect", to_text(expect->condition));
    if (expect->within != 0) entries.emplace_back("within", exact_duration(expect->within));
  } else if (const auto* hold = std::get_if<Hold>(&effect)) {
    entries.emplace_back("hold", to_text(hold->condition));
    entries.emplace_back("for", exact_duration(hold->throughout));
  } else {
    entries.emplace_back("pause", exact_duration(std::get<Pause>(effect).duration));
  }
}

void Writer::end() {
  if (scenario_.writers != 0) line("writers", std::to_string(scenario_.writers));
  if (scenario_.imported.cluster || scenario_.recovery != Scenario().recovery) {
    line("recovery", exact_duration(scenario_.recovery));
  }
  if (!scenario_.left_broken.empty()) {
    std::string list;
    for (const std::string& node : scenario_.left_broken) {
      list += (list.empty() ? "" : ", ") + flow_scalar(node);
    }
    line("left-broken", "[" + list + "]");
  }
  if (scenario_.virtual_only) line("virtual-only", "true");
  if (!scenario_.plant.empty()) line("plant", scalar(scenario_.plant));
}

void Writer::steps(std::span<const Step> list, const std::string& indent) {
  while (!list.empty()) {
    const Step& step = list.front();
    list = list.subspan(1);
    Entries entries;
    if (step.at) entries.emplace_back("at", exact_duration(*step.at));
    if (step.when) entries.emplace_back("when", to_text(*step.when));
    if (step.when && step.when_within != Step().when_within) {
      entries.emplace_back("when-within", exact_duration(step.when_within));
    }
    add_effect(step.effect, entries);
    // Minimizing a scenario may have removed some of the steps that a hold spanned.
    const auto* hold = std::get_if<Hold>(&step.effect);
    const std::size_t spanned = hold == nullptr ? 0 : std::min(hold->steps, list.size());
    if (spanned != 0) entries.pop_back();  // the key `for`
    list_item(entries, indent);
    if (spanned == 0) continue;
    text_ += indent + "  during:\n";
    steps(list.first(spanned), indent + "    ");
    list = list.subspan(spanned);
  }
}

std::string Writer::write() {
  line("failsim", "2");
  if (!scenario_.given_name.empty()) line("name", scalar(scenario_.given_name));
  if (!scenario_.description.empty()) line("description", scalar(scenario_.description));
  if (scenario_.seed != Scenario().seed) line("seed", std::to_string(scenario_.seed));
  topology();
  vms();
  end();
  if (!scenario_.steps.empty()) text_ += "steps:\n";
  steps(scenario_.steps, "  ");
  if (!scenario_.reactions.empty()) text_ += "reactions:\n";
  for (const Reaction& reaction : scenario_.reactions) {
    Entries entries = {{"when", to_text(reaction.when)}};
    if (reaction.delay != 0) entries.emplace_back("after", exact_duration(reaction.delay));
    if (reaction.times != 1) entries.emplace_back("times", std::to_string(reaction.times));
    add_effect(reaction.effect, entries);
    list_item(entries);
  }
  return std::move(text_);
}

}  // namespace

std::string to_yaml(const Scenario& scenario) {
  return Writer(scenario).write();
}

}  // namespace failsim::scenario
