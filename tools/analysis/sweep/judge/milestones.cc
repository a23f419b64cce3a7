#include "tools/analysis/sweep/judge/milestones.h"

#include <algorithm>

namespace failsim::cli::sweep::checks {
namespace {

// The states of the nodes and roles at the end decide about starts, resumes and cancels.
std::optional<Milestone> milestone_of(const Change& change) {
  const Intent& intent = change.sent->intent;
  const std::string& role = change.subject;
  const std::string name = bare_name(role);
  if (change.drains())
    return Milestone{Verb::kPause, "never drained", name, "drained",
                     about_node(Verb::kPause, name)};
  if (change.is(Verb::kMove, "") && !role.empty())
    return Milestone{Verb::kMove, "never moved", role_text(role), "moved", move_of(role)};
  if (change.is(Verb::kStop, "vm"))
    return Milestone{Verb::kStop, "never stopped", role_text(role), "stopped or restarted",
                     power_of(role)};
  if (change.is(Verb::kStop, "node") ||
      !intent.is_about({verbs(
          {Verb::kCreate, Verb::kDelete, Verb::kSet, Verb::kRename, Verb::kRevert, Verb::kStop})}))
    return std::nullopt;
  const std::vector<std::string>& objects = change.request().objects;
  const std::string object = objects.empty() ? "" : bare_name(objects.front());
  return Milestone{intent.verb,
                   "never performed",
                   "the request " + unnumbered_name(change.request()),
                   "performed",
                   {verbs({intent.verb}), intent.types.empty() ? "" : *intent.types.begin(),
                    object == "cluster" ? "" : object, objects.size() > 1 ? objects[1] : ""},
                   true};
}

}  // namespace

Milestones milestones_in(const RunHistory& history, const Ledger& ledger) {
  Milestones found;
  const auto add = [&](Milestone one, std::int64_t time, bool is_optional) {
    one.is_before_exit = time <= history.run.ended_ns;
    one.is_optional = is_optional;
    // The request that restores a setting has the same name as the one that changed it.
    if (one.verb == Verb::kSet && found.contains(one.text())) one.participle = "performed twice";
    if (one.verb == Verb::kStart) found.erase(one.text());
    found.emplace(one.text(), one);
  };
  const auto add_restart = [&](const std::string& node, std::int64_t stopped, std::int64_t back) {
    Topic topic = stop_of_node(node);
    add({Verb::kStop, "never restarted", node, "restarted", topic}, stopped, back == kNever);
    topic.verbs |= verbs({Verb::kStart});
    if (back != kNever) add({Verb::kStart, "never back", node, "back", topic}, back, false);
  };
  for (const Change& change : ledger) {
    const bool is_made = change.end == Change::End::kMade;
    if (const auto one = milestone_of(change);
        one && (is_made || change.end == Change::End::kNotNeeded))
      add(*one, is_made ? change.ended_ns : 0, !is_made || !change.has_effect);
  }
  for (const OwnStop& stop : history.stops)
    add_restart(stop.node, stop.suspect->start, stop.returns ? stop.suspect->end : kNever);
  for (const std::string& node : history.run.program.continued_on) {
    if (std::ranges::count(history.stops, node, &OwnStop::node) == 0)
      add_restart(node, history.run.ended_ns, history.run.ended_ns);
  }
  return found;
}

}  // namespace failsim::cli::sweep::checks
