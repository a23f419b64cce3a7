// The commands `explain placement` and `explain group`.
#include <boost/json/value_from.hpp>

#include "cluster/base/units.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/operations/store_content.h"
#include "tools/base/readable.h"
#include "tools/cli/group_history.h"
#include "tools/cli/group_needs.h"
#include "tools/cli/listing.h"
#include "tools/cli/problem_source.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

int explain_placement(Context& context, const Arguments& arguments) {
  const json::value found =
      context.client().get("/v1/vms/" + percent_encoded(arguments.text("VM")) + "/placement");
  if (context.json()) {
    context.output().data(found);
    return 0;
  }
  const json::object& placement = found.as_object();
  std::vector<Row> rows;
  int rank = 0;
  for (const json::value& one : array_in(placement, "nodes")) {
    const json::object& node = one.as_object();
    const bool will_do = flag_in(node, "will_do");
    rows.push_back(
        {will_do ? std::to_string(++rank) : "-", text_in(node, "name"),
         text_in(node, "reason") + (text_in(node, "name") == text_in(placement, "owner_node")
                                        ? "; it is the current owner"
                                        : "")});
  }
  context.output().table({"RANK", "NODE", "BECAUSE"}, rows);
  if (!is_null_in(placement, "plan")) context.output().line(text_in(placement, "plan"));
  return 0;
}

// Every event that is kept.
json::array all_events(Client& client) {
  json::array all;
  for (std::size_t read = kEventPage; read >= kEventPage;) {
    const std::uint64_t since = all.empty() ? 0 : number_in(all.back().as_object(), "number");
    const json::array page = events_after(client, since);
    all.insert(all.end(), page.begin(), page.end());
    read = page.size();
  }
  return all;
}

// Returns the writable properties that differ from their defaults.
std::vector<json::object> changed_properties(const json::value& properties) {
  std::vector<json::object> changed;
  for (const json::value& one : properties.as_array()) {
    const json::object& property = one.as_object();
    const std::string value = plain_in(property, "value");
    const bool is_set = value != plain_in(property, "default") && value != "-" && !value.empty();
    if (!is_set || text_in(property, "access") == "read-only") continue;
    changed.push_back(property);
  }
  return changed;
}

int explain_group(Context& context, const Arguments& arguments) {
  const std::string typed = percent_encoded(arguments.text("VM"));
  const json::value group = context.client().get("/v1/groups/" + typed);
  const bool has_vm = flag_in(group.as_object(), "has_vm");
  const json::value found = has_vm ? context.client().get("/v1/vms/" + typed) : group;
  const json::object& vm = found.as_object();
  const std::string name = text_in(vm, "name");
  const auto changed = changed_properties(
      context.client().get("/v1/properties?object=" + percent_encoded("group/" + name)));
  const std::vector<GroupHistoryLine> story = group_history(name, all_events(context.client()));
  const GroupNeeds needs(newest_state(context.directory()), name);
  const ProblemList problems = read_problems(context.client()).of("group", {name});
  if (context.json()) {
    json::array lines;
    for (const GroupHistoryLine& line : story) {
      lines.push_back(json::object{{"time", line.time}, {"text", line.text}});
    }
    json::array settings;
    for (const json::object& property : changed)
      settings.emplace_back(text_in(property, "name") + " " + plain_in(property, "value"));
    json::object explanation{{"vm", name},
                             {"state", vm.at("state")},
                             {"owner_node", vm.at("owner_node")},
                             {"settings", std::move(settings)},
                             {"story", std::move(lines)}};
    explanation["problems"] = problems.rows();
    needs.add_to(explanation);
    context.output().data(explanation);
    return 0;
  }
  for (const json::value& problem : problems.rows()) {
    context.output().line(plain(problem.at("summary")) + " " + plain(problem.at("cause")));
  }
  const char* state = flag_in(vm, "waits_for_volume") ? "power_state" : "state";
  context.output().line(name + " is " + enum_name_in(vm, state) + " on " +
                        plain_in(vm, "owner_node") + ".");
  std::string list;
  for (const json::object& property : changed) {
    // Starting a group sets this property, so it only repeats the state.
    if (property.at("name") == "PersistentState") continue;
    list += (list.empty() ? "" : ", ") + text_in(property, "name") + " = " +
            property_column("value").text(property);
  }
  if (!list.empty()) context.output().line("Settings that differ from the defaults: " + list + ".");
  context.output().line("");
  std::vector<Row> rows;
  rows.reserve(story.size());
  for (const GroupHistoryLine& line : story) {
    std::string time = line.time;  // 2026-12-22T00:30:09.123Z
    std::ranges::replace(time, 'T', ' ');
    std::erase(time, 'Z');
    rows.push_back({time, line.text});
  }
  context.output().table({"TIME (UTC)", "WHAT HAPPENED"}, rows);
  needs.print(context.output());
  return 0;
}

}  // namespace

std::vector<Verb> policy_verbs() {
  return {
      {"explain",
       "Explain an incident, a migration, a placement, a group or the state of quorum",
       {},
       "  failsim explain incident\n  failsim explain placement web\n",
       nullptr},
      {"explain placement",
       "Show which node a VM would be placed on, and why the other nodes rank lower",
       {positional("VM", "The name of the VM, or of a group without a VM")},
       "  failsim explain placement web\n",
       explain_placement},
      {"explain group",
       "Show the history and the settings of a group, what it needs, and which single losses stop "
       "it",
       {positional("VM", "The name of the VM, or of a group without a VM")},
       "  failsim explain group web\n",
       explain_group},
  };
}

}  // namespace failsim::cli
