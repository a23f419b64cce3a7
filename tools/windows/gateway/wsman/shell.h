// One shell of MS-WSMV 3.1.4, and what the responses of all kinds of shell have in common.
#pragma once

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "tools/windows/gateway/shell/hosts.h"
#include "tools/windows/gateway/wsman/envelope.h"

namespace failsim::remote {

// Requests for one shell may be served by several threads at once. They return the body of the
// response, or throw a Fault or a cli::Failure.
class Shell {
 public:
  virtual ~Shell() = default;

  virtual std::string begin_command(const Request& request) = 0;
  virtual std::string receive(const Request& request) = 0;
  virtual void send(const Request& request) = 0;
  virtual void signal(const Request& request) = 0;
  // Ends all commands. It does not wait.
  virtual void close() = 0;
};

// `create` is the request that opens the shell. These throw a Fault. The second one returns before
// PowerShell has started.
std::shared_ptr<Shell> open_command_shell(Hosts& hosts, const Request& create,
                                          const Computer& computer);
std::shared_ptr<Shell> open_remoting_shell(Hosts& hosts, const Request& create,
                                           const Computer& computer);

// Returns how long a Receive request waits for output.
inline std::chrono::nanoseconds receive_time(const Request& request) {
  return std::chrono::nanoseconds(std::min(request.timeout, 60 * kSecond));
}

// Returns how many characters of base64 fit into the response to a Receive request.
inline std::size_t room_for_streams(const Request& request) {
  constexpr std::size_t kAroundStreamsBytes = 4096;
  return request.most_answer_bytes - kAroundStreamsBytes;
}

inline Fault nothing_received() {
  // The Go client looks for the word OperationTimeout.
  return {Fault::kTimedOut, "The command has written nothing within the OperationTimeout."};
}

inline Fault no_such_command() {
  return {Fault::kInvalidParameter, "The shell has no command with that CommandId."};
}

// Adds the attribute CommandId to a tag, unless `id` is empty.
inline std::string of_command(std::string_view tag, const std::string& id) {
  return std::string(tag) + (id.empty() ? "" : " CommandId=\"" + escaped(id) + "\"");
}

// A command is running until it has an exit code.
inline std::string command_state(const std::string& id, std::optional<std::int64_t> exit) {
  const std::string state = std::string(kShell) + "/CommandState/" + (exit ? "Done" : "Running");
  return around(of_command("rsp:CommandState", id) + " State=\"" + state + "\"",
                exit ? leaf("rsp:ExitCode", std::to_string(*exit)) : "");
}

}  // namespace failsim::remote
