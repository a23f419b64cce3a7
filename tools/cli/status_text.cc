#include "tools/cli/status_text.h"

#include <algorithm>
#include <functional>
#include <map>

#include "cluster/base/unicode.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/output.h"
#include "tools/base/readable.h"
#include "tools/cli/listing.h"
#include "tools/cli/vm_table.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kFewNodes = 8;
constexpr std::size_t kFewVms = 12;
constexpr std::size_t kFaultsNamed = 3;

// Returns the kind of each active fault.
std::vector<std::string> active_fault_kinds(const json::object& status) {
  std::map<std::uint64_t, std::string>
      faults;  // A fault has one row for each node that it affects.
  for (const json::value& part : array_in(status, "faults"_opt)) {
    faults.emplace(number_in(part.as_object(), "id"), text_in(part.as_object(), "kind"));
  }
  std::vector<std::string> kinds;
  kinds.reserve(faults.size());
  for (const auto& [id, kind] : faults) kinds.push_back(kind);
  return kinds;
}

std::string active_faults_line(const std::vector<std::string>& kinds) {
  return counted(kinds.size(), "fault") + (kinds.size() == 1 ? " is" : " are") +
         " active: " + first_names(kinds, kFaultsNamed) + ". See: failsim fault list";
}

// An object with problems is counted under the label of the worst one.
std::string node_counts(const json::array& nodes, const ProblemList& problems) {
  std::vector<std::string> states;
  for (const json::value& node : nodes) {
    states.push_back(
        problems.label_or(displayed_node_state(node.as_object()), "node", plain(node.at("name"))));
  }
  return state_counts("node", states);
}

std::string vm_counts(const json::array& vms, const ProblemList& problems) {
  std::vector<std::string> states;
  for (const json::value& vm : vms)
    states.push_back(problems.label_or(plain(vm.at("state")), "vm", plain(vm.at("name"))));
  return state_counts("VM", states);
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

std::string nodes_text(const json::object& status, const ProblemList& problems, bool shows_all,
                       const Screen& screen) {
  std::map<std::string, std::size_t> vms;
  for (const json::value& vm : array_in(status, "vms"))
    ++vms[text_in(vm.as_object(), "owner_node")];
  const auto vms_on = [&](const json::object& node) {
    return is_null_in(status, "vms") ? "-" : std::to_string(vms[text_in(node, "name")]);
  };
  const Columns columns = with_problem_labels({{"name", "node"},
                                               {"state", "", displayed_node_state},
                                               "pid",
                                               "address",
                                               {"vms", "", vms_on}},
                                              problems, "node");
  const json::array& nodes = array_in(status, "nodes");
  if (shows_all || nodes.size() <= kFewNodes) return table_text(columns, nodes, screen);
  const auto has_trouble = [&](const json::object& node) {
    return problems.has("node", plain(node.at("name")));
  };
  return folded(node_counts(nodes, problems) + ". List them with: failsim node list\n",
                screen.columns) +
         attention_table(columns, nodes, has_trouble, screen);
}

std::string vms_text(const json::object& status, const ProblemList& problems, bool shows_all,
                     const Screen& screen) {
  if (is_null_in(status, "vms")) return "\nVM states are unknown: there is no leader.\n";
  const json::array& vms = array_in(status, "vms");
  if (vms.empty()) return "";
  const Columns columns = with_problem_labels(vm_columns(), problems, "vm");
  if (shows_all || vms.size() <= kFewVms) return "\n" + table_text(columns, vms, screen);
  const auto needs_attention = [&problems](const json::object& vm) {
    return problems.has("vm", plain(vm.at("name"))) || !is_null_in(vm, "job_id");
  };
  return "\n" +
         folded(vm_counts(vms, problems) + ". List them with: failsim vm list\n", screen.columns) +
         attention_table(columns, vms, needs_attention, screen);
}

// Continues a sentence whose subject is the cluster.
std::string quorum_phrase(const json::object& status) {
  if (lacks_quorum(status)) return "has no quorum";
  return is_null_in(status, "leader")
             ? "has quorum, but no leader"
             : "has quorum, and " + text_in(status, "leader") + " is the leader";
}

std::string status_headline(const json::object& status, std::size_t problems, std::size_t faults) {
  const std::string cluster = "Cluster " + plain_in(status, "cluster");
  std::string counts = problems == 0 ? "" : counted(problems, "problem");
  if (faults != 0) counts += (counts.empty() ? "" : " and ") + counted(faults, "active fault");
  const std::string quorum = quorum_phrase(status) + ".";
  if (lacks_quorum(status))
    return cluster + (counts.empty() ? " " + quorum : " has no quorum. It has " + counts + ".");
  return cluster + (counts.empty() ? " is healthy" : " has " + counts) + ". It " + quorum;
}

// If the text is too long for one line, its last sentence begins a new line. That sentence is
// usually a command to copy.
std::string marked_lines(const std::string& text, std::size_t width) {
  const std::string line = "  ! " + text;
  const std::size_t last = line.rfind(". ");
  if (columns_of(line) <= width || last == std::string::npos) return folded(line + "\n", width);
  return folded(line.substr(0, last + 1) + "\n      " + line.substr(last + 2) + "\n", width);
}

}  // namespace

bool lacks_quorum(const json::object& status) {
  const auto is_loss = [](const json::value& problem) {
    return problem.at("reason") == "no-quorum";
  };
  return !status.at("quorum").as_bool() ||
         std::ranges::any_of(status.at("problems").as_array(), is_loss);
}

std::string status_text(const json::object& status, bool shows_all, const Screen& screen) {
  const ProblemList problems(status.at("problems").as_array());
  const std::vector<std::string> faults = active_fault_kinds(status);
  const std::size_t width = wrapping_width(screen);
  std::string head =
      folded(status_headline(status, problems.rows().size(), faults.size()) + "\n", width);
  for (const std::string& line : problems.lines()) head += marked_lines(line, width);
  if (!faults.empty()) head += marked_lines(active_faults_line(faults), width);
  return head + "\n" + nodes_text(status, problems, shows_all, screen) +
         vms_text(status, problems, shows_all, screen);
}

std::string status_line(const json::object& status) {
  const ProblemList problems(status.at("problems").as_array());
  std::string line = "The cluster " + quorum_phrase(status) + ".";
  const json::array& nodes = array_in(status, "nodes");
  const json::array& vms = array_in(status, "vms");
  if (nodes.size() > kFewNodes || vms.size() > kFewVms) {
    line += " " + node_counts(nodes, problems) +
            (vms.empty() ? "" : "; " + vm_counts(vms, problems)) + ".";
    for (const std::string& problem : problems.lines(1)) line += " " + problem;
    const std::vector<std::string> faults = active_fault_kinds(status);
    return faults.empty() ? line : line + " " + active_faults_line(faults);
  }
  for (const json::value& node : nodes) {
    const std::string name = plain(node.at("name"));
    line += (line.ends_with('.') ? " " : ", ") + name + " " +
            problems.with_labels(displayed_node_state(node.as_object()), "node", name);
  }
  for (const json::value& vm : vms) line += ", " + vm_phrase(vm.as_object(), problems);
  for (const json::value& problem : problems.rows()) {
    if (problem.at("kind") == "node" || problem.at("kind") == "vm") continue;
    line += (line.ends_with('.') ? " " : ". ") + plain(problem.at("summary"));
  }
  return line;
}

}  // namespace failsim::cli
