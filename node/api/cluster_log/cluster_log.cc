#include "node/api/cluster_log/cluster_log.h"

#include "cluster/windows_log/node_log.h"
#include "node/api/cluster_log/sections.h"
#include "node/model/classes.h"

namespace failsim::node::cluster_log {
namespace {

constexpr std::uint32_t kFirstBuildWithSections = 14393;  // This is Windows Server 2016.

struct EventSection {
  std::string_view log;
  std::string_view title;
  std::string_view prefix;
};
constexpr EventSection kEventSections[] = {
    {"System", "System", "[System] "},
    {"Microsoft-Windows-FailoverClustering/Operational",
     "Microsoft-Windows-FailoverClustering/Operational logs", "[Operational] "}};

void write_summary(LogWriter& log, const model::Snapshot& snapshot, const Options& options,
                   std::int64_t now) {
  const ClusterState& state = snapshot.state;
  log.section("Cluster");
  log.line("Build Number " + std::to_string(model::windows_release(state).build));
  log.line("UTC = localtime + time zone offset;the time zone offset of this machine is " +
           std::to_string(-options.utc_offset / (60 * kSecond)) + " minutes");
  log.line(std::string("The logs were generated using ") +
           (options.uses_local_time ? "local time." : "Coordinated Universal Time (UTC)."));
  log.line("The current time is " + log.time_text(now));
  log.line("Current node: name (" + state.names().node(snapshot.computer) + ") id (" +
           std::to_string(snapshot.computer) + ")");
  if (state.cluster().first_event() > 1) log.line("The oldest events have been discarded.");
}

void write_event_logs(LogWriter& log, const std::vector<WindowsLogEntry>& entries) {
  constexpr const char* kLevels[] = {"", "DBG", "ERR", "WARN", "INFO"};  // Critical is DBG.
  for (const EventSection& section : kEventSections) {
    log.section(section.title);
    for (const WindowsLogEntry& entry : entries) {
      if (entry.event->origin.log != section.log) continue;
      log.entry({entry.wall_time_ns, entry.source == nullptr ? 0 : entry.source->number()},
                kLevels[static_cast<std::size_t>(entry.event->level)], entry.message,
                section.prefix);
    }
  }
}

}  // namespace

std::string text_of(const model::Snapshot& snapshot, const Computers& computers,
                    const std::vector<LocalEvent>& local, const Options& options) {
  const std::int64_t now = snapshot.now() + snapshot.state.cluster().passed_ns();
  LogWriter log(snapshot.computer, options.span == 0 ? 0 : now - options.span,
                options.uses_local_time ? options.utc_offset : 0);
  const std::vector<WindowsLogEntry> entries =
      windows_log(snapshot.state, snapshot.computer, local);
  if (model::windows_release(snapshot.state).build >= kFirstBuildWithSections) {
    write_summary(log, snapshot, options, now);
    if (options.has_tables) write_tables(log, snapshot, computers);
    write_event_logs(log, entries);
    log.section("Cluster Logs");
  }
  write_trace(log, snapshot, entries);
  return log.take();
}

}  // namespace failsim::node::cluster_log
