// Writes accounts as JSON.
#include <map>

#include <boost/json/array.hpp>

#include "node/base/time_text.h"
#include "node/incident/phrases.h"
#include "node/incident/render.h"

namespace failsim::incident {
namespace {

namespace json = boost::json;

constexpr std::string_view kCauseNames[] = {"fault", "operator", "cluster", "unknown"};
constexpr std::string_view kImpactNames[] = {"none", "planned", "degraded", "outage", "ongoing"};
constexpr std::string_view kOutcomeNames[] = {"queued", "running", "succeeded", "failed",
                                              "canceled"};

std::int64_t in_ms(Duration span) {
  return (span + (span < 0 ? -kMillisecond : kMillisecond) / 2) / kMillisecond;
}

json::value text_or_null(const std::string& text) {
  return text.empty() ? json::value() : json::value(text);
}

json::value time_or_null(std::int64_t time) {
  return text_or_null(time == 0 ? "" : node::rfc3339_utc(time));
}

template <typename Item>
json::array array_of(const std::vector<Item>& items) {
  return json::array(items.begin(), items.end());
}

json::object cause_json(const Cause& cause) {
  return {{"kind", kCauseNames[static_cast<std::size_t>(cause.kind)]},
          {"text", cause.text},
          {"faults", array_of(cause.faults)},
          {"line", text_or_null(cause.line)},
          {"object", text_or_null(cause.object)}};
}

json::object step_json(const Step& step, std::int64_t origin) {
  json::array settings;
  for (const Setting& setting : step.settings)
    settings.push_back(
        json::object{{"name", setting.name}, {"value", text_or_null(setting.value)}});
  return {{"time", time_or_null(step.time_ns)},
          {"offset_ms", in_ms(step.time_ns - origin)},
          {"last_offset_ms", in_ms(step.last_ns - origin)},
          {"offset", "+" + span_text(step.time_ns - origin)},
          {"text", step.text},
          {"settings", std::move(settings)},
          {"objects", array_of(step.objects)},
          {"events", array_of(step.events)}};
}

json::object interruption_json(const Interruption& one, std::int64_t origin, std::int64_t now) {
  const Duration length = (one.end_ns != 0 ? one.end_ns : now) - one.start_ns;
  return {{"name", one.name},
          {"type", one.is_vm ? "vm" : "role"},
          {"kind", kind_of(one)},
          {"start", time_or_null(one.start_ns)},
          {"end", time_or_null(one.end_ns)},
          {"offset_ms", in_ms(one.start_ns - origin)},
          {"duration_ms", in_ms(length)},
          {"duration", span_text(length)},
          {"restarted", one.restarted},
          {"is_left_off", one.is_left_off},
          {"is_estimate", one.is_estimate},
          {"is_deleted", one.is_deleted},
          {"from", text_or_null(one.from)},
          {"to", text_or_null(one.to)},
          {"job", one.job == 0 ? json::value() : json::value(one.job)},
          {"why_still_down", text_or_null(one.why_still_down)}};
}

// Adds the fields that an incident and a migration have in common.
template <typename Course>
void add_course(json::object& out, const Course& course, std::int64_t now) {
  out["start"] = time_or_null(course.start_ns);
  out["start_ms"] = course.start_ns / kMillisecond;
  out["end"] = time_or_null(course.end_ns);
  out["duration_ms"] = in_ms((course.end_ns != 0 ? course.end_ns : now) - course.start_ns);
  json::array& steps = out["steps"].emplace_array();
  for (const Step& step : course.steps) steps.push_back(step_json(step, course.start_ns));
  json::array& affected = out["affected"].emplace_array();
  for (const Interruption& one : course.affected)
    affected.push_back(interruption_json(one, course.start_ns, now));
  out["summary"] = array_of(course.summary);
}

// Problems with the same reason and cause share a row.
json::array folded_problems(const std::vector<diagnosis::Problem>& problems) {
  std::map<std::pair<diagnosis::ReasonId, std::string>, std::vector<std::string>> alike;
  for (const diagnosis::Problem& problem : problems)
    alike[{problem.reason, problem.cause}].push_back(problem.name);
  json::array rows;
  for (const diagnosis::Problem& problem : problems) {
    const auto entry = alike.extract({problem.reason, problem.cause});
    if (entry.empty()) continue;
    const std::vector<std::string>& names = entry.mapped();
    const diagnosis::Reason& reason = reason_of(problem.reason);
    rows.push_back(json::object{
        {"severity", diagnosis::name(reason.severity)},
        {"reason", reason.code},
        {"names", array_of(names)},
        {"summary", names.size() == 1
                        ? summary_of(reason, problem.name)
                        : summary_of_many(reason, names.size()) + ": " + first_few(names) + "."},
        {"cause", problem.cause},
        {"next", next_step(reason, problem.name)}});
  }
  return rows;
}

}  // namespace

json::object to_json(const Account& account) {
  json::array incidents;
  for (const Incident& incident : account.incidents) {
    json::object row{{"id", incidents.size() + 1},
                     {"impact", kImpactNames[static_cast<std::size_t>(incident.impact)]},
                     {"cause", cause_json(incident.cause)}};
    add_course(row, incident, account.now_ns);
    row["failed_jobs"] = array_of(incident.failed_jobs);
    incidents.push_back(std::move(row));
  }
  return {{"cluster", account.cluster},
          {"condition", kConditionNames[static_cast<std::size_t>(account.condition)]},
          {"now", time_or_null(account.now_ns)},
          {"now_ms", account.now_ns / kMillisecond},
          {"since", time_or_null(account.since_ns)},
          {"headline", account.headline()},
          {"all_clear", account.is_all_clear},
          {"incidents", std::move(incidents)},
          {"problems", folded_problems(account.problems)},
          {"notes", array_of(account.notes)}};
}

json::object to_json(const MigrationAccount& account) {
  json::object out{
      {"job", account.job},
      {"vm", account.vm},
      {"source", account.source},
      {"target", account.target},
      {"outcome", kOutcomeNames[static_cast<std::size_t>(account.outcome)]},
      {"headline", account.headline},
      {"downtime_ms", in_ms(account.downtime)},
      {"cause", account.cause ? json::value(cause_json(*account.cause)) : json::value()}};
  add_course(out, account, account.now_ns);
  json::array& rounds = out["rounds"].emplace_array();
  for (const pb::MigrationRound& round : account.rounds) {
    rounds.push_back(json::object{{"number", round.number()},
                                  {"sent_bytes", round.sent_bytes()},
                                  {"duration_ms", in_ms(round.duration_ns())},
                                  {"dirty_bytes", round.dirty_bytes()},
                                  {"throttle_percent", round.throttle_percent()}});
  }
  out["notes"] = array_of(account.notes);
  return out;
}

}  // namespace failsim::incident
