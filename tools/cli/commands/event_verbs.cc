// events: what happened, one line each.
#include <algorithm>
#include <deque>
#include <iostream>
#include <limits>

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/event/event_table.h"
#include "cluster/request/words.h"
#include "node/base/time_text.h"
#include "tools/analysis/watch/event_line.h"
#include "tools/backend/client/tasks.h"
#include "tools/base/csv.h"
#include "tools/cli/event_source.h"
#include "tools/cli/listing.h"
#include "tools/cli/row_filter.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// What is asked for; everything else is left out.
struct Wanted {
  std::uint64_t least_grave = 4;   // a level: 1 is the gravest
  std::string vm;                  // in any case; empty for all
  std::string object;              // a pattern; empty for all
  std::vector<std::string> kinds;  // kinds and Windows event IDs; empty for all
  RowCondition condition;
  std::string not_before = {};  // as the time of an event is written

  bool matches(const json::object& event) const {
    const bool is_of_group =
        vm.empty() || failsim::folded(text_in(event, "vm"_opt)) == failsim::folded(vm) ||
        failsim::folded(text_in(event, "group"_opt)) == failsim::folded(vm) ||
        failsim::folded(text_in(event, "object")) == failsim::folded("group/" + vm) ||
        failsim::folded(text_in(event, "object")) == failsim::folded("vm/" + vm);
    const auto is_kind = [&event](const std::string& kind) {
      return kind == text_in(event, "kind") ||
             std::ranges::any_of(array_in(event, "windows_event_ids"),
                                 [&kind](const json::value& id) { return plain(id) == kind; });
    };
    return is_of_group && enum_value_in(event, "level") <= least_grave &&
           text_in(event, "time") >= not_before &&
           (object.empty() || matches_pattern(text_in(event, "object"), object)) &&
           (kinds.empty() || std::ranges::any_of(kinds, is_kind)) && condition.matches(event);
  }
};

// Returns the fields that any kind of event can have.
std::vector<std::string> event_field_names() {
  std::vector<std::string> names = {"number",
                                    "time",
                                    "node",
                                    "kind",
                                    "object",
                                    "level",
                                    "event_id",
                                    "windows_event_ids",
                                    "message",
                                    "state_change_reason"};
  for (const EventKind& kind : event_kinds()) {
    for (const EventField& field : kind.fields()) {
      if (std::ranges::count(names, field.name) == 0) names.emplace_back(field.name);
    }
  }
  return names;
}

// Prints events as they arrive: as lines under their day, as lines of JSON, or as CSV.
class EventPrinter {
 public:
  EventPrinter(Context& context, const Arguments& arguments) : context_(context) {
    for (const std::string& typed : comma_separated(arguments.text("--select"))) {
      selected_.push_back(field_named("--select", typed, event_field_names()));
    }
    if (!context.options().csv) return;
    if (selected_.empty()) {
      selected_ = {"number", "time", "level", "event_id", "kind",
                   "object", "node", "from",  "to",       "reason"};
    }
    context.output().line(csv_record({selected_.begin(), selected_.end()}));
  }

  void print(const json::object& event) {
    if (selected_.empty()) {
      return context_.json() ? context_.output().data(event) : print_line(event);
    }
    json::object fields;
    std::vector<json::value> values;
    std::string line;
    for (const std::string& key : selected_) {
      values.push_back(event.contains(key) ? event.at(key) : json::value());
      fields[key] = values.back();
      line += (line.empty() ? "" : "  ") + plain(values.back());
    }
    if (context_.json()) return context_.output().data(fields);
    if (!context_.options().csv) return context_.output().line(line);
    std::cout << csv_record(values) << "\n" << std::flush;
  }

 private:
  void print_line(const json::object& event) {
    const std::string time = text_in(event, "time");  // 2026-12-22T00:30:09.123Z
    const std::size_t t = std::min(time.find('T'), time.size());
    if (day_ != time.substr(0, t)) {
      day_ = time.substr(0, t);
      context_.output().line(day_ + ", UTC");
    }
    context_.output().line(folded(event_line(event), screen_of(STDOUT_FILENO).columns));
  }

  Context& context_;
  std::vector<std::string> selected_;
  std::string day_;
};

// The last event that was read.
struct EventPosition {
  std::uint64_t number = 0;
  std::string time = {};
};

// Reads the events after `last` and advances it. Returns the newest `most` of those that are
// wanted.
std::deque<json::object> read_events(EventSource& source, const Wanted& wanted, std::uint64_t most,
                                     EventPosition& last) {
  std::deque<json::object> found;
  for (std::size_t read = kEventPage; read >= kEventPage;) {
    const json::array events = source.page_after(last.number);
    read = events.size();
    for (const json::value& value : events) {
      last = {number_in(value.as_object(), "number"), text_in(value.as_object(), "time")};
      if (wanted.matches(value.as_object())) found.push_back(value.as_object());
      if (found.size() > most) found.pop_front();
    }
  }
  return found;
}

// After a restore or a forced quorum, the numbers of the lost events are used again.
bool is_lost(EventSource& source, const EventPosition& seen) {
  if (seen.time.empty()) return false;
  const json::array again = source.page_after(seen.number - 1);
  if (again.empty()) return true;
  const json::object& event = again.front().as_object();
  return number_in(event, "number") == seen.number && text_in(event, "time") != seen.time;
}

