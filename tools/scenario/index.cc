#include "tools/scenario/index.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

namespace failsim::scenario {
namespace {

struct Theme {
  std::string_view group;  // of faults
  std::string_view title;
};

// In the order of the page. The last group that a scenario has names its theme: nearly everything
// is tried with killed processes, so that comes first and names what has nothing else.
constexpr std::array kThemes = {
    Theme{"life", "VM life cycle and properties"},
    Theme{"migration", "Migrations and jobs without faults"},
    Theme{"nodes", "Nodes stopped, killed and started by an administrator"},
    Theme{"process", "Nodes that crash, stop or hang"},
    Theme{"network", "Networks"},
    Theme{"guest", "Guests and hosts"},
    Theme{"clock", "Clocks"},
    Theme{"disk", "Disks of nodes"},
    Theme{"volume", "The shared volume"},
    Theme{"point", "Failpoints in a migration"},
};

struct Content {
  std::set<std::string> kinds;
  std::set<std::string> groups;
};

void add(const Effect& effect, Content& content) {
  if (const auto* inject = std::get_if<Inject>(&effect)) {
    content.kinds.insert(std::string(inject->order.kind->name));
    content.groups.insert(std::string(inject->order.kind->group));
  }
  const auto* done = std::get_if<Do>(&effect);
  if (done == nullptr) return;
  const std::string& verb = done->action.verb;
  const bool is_job = verb.starts_with("migrate") || verb.starts_with("job");
  content.groups.insert(verb.starts_with("node ") || is_of_cluster(verb) ? "nodes"
                        : is_job                                         ? "migration"
                                                                         : "life");
}

std::string_view theme_of(const Content& content) {
  std::string_view theme = kThemes.front().group;
  for (const Theme& one : kThemes) {
    if (content.groups.contains(std::string(one.group))) theme = one.group;
  }
  return theme;
}

// A bar would end the cell.
std::string cell(const std::string& text) {
  return boost::replace_all_copy(text, "|", "\\|");
}

std::string row_of(const Scenario& scenario, const Content& content) {
  std::string kinds;
  for (const std::string& kind : content.kinds) kinds += (kinds.empty() ? "`" : ", `") + kind + "`";
  const std::string folder =
      scenario.given_name.empty()
          ? scenario.name
          : std::filesystem::absolute(scenario.file).parent_path().filename().string();
  return "| [" + cell(scenario.name) + "](" + folder + "/scenario.yaml) | " +
         cell(scenario.sentence) + " | " + kinds + " | " +
         (scenario.virtual_only ? "virtual" : "both") + " |\n";
}

}  // namespace

std::string index_page(const std::vector<Scenario>& scenarios) {
  std::map<std::string_view, std::map<std::string, std::string>> rows;
  for (const Scenario& scenario : scenarios) {
    Content content;
    for (const Effect* effect : effects_of(scenario)) add(*effect, content);
    rows[theme_of(content)][scenario.name] = row_of(scenario, content);
  }
  std::string page =
      "# Scenarios\n\nEach scenario describes requests, faults and the expected result. There "
      "are " +
      std::to_string(scenarios.size()) +
      " of them, written in the language of\n[scenarios](../../docs/reference/scenarios.md). Run "
      "one with "
      "`failsim scenario run tests/scenarios/NAME`,\nor on real processes with `--on processes`. "
      "This page "
      "is printed by `failsim scenario list tests/scenarios\n--markdown`; a test compares them.\n";
  for (const Theme& theme : kThemes) {
    const auto found = rows.find(theme.group);
    if (found == rows.end()) continue;
    page += "\n## " + std::string(theme.title) +
            "\n\n| scenario | description | faults | mode |\n" + "|---|---|---|---|\n";
    for (const auto& [name, row] : found->second) page += row;
  }
  return page;
}

}  // namespace failsim::scenario
