// Writes the requests of the program into a Run, and gives each the name that it has in every run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/analysis/sweep/faults/wait_tracker.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// It does no I/O, and is not thread-safe.
class RequestRecorder {
 public:
  // This refers to a request between its arrival and its end.
  struct Ticket {
    std::uint64_t serial = 0;
    bool is_retry = false;
    std::vector<Request>* list = nullptr;  // It is null if the run does not keep the request.
    std::size_t index = 0;
  };

  explicit RequestRecorder(Run& run) : run_(run) {}

  // Completes the request's name, position and origin.
  Ticket arrived(Request& request);
  // Stores what has become known about the request since its arrival.
  void ended(const Ticket& ticket, const Request& request);

  void saw_event(std::uint64_t number);
  // Adds a line to the timeline.
  void note(std::int64_t time_ns, const std::string& kind, const std::string& text,
            const Origin& origin = {});

 private:
  // A command is a request that sends requests of its own.
  struct OpenCommand {
    bool is_action = false;
    Origin origin;
    std::string process;  // It is empty if a node runs the command.
  };

  void inherit_from_commands(Request& request) const;
  void record_action(Request& request, Ticket& ticket);
  void record_read(Request& request, Ticket& ticket);

  Run& run_;
  WaitTracker waits_{run_.long_waits};
  std::uint64_t last_event_ = 0;
  std::size_t actions_ = 0;
  std::string last_step_;  // This is the title of the last action that was not nested.
  std::map<std::string, std::size_t> occurrences_;
  std::map<std::string, std::size_t> changes_by_id_;
  std::set<std::string> reads_since_action_;
  std::map<std::uint64_t, OpenCommand> open_commands_;  // The key is the ticket's serial number.
};

}  // namespace failsim::cli::sweep