std::uint64_t level_in(const Arguments& arguments) {
  const std::string typed = failsim::folded(arguments.text("--level"));
  for (std::uint64_t level = 1; level <= 4; ++level) {
    if (typed == failsim::folded(std::string(name(static_cast<EventLevel>(level))))) return level;
  }
  fail_usage("There is no level \"" + arguments.text("--level") + "\".",
             "Give critical, error, warning or information.");
}

std::vector<std::string> kinds_in(const Arguments& arguments) {
  std::vector<std::string> kinds = comma_separated(failsim::folded(arguments.text("--kind")));
  std::vector<std::string_view> known;
  for (const EventKind& kind : event_kinds()) known.push_back(kind.name);
  for (const std::string& kind : kinds) {
    if (find_event_kind(kind) != nullptr || parse_count(kind, 1, UINT32_MAX)) continue;
    fail_usage("--kind: there is no kind of event \"" + shortened(kind) + "\".",
               did_you_mean(kind, known, "List the kinds with: failsim help --markdown events"));
  }
  return kinds;
}

// Prints the Windows event log of one node. `since` is the number of a cluster event.
int print_event_log(Context& context, const Arguments& arguments, const Wanted& wanted,
                    std::uint64_t since) {
  if (arguments.given("--select")) {
    fail_usage("--select cannot be combined with --node.", "Leave one of them out.");
  }
  const json::value log =
      context.client().get("/v1/nodes/" + percent_encoded(arguments.text("--node")) + "/event-log");
  json::array entries;
  std::uint64_t number = 0;
  for (const json::value& value : log.as_array()) {
    const json::object& entry = value.as_object();
    json::object event = object_in(entry, "event");
    number = std::max(number, number_in(event, "number"));
    for (const char* key : {"level", "time", "event_id"}) event[key] = entry.at(key);
    event["windows_event_ids"] = json::array(1, entry.at("event_id"));
    if ((since == 0 || number > since) && wanted.matches(event)) entries.push_back(entry);
  }
  const std::uint64_t kept = std::min<std::uint64_t>(entries.size(), tail_count(arguments));
  entries.erase(entries.begin(), entries.end() - kept);
  if (context.json()) {
    for (const json::value& entry : entries) context.output().data(entry);
    return 0;
  }
  for (json::value& entry : entries) {
    const std::string object = plain_in(object_in(entry.as_object(), "event"), "object");
    entry.as_object()["object"] = object;
  }
  print_list(context, {},
             {.columns = {"time", {"event_id", "id"}, "level", "object", "message"},
              .if_none = "There are no such events."},
             entries);
  return 0;
}

int events(Context& context, const Arguments& arguments) {
  const bool follow = arguments.flag("--follow");
  if (follow && arguments.given("--node")) {
    fail_usage("--follow cannot be combined with --node.", "Leave one of them out.");
  }
  Wanted wanted{level_in(arguments), arguments.text("--group"), arguments.text("--object"),
                kinds_in(arguments), RowCondition(arguments.text("--where"))};
  wanted.condition.check_fields(event_field_names());
  std::uint64_t most = tail_count(arguments);
  std::uint64_t since = 0;
  EventSource source(context);
  const std::string from = arguments.text("--since");
  if (from.find_first_not_of("0123456789") == std::string::npos) {
    since = arguments.count("--since", 0, std::numeric_limits<std::uint64_t>::max());
  } else {
    since_time(arguments, 0);  // A malformed time is reported before the cluster is asked.
    wanted.not_before = node::rfc3339_utc(since_time(arguments, source.present_ns()));
  }
  if (arguments.given("--node")) return print_event_log(context, arguments, wanted, since);
  EventPrinter printer(context, arguments);
  for (EventPosition last = {since};; most = std::numeric_limits<std::uint64_t>::max()) {
    for (const json::object& event : read_events(source, wanted, most, last)) {
      printer.print(event);
    }
    if (!follow) return 0;
    if (source.wait_after(last.number) && is_lost(source, last)) {
      context.output().message(
          "The cluster has returned to an earlier state. Its new events follow.");
      wanted.not_before = last.time + "+";  // This sorts after that time and before any later one.
      last = {};
    }
  }
}

}  // namespace

std::vector<Verb> event_verbs() {
  return {
      {"events",
       "Print the cluster events, one per line, even without quorum",
       {option("--since", "NUMBER",
               "Print only the events after this event number or this time in UTC, or those of a recent period "
               "such as 10m or 2h",
               "0"),
        option(
            "--level", "LEVEL",
            "Print only events of this severity or higher: critical, error, warning or information",
            "information"),
        option("--group", "VM", "Print only the events of this VM and its group"),
        option("--object", "PATTERN",
               "Print only the events of the objects that match, such as `node/HV01` or `web-*`"),
        option("--kind", "KINDS",
               "Print only the events of these kinds or Windows event IDs, separated by commas"),
        where_option(), select_option(),
        option("--tail", "COUNT", "Print only the last events that match"),
        option("--node", "NODE",
               "Print the Windows event log of this node instead. This also works without quorum"),
        flag("-f,--follow", "Keep running and print each new event")},
       "  failsim events\n  failsim events --level error --since 2h\n"
       "  failsim events --kind node-state,1069 --tail 20 -o csv\n"
       "  failsim events --group web --follow\n  failsim events --node node-2 --level critical\n",
       events}};
}

}  // namespace failsim::cli
