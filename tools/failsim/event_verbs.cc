// events: what happened, one line each.
#include <algorithm>
#include <chrono>
#include <limits>

#include "cluster/base/unicode.h"
#include "cluster/event/event_table.h"
#include "node/base/time_text.h"
#include "tools/client/tasks.h"
#include "tools/failsim/verb.h"
#include "tools/watch/event_line.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kFollowWait{2'000};  // Then it looks for a restore.

// What is asked for; everything else is left out.
struct Wanted {
  std::uint64_t least_grave = 4;  // a level: 1 is the gravest
  std::string vm;                 // in any case; empty for all
  std::string not_before;         // as the time of an event is written

  bool matches(const json::object& event) const {
    const bool is_of_group =
        vm.empty() || failsim::folded(text_in(event, "vm")) == failsim::folded(vm) ||
        failsim::folded(text_in(event, "group")) == failsim::folded(vm) ||
        failsim::folded(text_in(event, "object")) == failsim::folded("group/" + vm) ||
        failsim::folded(text_in(event, "object")) == failsim::folded("vm/" + vm);
    return is_of_group && enum_value_in(event, "level") <= least_grave &&
           text_in(event, "time") >= not_before;
  }
};

// A day is told once, before its first event.
class EventLines {
 public:
  void print(Output& output, const json::object& event) {
    const std::string time = text_in(event, "time");  // 2026-12-22T00:30:09.123Z
    const std::size_t t = std::min(time.find('T'), time.size());
    if (day_ != time.substr(0, t)) {
      day_ = time.substr(0, t);
      output.line(day_ + ", UTC");
    }
    output.line(event_line(event));
  }

 private:
  std::string day_;
};

// The last event that was read.
struct EventPosition {
  std::uint64_t number = 0;
  std::string time = {};
};

// Prints the events after `last` and advances it. Returns true if there may be more.
bool print_events(Context& context, const Wanted& wanted, EventLines& lines, EventPosition& last) {
  const json::array events = events_after(context.client(), last.number);
  for (const json::value& value : events) {
    last = {number_in(value.as_object(), "number"), text_in(value.as_object(), "time")};
    if (!wanted.matches(value.as_object())) continue;
    if (context.json()) {
      context.output().data(value);
    } else {
      lines.print(context.output(), value.as_object());
    }
  }
  return events.size() >= kEventPage;
}

// After a restore or a forced quorum, the numbers of the lost events are used again.
bool is_lost(Context& context, const EventPosition& seen) {
  if (seen.time.empty()) return false;
  const json::array again = events_after(context.client(), seen.number - 1);
  if (again.empty()) return true;
  const json::object& event = again.front().as_object();
  return number_in(event, "number") == seen.number && text_in(event, "time") != seen.time;
}

// How long ago that was, by the clock that the events have.
std::string time_before(Context& context, Duration duration) {
  const json::value clock = context.client().get("/v1/time");
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto advanced =
      static_cast<Duration>(number_in(clock.as_object(), "advanced_ms")) * kMillisecond;
  return node::rfc3339_utc(std::chrono::duration_cast<std::chrono::nanoseconds>(now).count() +
                           advanced - duration);
}

std::uint64_t level_in(const Arguments& arguments) {
  const std::string typed = failsim::folded(arguments.text("--level"));
  for (std::uint64_t level = 1; level <= 4; ++level) {
    if (typed == failsim::folded(std::string(name(static_cast<EventLevel>(level))))) return level;
  }
  fail_usage("There is no level \"" + arguments.text("--level") + "\".",
             "Give critical, error, warning or information.");
}

// Prints the Windows event log of one node. `since` is the number of a cluster event.
int print_event_log(Context& context, const std::string& node, const Wanted& wanted,
                    std::uint64_t since) {
  const json::value log = context.client().get("/v1/nodes/" + percent_encoded(node) + "/event-log");
  std::vector<Row> rows;
  std::uint64_t number = 0;
  for (const json::value& value : log.as_array()) {
    const json::object& entry = value.as_object();
    json::object event = object_in(entry, "event");
    number = std::max(number, number_in(event, "number"));
    event["level"] = entry.at("level");
    event["time"] = entry.at("time");
    if ((since != 0 && number <= since) || !wanted.matches(event)) continue;
    if (context.json()) context.output().data(value);
    rows.push_back({text_in(entry, "time"), plain_in(entry, "event_id"),
                    enum_name_in(entry, "level"), plain_in(event, "object"),
                    text_in(entry, "meaning")});
  }
  if (!context.json()) context.output().table({"TIME", "ID", "LEVEL", "OBJECT", "MEANING"}, rows);
  return 0;
}

int events(Context& context, const Arguments& arguments) {
  const bool follow = arguments.flag("--follow");
  if (follow && arguments.given("--node")) {
    fail_usage("--follow cannot be combined with --node.", "Leave one of them out.");
  }
  Wanted wanted{level_in(arguments), arguments.text("--group"), ""};
  std::uint64_t since = 0;
  const std::string from = arguments.text("--since");
  if (from.find_first_not_of("0123456789") == std::string::npos) {
    since = arguments.count("--since", 0, std::numeric_limits<std::uint64_t>::max());
  } else {
    wanted.not_before = time_before(context, arguments.duration("--since"));
  }
  if (arguments.given("--node")) {
    return print_event_log(context, arguments.text("--node"), wanted, since);
  }
  EventLines lines;
  bool more = true;
  for (EventPosition last = {since}; more || follow;) {
    if (!more) events_after(context.client(), last.number, kFollowWait);
    if (follow && is_lost(context, last)) {
      context.output().message(
          "The cluster has returned to an earlier state. Its new events follow.");
      wanted.not_before = last.time + "+";  // This sorts after that time and before any later one.
      last = {};
    }
    more = print_events(context, wanted, lines, last);
  }
  return 0;
}

}  // namespace

std::vector<Verb> event_verbs() {
  return {
      {"events",
       "Print the cluster events, one per line",
       {option("--since", "NUMBER",
               "Print only the events after this event number, or the events of a recent period "
               "such as 10m or 2h",
               "0"),
        option(
            "--level", "LEVEL",
            "Print only events of this severity or higher: critical, error, warning or information",
            "information"),
        option("--group", "VM", "Print only the events of this VM and its group"),
        option("--node", "NODE",
               "Print the Windows event log of this node instead. This also works without quorum"),
        flag("--follow", "Keep running and print each new event")},
       "  failsim events\n  failsim events --level error --since 2h\n"
       "  failsim events --group web --follow\n  failsim events --node node-2 --level critical\n",
       events}};
}

}  // namespace failsim::cli
