#include "tools/windows/gateway/shell/shutdown.h"

#include <algorithm>
#include <set>

#include "tools/backend/client/computers.h"
#include "tools/backend/client/fault_rows.h"
#include "tools/backend/client/nodes.h"
#include "tools/base/spawn.h"

namespace failsim::remote {
namespace {

bool is_power_command(const json::array& words) {
  constexpr std::string_view kVerbs[] = {"node start",           "node stop",     "node restart",
                                         "node cancel-shutdown", "cluster start", "cluster stop"};
  return words.size() >= 2 &&
         std::ranges::count(kVerbs, cli::plain(words[0]) + " " + cli::plain(words[1])) != 0;
}

// The supervisor is asked, because it answers even if no node is running.
void require_faults_enabled(const cli::ClusterDirectory& directory) {
  try {
    cli::supervised_faults(directory);
  } catch (const cli::Failure& failure) {
    if (failure.error.code != Code::kInvalidState) throw;
    cli::fail(
        Code::kAccessDenied,
        "Access is denied: remote clients may not stop or start nodes. " + failure.error.message,
        failure.error.next);
  }
}

// The supervisor publishes the states of the computers, so this wait sends no request.
void await_computers(const cli::ClusterDirectory& directory, const json::object& request) {
  constexpr std::uint64_t kLongestWaitSeconds = 86'400;
  const auto description = directory.description();
  if (!description) cli::fail(Code::kNotFound, "The cluster is gone.", "");
  std::set<NodeId> nodes;
  for (const json::value& name : cli::array_in(request, "awaited"))
    nodes.insert(cli::node_number(directory, cli::plain(name)));
  const auto is_on = [&directory](NodeId node) {
    return cli::computer_status(directory, node).state == node::ComputerState::kOn;
  };
  const std::chrono::seconds limit(
      std::min(cli::number_in(request, "seconds"), kLongestWaitSeconds));
  cli::Client client(directory, *description, limit);
  if (!cli::poll_until_true(client, limit, [&] { return std::ranges::all_of(nodes, is_on); }))
    cli::fail(Code::kTimeout, "The computers did not start in time.", "");
}

}  // namespace

json::value request_shutdown(const Access& access, const json::object& request) {
  access.require(Role::kBreak);
  require_faults_enabled(access.directory());
  if (request.contains("awaited")) await_computers(access.directory(), request);
  if (!request.contains("words")) return json::object();
  const json::array& words = cli::array_in(request, "words");
  if (!is_power_command(words))
    cli::fail(Code::kAccessDenied, "This command does not stop or start a computer.", "");
  // The command line refuses a second --dir, and --cluster beside it.
  std::vector<std::string> line = {cli::command_line_program(), "--dir", access.directory().path(),
                                   "--output", "json"};
  for (const json::value& word : words) line.push_back(cli::plain(word));
  const Result<cli::Finished> finished = cli::run_and_capture(line);
  if (!finished) cli::fail(finished.error());
  if (finished.value().has_succeeded) return json::object();
  const std::string& printed = finished.value().printed;
  const auto answer =
      cli::parse_object(printed.substr(std::min(printed.rfind(R"({"error":)"), printed.size())));
  cli::fail(answer ? cli::error_from_json(answer->at("error").as_object())
                   : Error{Code::kOperationAborted, printed, ""});
}

}  // namespace failsim::remote
