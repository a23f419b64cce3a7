#include "tools/cli/status_text.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "cluster/base/unicode.h"
#include "cluster/property/profile.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/output.h"
#include "tools/base/readable.h"
#include "tools/cli/listing.h"
#include "tools/cli/vm_table.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kFewNodes = 8;
constexpr std::size_t kFewVms = 12;
constexpr std::size_t kNamesInAProblem = 3;

using RowText = std::function<std::string(const json::object&)>;
using NamesByState = std::map<std::string, std::vector<std::string>>;

// Rows for which `state_of` returns "" are left out.
NamesByState names_by_state(const json::array& rows, const RowText& state_of) {
  NamesByState names;
  for (const json::value& row : rows) {
    const std::string state = state_of(row.as_object());
    if (!state.empty()) names[state].push_back(text_in(row.as_object(), "name"));
  }
  return names;
}

// Returns "2 nodes are Down: a, b."
std::string problem_sentence(const std::string& noun, const std::string& state,
                             const std::vector<std::string>& names) {
  return counted(names.size(), noun) + (names.size() == 1 ? " is " : " are ") + state + ": " +
         first_names(names, kNamesInAProblem) + ".";
}

RowText state_unless(const std::set<std::string>& healthy) {
  return [healthy](const json::object& row) {
    const std::string state = plain_in(row, "state");
    return healthy.contains(state) ? "" : state;
  };
}

// Without quorum, the state of every running node is Unknown, which is not a problem of its own.
std::string node_trouble(const json::object& node) {
  const std::string state = displayed_node_state(node);
  return state == "Up" || state == "Unknown" ? "" : state;
}

std::string group_trouble(const json::object& group) {
  const std::string state = plain_in(group, "state");
  return state == "Failed" || state == "PartialOnline" ? state : "";
}

json::array groups_not_reported_as_vms(const json::object& status) {
  std::set<std::string> reported;
  for (const json::value& vm : array_in(status, "vms")) {
    if (!vm_trouble(vm.as_object()).empty()) reported.insert(text_in(vm.as_object(), "name"));
  }
  json::array groups;
  for (const json::value& group : array_in(status, "groups")) {
    if (!reported.contains(text_in(group.as_object(), "name"))) groups.push_back(group);
  }
  return groups;
}

json::array interfaces_in(const json::object& status) {
  std::set<std::string> troubled;
  for (const json::value& node : array_in(status, "nodes")) {
    if (!node_trouble(node.as_object()).empty()) troubled.insert(text_in(node.as_object(), "name"));
  }
  json::array interfaces;
  for (const json::value& network : array_in(status, "networks")) {
    for (const json::value& one : array_in(network.as_object(), "interfaces")) {
      if (!troubled.contains(text_in(one.as_object(), "node"))) interfaces.push_back(one);
    }
  }
  return interfaces;
}

void add_view_problems(const json::object& status, std::vector<std::string>& problems) {
  std::vector<std::string> silent;
  for (const json::value& node : array_in(status, "silent")) silent.push_back(plain(node));
  if (!silent.empty()) problems.push_back(problem_sentence("node", "not responding", silent));
  NamesByState views;
  for (const json::value& value : array_in(status, "disagree")) {
    const json::object& view = value.as_object();
    views[flag_in(view, "quorum") ? "following the leader " + plain_in(view, "leader")
                                  : "cut off from the quorum"]
        .push_back(text_in(view, "node"));
  }
  for (const auto& [view, nodes] : views) problems.push_back(problem_sentence("node", view, nodes));
}

void add_fault_problem(const json::object& status, std::vector<std::string>& problems) {
  std::map<std::uint64_t, std::string>
      faults;  // A fault has one row for each node that it affects.
  for (const json::value& part : array_in(status, "faults")) {
    faults.emplace(number_in(part.as_object(), "id"), text_in(part.as_object(), "kind"));
  }
  std::vector<std::string> kinds;
  kinds.reserve(faults.size());
  for (const auto& [id, kind] : faults) kinds.push_back(kind);
  if (kinds.empty()) return;
  problems.push_back(problem_sentence("fault", "active", kinds) + " See: failsim fault list");
}

// Returns "300 VMs: 281 Running, 19 TurnedOff".
std::string state_counts(const std::string& noun, const json::array& rows,
                         const RowText& state_of) {
  std::string counts;
  for (const auto& [state, names] : names_by_state(rows, state_of)) {
    counts += (counts.empty() ? "" : ", ") + std::to_string(names.size()) + " " + state;
  }
  return counted(rows.size(), noun) + ": " + counts;
}

std::string node_counts(const json::array& nodes) {
  return state_counts("node", nodes, displayed_node_state);
}

std::string vm_counts(const json::array& vms) {
  return state_counts("VM", vms, [](const json::object& vm) {
    const std::string trouble = vm_trouble(vm);
    return trouble.empty() ? plain_in(vm, "state") : trouble;
  });
}

// Returns a table of the first rows for which `needs_attention` is true, or "" if there are none.
std::string attention_table(const Columns& columns, const json::array& rows,
                            const std::function<bool(const json::object&)>& needs_attention,
                            const Screen& screen) {
  constexpr std::size_t kMostRows = 5;
  json::array shown;
  std::size_t count = 0;
  for (const json::value& row : rows) {
    if (needs_attention(row.as_object()) && ++count <= kMostRows) shown.push_back(row);
  }
  if (shown.empty()) return "";
  return table_text(columns, shown, screen) +
         (count > kMostRows ? "and " + std::to_string(count - kMostRows) + " more\n" : "");
}

