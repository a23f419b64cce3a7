// Describes a request of the swept program by what it asks, so that it is recognised in every run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "cluster/base/names.h"
#include "tools/base/json.h"

namespace failsim::cli::sweep {

// The place in the program that sent a request. A field is empty if the client does not report it.
struct Origin {
  std::string script = {};
  std::uint64_t line = 0;
  std::string cmdlet = {};

  bool operator==(const Origin&) const = default;
};

// A request is a change, a power action, a read, or none of these, such as an entry in a log.
// Changes and power actions together are the actions of a program.
struct Request {
  std::string operation;  // A WMI method has the operation of the HTTP API that does the same.
  bool is_change = false;
  bool is_power_action = false;  // It is a command such as `failsim node kill`.
  bool is_read = false;
  bool is_nested = false;  // A command sent it that is itself an action, such as `node stop`.
  // An action is named by its operation and its objects: "pauseNode/HV02". A run appends "@2" to
  // the second such action. A read is named by its kind, and a run appends "@2" after the first
  // action,
  // "@3" after the second, and so on. A name contains neither ':' nor '+', and no ID of a task.
  std::string name;
  std::string title;  // An example is "node pause HV02 --drain".
  std::string line;   // This has the method, the target and the beginning of the body.
  std::vector<std::string> objects;
  // These are all texts in the body, and the words that say what it does, such as "drain". They are
  // case-folded.
  std::set<std::string> words;
  std::string arguments;  // This is the body.
  std::string id;         // This is the header Request-Id.
  Origin origin;
  std::string command;  // If the command line sent it, this is a text such as "failsim vm list".
  std::string process;  // This then identifies the command's process, and differs between runs.
  // The program's own HTTP client sent it, whose timeouts follow the clock of the run.
  bool is_direct = false;
  std::string caller;  // Only a failed call has this name of its cmdlet or command.

  std::string node;  // This node received it, or is the object of the power action.
  std::string leader;
  // These nodes had no running Cluster service when an action arrived, and when it was answered.
  std::set<std::string> stopped_before;
  std::set<std::string> stopped_after;
  bool boots = false;  // The power action starts or restarts a computer, not only its service.

  std::size_t position = 0;      // This many actions arrived before it.
  std::uint64_t last_event = 0;  // This was the number of the newest event when it arrived.
  std::int64_t time_ns = 0;      // The sweep let it through at this time.
  std::int64_t answered_ns = 0;
  // This is the node's HTTP status, the sweep's if the request was not served, or 0 without either.
  unsigned status = 0;
  bool is_served = true;  // Otherwise, the sweep has answered in the place of the node.
  std::string refusal;    // These two are the name and the message of the error.
  std::string message;
  std::uint64_t task = 0;

  bool is_action() const { return is_change || is_power_action; }
};

// `message` is a node's first message about the request (node/api/interception.h). Clients may
// call a node node-2, but the result has its own name.
Request describe_request(const json::object& message, const ClusterNames& names);

// Describes the change that a cmdlet or a command has failed to make, perhaps before it could send
// a request. `note` is a line of program/missing_commands.h.
Request describe_failed_call(const json::object& note, const ClusterNames& names);

// Returns the cmdlet or the command that has sent the request, or an empty text.
std::string caller_of(const Request& request);

// Names a read after the cmdlet or the command that sent it, if it has one. All requests that such
// a caller needs are then one kind of read.
void name_read(Request& request);

// Returns the name without the number after '@'.
std::string unnumbered_name(const Request& request);

}  // namespace failsim::cli::sweep
