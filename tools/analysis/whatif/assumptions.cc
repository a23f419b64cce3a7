#include "tools/analysis/whatif/assumptions.h"

#include <algorithm>
#include <set>

#include "cluster/base/unicode.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/migration_costs.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/volumes.h"
#include "tools/analysis/whatif/html.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/check/wording.h"

namespace failsim::whatif {
namespace {

Assumption assumed_profile(const ClusterState& state) {
  const std::string profile(state.profile().name);
  const std::string defaults = state.profile().is_windows()
                                   ? "Windows Server " + profile
                                   : "the profile fast, which fails over much sooner than Windows";
  return {"profile", profile.c_str(),
          "Settings that are not given have the defaults of " + defaults + " (--profile)."};
}

Assumption assumed_witness(const ClusterState& state) {
  const NodeId witness = state.cluster().witness();
  if (witness == kNoNode) return {"witness", "none", "The cluster has no witness (--witness)."};
  const std::string kind = witness != kShareWitness             ? "disk"
                           : state.cluster().is_cloud_witness() ? "cloud"
                                                                : "share";
  return {"witness", kind.c_str(),
          "The cluster has a " + (kind == "share" ? "file share" : kind) +
              " witness, which does not depend on any node, site or VM (--witness)."};
}

Assumption assumed_link(const ClusterState& state, std::uint64_t link_bytes_per_second) {
  const std::uint64_t rate = smaller_bandwidth(link_bytes_per_second, migration_link_speed(state));
  return {"link_bytes_per_second", rate,
          "The live migrations into and out of each node share a link of " + show_rate(rate) +
              " (--bandwidth). Compression is not modelled."};
}

Assumption assumed_dirty_rate(const ClusterState& state) {
  const request::Form& form = *request::find_form("vm create");
  const pb::VmConfig usual =
      request::request_of(form, {form.verb(), {"vm"}, {}}, {}).take().create_vm().config();
  const auto assumed = std::ranges::count_if(state.vms(), [&usual](const auto& vm) {
    return vm.second->config().dirty_bytes_per_second() == usual.dirty_bytes_per_second();
  });
  if (assumed == 0) {
    return {"vms_with_default_dirty_rate", 0,
            "Each guest writes to its memory at its own dirty-rate."};
  }
  return {"vms_with_default_dirty_rate", assumed,
          "Without a dirty-rate and a working-set, a guest writes " +
              show_rate(usual.dirty_bytes_per_second()) + " within " +
              show_size(usual.working_set_bytes()) + " of its memory. That rate applies to " +
              history::counted(static_cast<std::size_t>(assumed), "VM") +
              ". A busier guest takes longer to migrate, or does not converge."};
}

Assumption assumed_boot_time(const ClusterState& state) {
  std::uint64_t longest = 0;
  for (const auto& [name, vm] : state.vms())
    longest = std::max(longest, state.property(ObjectKind::kVm, name, "BootTime").number());
  return {"longest_boot_ms", longest,
          longest == 0 ? "Guests boot in no time, because no VM has a BootTime."
                       : "Guests boot in up to " + show_duration_ms(longest) +
                             " (BootTime, or else DefaultBootTime)."};
}

Assumption assumed_storage_speed(const ClusterState& state) {
  std::uint64_t slowest = UINT64_MAX;
  std::size_t unlimited = 0;
  for (const std::string& volume : volume_names(state)) {
    const std::uint64_t speed = state.property(ObjectKind::kVolume, volume, "Speed").number();
    if (speed == 0) ++unlimited;
    slowest = std::min(slowest, speed);
  }
  return {"volumes_without_speed", unlimited,
          unlimited == 0
              ? "VMs are saved and restored at the Speed of their volume, which is at least " +
                    std::to_string(slowest) + " MB/s."
              : "VMs are saved and restored in no time on a volume that has no Speed."};
}

Assumption assumed_reserve(const ClusterState& state) {
  const std::uint32_t reserved = state.cluster_dword("RootMemoryReserved");
  const std::uint64_t bytes = reserved == UINT32_MAX ? 0 : reserved * kMebibyte;
  return {"reserved_bytes", bytes,
          "VMs may use all " + (bytes == 0 ? "" : "but " + show_size(bytes) + " ") +
              "of a node's memory (RootMemoryReserved). Processor load is not considered."};
}

std::vector<std::string> sentences_of(const Assumptions& assumptions) {
  const auto listed = [](const std::vector<std::string>& names) {
    return list_of({names.begin(), names.end()}) + ".";
  };
  std::vector<std::string> all;
  all.reserve(assumptions.made.size());
  for (const Assumption& one : assumptions.made) all.push_back(one.sentence);
  for (const auto& [path, titles] : assumptions.ignored_columns) {
    all.push_back("These columns of " + path + " are ignored: " + listed(titles));
  }
  if (!assumptions.ignored_settings.empty()) {
    all.push_back("These settings are ignored: " + listed(assumptions.ignored_settings));
  }
  return all;
}

std::string wrapped_item(std::string_view sentence) {
  constexpr std::size_t kWidth = 116;
  std::string text = "  ";
  while (sentence.size() > kWidth) {
    const std::size_t space = sentence.rfind(' ', kWidth);
    if (space == std::string_view::npos) break;
    text.append(sentence.substr(0, space)).append("\n    ");
    sentence.remove_prefix(space + 1);
  }
  return text.append(sentence).append("\n");
}

}  // namespace

std::vector<Assumption> assumptions_about(const ClusterState& state,
                                          std::uint64_t link_bytes_per_second) {
  std::vector<Assumption> all = {
      assumed_profile(state),
      assumed_witness(state),
      {"failover_delay_ms", state.lease_length() / kMillisecond,
       "A lost node has lost power, and its VMs fail over after " + about(state.lease_length()) +
           ". Windows may choose other nodes for them."},
      assumed_link(state, link_bytes_per_second),
      assumed_dirty_rate(state),
      assumed_boot_time(state),
      assumed_storage_speed(state),
      assumed_reserve(state)};
  const auto unlinked = std::ranges::count_if(
      state.groups(), [&state](const pb::Vm* group) { return !has_client_link(state, *group); });
  if (unlinked != 0 && state.layout().networks > 1) {
    all.push_back({"groups_without_link", unlinked,
                   "Clients reach a group without a switch or an address over any network with "
                   "Role 3, which is the default."});
  }
  const std::uint64_t repair_ms = std::uint64_t{state.cluster_dword("S2DRepairTime")} * 1000;
  if (has_pool(state)) {
    all.push_back(
        {"repair_ms", repair_ms,
         "Storage Spaces Direct repairs for " + show_duration_ms(repair_ms) +
             ", and as long again for every 5 min that a node was away (S2DRepairTime)."});
  } else {
    all.push_back(
        {"repair_ms", nullptr,
         "The volumes are on shared storage, not on Storage Spaces Direct (S2DEnabled)."});
  }
  return all;
}

std::vector<std::string> ignored_settings_of(const std::vector<const ClusterState*>& states) {
  std::set<std::string> names;
  for (const PropertySpec& spec : all_properties()) {
    if (spec.access == Access::kReadOnly) continue;
    if (spec.name == "VmId" || spec.name == "StartMemory") continue;  // The cluster sets these.
    for (const ClusterState* state : states) {
      if (spec.effect != Effect::kStored) continue;
      if (!state->objects_with(spec.kind, spec.name).empty()) names.emplace(spec.name);
    }
  }
  return {names.begin(), names.end()};
}

std::string assumption_lines(const Assumptions& assumptions) {
  std::string text = "\nAssumptions:\n";
  for (const std::string& one : sentences_of(assumptions)) text += wrapped_item(as_one_line(one));
  return text;
}

std::string assumptions_html(const Assumptions& assumptions) {
  std::string items;
  for (const std::string& one : sentences_of(assumptions)) items += element("li", html_of(one));
  return element("h2", "Assumptions") + element("ul", items) +
         element("p", "Generated by failsim whatif.", "small");
}

void add_assumptions(const Assumptions& assumptions, boost::json::object& answer) {
  boost::json::object made;
  for (const Assumption& one : assumptions.made)
    made[one.name] = {{"value", one.value}, {"text", one.sentence}};
  boost::json::array columns;
  for (const auto& [path, titles] : assumptions.ignored_columns) {
    for (const std::string& title : titles) columns.push_back({{"file", path}, {"name", title}});
  }
  const std::vector<std::string>& settings = assumptions.ignored_settings;
  answer["assumptions"] = std::move(made);
  answer["ignored"] = {{"columns", std::move(columns)},
                       {"settings", boost::json::array(settings.begin(), settings.end())}};
}

}  // namespace failsim::whatif
