// The commands of `time`.
#include "cluster/base/units.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/operations/clock.h"
#include "tools/base/readable.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// `step_ms` is what this command added, or 0.
int show_clock(Context& context, const json::value& clock, std::uint64_t step_ms) {
  if (context.json()) {
    context.output().data(clock);
    return 0;
  }
  const json::object& row = clock.as_object();
  const std::uint64_t ahead_ms = number_in(row, "advanced_ms");
  const char* const base = context.description().is_virtual ? "virtual" : "real";
  context.output().line(
      (step_ms == 0 ? "Cluster time is "
                    : "Cluster time advanced by " + show_duration_ms(step_ms) + ". It is now ") +
      readable_in(row, "time") +
      (ahead_ms == 0 ? "." : ", " + show_duration_ms(ahead_ms) + " ahead of " + base + " time.") +
      (row.contains("is_paused") && row.at("is_paused").as_bool() ? " The clock is paused." : ""));
  return 0;
}

int show_time(Context& context, const Arguments&) {
  // A read would let a paused clock advance.
  if (context.description().is_virtual)
    return show_clock(context, command_supervisor(context.directory(), {{"command", "time"}}), 0);
  return show_clock(context, context.client().get("/v1/time"), 0);
}

int advance_time(Context& context, const Arguments& arguments) {
  const ApiCall call = call_of(request_typed(context, "time advance", arguments));
  const auto step_ms = static_cast<std::uint64_t>(arguments.duration("TIME") / kMillisecond);
  return show_clock(context, context.client().write(call), step_ms);
}

int run_time(Context& context, const Arguments& arguments) {
  using std::chrono::steady_clock;
  constexpr std::chrono::seconds kBetweenLines(5);
  const std::chrono::nanoseconds duration(arguments.duration("TIME"));
  const auto shown = [](std::chrono::nanoseconds time) {
    return show_duration_ms(static_cast<std::uint64_t>(time.count() / kMillisecond));
  };
  Client& client = context.client();
  if (!client.directory().supervised()) client.get("/v1/status");  // It reports that nothing runs.
  if (!client.description().is_virtual) {
    context.output().message("Real processes cannot skip time, so this takes " + shown(duration) +
                             ". A cluster from 'failsim up --on virtual' can.");
  }
  set_interrupt_note("The cluster keeps running from the time that it has reached.\n");
  Progress progress(!context.json());
  steady_clock::time_point next_line = steady_clock::now() + kBetweenLines;
  const json::object run = let_time_pass(client, duration, [&](std::chrono::nanoseconds passed) {
    const std::string text = shown(std::chrono::floor<std::chrono::seconds>(passed)) + " of " +
                             shown(duration) + " passed";
    progress.draw(text);
    if (progress.on_terminal() || steady_clock::now() < next_line) return;
    progress.phase(text);
    next_line = steady_clock::now() + kBetweenLines;
  });
  progress.clear();
  if (context.json()) context.output().data(run);
  context.output().message("The cluster ran for " + shown(duration) + ".");
  return 0;
}

int set_clock_paused(bool is_paused, Context& context, const Arguments&) {
  const json::object clock = pause_clock(context.client(), is_paused);
  if (context.json()) context.output().data(clock);
  context.output().message(
      is_paused ? "The clock is paused. Time passes only while a client waits for the cluster."
                : "The clock follows real time.");
  return 0;
}

}  // namespace

std::vector<Verb> time_verbs() {
  return {
      {"time",
       "Show or advance cluster time, let time pass, or pause a virtual cluster",
       {},
       "  failsim time advance 2h\n",
       nullptr},
      {"time show", "Show the cluster time", {}, "  failsim time show\n", show_time},
      {"time advance",
       "Advance the cluster time, which is the clock for policies such as failback windows. "
       "Advancing the time does not affect heartbeats, leases or migrations",
       arguments_of("time advance", {}), "  failsim time advance 2h\n", advance_time},
      {"time run",
       "Let time pass, with everything that happens in it. A virtual cluster skips ahead",
       {positional("TIME", "How much time passes, for example 2h")},
       "  failsim time run 2h\n",
       run_time},
      {"time pause",
       "Pause the clock of a virtual cluster, so that time passes only while a client waits for "
       "the cluster",
       {},
       "  failsim time pause\n",
       std::bind_front(set_clock_paused, true)},
      {"time resume",
       "Let the clock of a virtual cluster follow real time again",
       {},
       "  failsim time resume\n",
       std::bind_front(set_clock_paused, false)},
  };
}

}  // namespace failsim::cli