std::string nodes_text(const json::object& status, bool shows_all, const Screen& screen) {
  std::map<std::string, std::size_t> vms;
  for (const json::value& vm : array_in(status, "vms"))
    ++vms[text_in(vm.as_object(), "owner_node")];
  const auto vms_on = [&](const json::object& node) {
    return is_null_in(status, "vms") ? "-" : std::to_string(vms[text_in(node, "name")]);
  };
  const auto is_silent = [&status](const json::object& node) {
    return std::ranges::count(array_in(status, "silent"), node.at("name")) != 0;
  };
  const auto state_text = [&](const json::object& node) {
    return displayed_node_state(node) + (is_silent(node) ? ", not responding" : "");
  };
  const Columns columns = {
      {"name", "node"}, {"state", "", state_text}, "pid", "address", {"vms", "", vms_on}};
  const json::array& nodes = array_in(status, "nodes");
  if (shows_all || nodes.size() <= kFewNodes) return table_text(columns, nodes, screen);
  const auto has_trouble = [&](const json::object& node) {
    return !node_trouble(node).empty() || is_silent(node);
  };
  return folded(node_counts(nodes) + ". List them with: failsim node list\n", screen.columns) +
         attention_table(columns, nodes, has_trouble, screen);
}

std::string vms_text(const json::object& status, bool shows_all, const Screen& screen) {
  if (is_null_in(status, "vms")) return "\nVM states are unknown: there is no leader.\n";
  const json::array& vms = array_in(status, "vms");
  if (vms.empty()) return "";
  if (shows_all || vms.size() <= kFewVms) return "\n" + table_text(vm_columns(), vms, screen);
  const auto needs_attention = [](const json::object& vm) {
    return !vm_trouble(vm).empty() || !is_null_in(vm, "job_id");
  };
  return "\n" + folded(vm_counts(vms) + ". List them with: failsim vm list\n", screen.columns) +
         attention_table(vm_columns(), vms, needs_attention, screen);
}

std::string quorum_phrase(const json::object& status) {
  return "quorum " + plain_in(status, "quorum") + ", leader " + plain_in(status, "leader");
}

}  // namespace

std::vector<std::string> status_problems(const json::object& status) {
  std::vector<std::string> problems;
  const auto add = [&problems](const std::string& noun, const json::array& rows,
                               const RowText& trouble_of) {
    for (const auto& [state, names] : names_by_state(rows, trouble_of)) {
      problems.push_back(problem_sentence(noun, state, names));
    }
  };
  if (!flag_in(status, "quorum")) {
    problems.emplace_back("The cluster has no quorum. See: failsim explain quorum");
  } else if (is_null_in(status, "vms")) {
    problems.emplace_back("The cluster is electing a leader.");
  }
  add("node", array_in(status, "nodes"), node_trouble);
  add_view_problems(status, problems);
  if (is_null_in(status, "volume_pid")) {
    problems.emplace_back(
        "The Cluster Shared Volume process is not running: VMs that write to disk wait for it.");
  }
  add("volume", array_in(status, "volumes"), state_unless({"Active"}));
  add("VM", array_in(status, "vms"), vm_trouble);
  add("group", groups_not_reported_as_vms(status), group_trouble);
  add("network", array_in(status, "networks"), state_unless({"Up"}));
  add("network interface", interfaces_in(status), state_unless({"Up"}));
  const json::object& witness = object_in(status, "witness");
  if (!witness.empty() && !flag_in(witness, "is_present")) {
    problems.push_back("The witness " + text_in(witness, "name") + " is unreachable.");
  }
  if (number_in(status, "copies") == 1 && array_in(status, "nodes").size() > 1) {
    problems.emplace_back("Changes may be stored on only one disk. See: failsim quorum show");
  }
  add_fault_problem(status, problems);
  return problems;
}

std::string status_text(const json::object& status, bool shows_all, const Screen& screen) {
  const std::vector<std::string> problems = status_problems(status);
  std::string head =
      "cluster " + plain_in(status, "cluster") +
      (problems.empty() ? " is healthy" : " has " + counted(problems.size(), "problem")) + ": " +
      quorum_phrase(status) + "\n";
  for (const std::string& problem : problems) head += "  ! " + as_one_line(problem) + "\n";
  const std::string profile = is_null_in(status, "profile")
                                  ? ""
                                  : "\n" + profile_sentence(text_in(status, "profile")) + "\n";
  const std::size_t width = wrapping_width(screen);
  return folded(head, width) + "\n" + nodes_text(status, shows_all, screen) +
         vms_text(status, shows_all, screen) + folded(profile, width);
}

std::string status_line(const json::object& status) {
  std::string line = quorum_phrase(status);
  const json::array& nodes = array_in(status, "nodes");
  const json::array& vms = array_in(status, "vms");
  if (nodes.size() > kFewNodes || vms.size() > kFewVms) {
    line += "; " + node_counts(nodes) + (vms.empty() ? "" : "; " + vm_counts(vms)) + ".";
    for (const std::string& problem : status_problems(status)) line += " " + problem;
    return line;
  }
  for (const json::value& node : nodes) {
    line +=
        ", " + plain_in(node.as_object(), "name") + " " + displayed_node_state(node.as_object());
  }
  for (const json::value& vm : vms) line += ", " + vm_phrase(vm.as_object());
  return line;
}

std::string profile_sentence(std::string_view profile) {
  if (profile != kFastProfile) return "Profile: Windows Server " + std::string(profile) + ".";
  return "Profile: fast. For the slower defaults of Windows Server, create the cluster with "
         "--profile " +
         std::string(profiles()[1].name) + " to " + std::string(profiles().back().name) + ".";
}

}  // namespace failsim::cli
