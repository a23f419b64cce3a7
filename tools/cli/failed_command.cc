#include "tools/cli/failed_command.h"

#include <cstdlib>
#include <fstream>

#include <boost/json/serialize.hpp>

#include "cluster/vm/lifecycle.h"
#include "node/api/routes.h"
#include "tools/analysis/sweep/program/missing_commands.h"
#include "tools/backend/client/cluster_clock.h"
#include "tools/backend/client/http.h"

namespace failsim::cli {
namespace {

// Returns an empty text unless the verb requests a change.
std::string changing_operation(const std::string& verb) {
  if (verb == "property set") return "setProperty";
  if (verb.starts_with("vm ") && vm_method_of_verb(verb.substr(3))) return "vmMethod";
  for (const node::HttpRoute& route : node::http_routes()) {
    const bool is_of_verb = route.body == "as " + verb ||
                            (verb.starts_with("node ") &&
                             route.path == "/v1/nodes/{node}/" + verb.substr(verb.find(' ') + 1));
    if (is_of_verb && route.action.verb != node::Verb::kNone) return std::string(route.operation);
  }
  return "";
}

}  // namespace

void note_failed_command(const std::string& verb, const std::string& object, const Error& error) {
  const char* const file = std::getenv(sweep::kMissingVariable);
  const std::string operation = file == nullptr ? "" : changing_operation(verb);
  if (operation.empty()) return;
  const ClusterDirectory directory(fs::path(file).parent_path());
  const std::optional<ClusterDescription> cluster = directory.description();
  if (!cluster) return;
  const json::object note = {
      {"operation", operation},
      {"caller", "failsim " + verb},
      {"object", object},
      {"refusal", code_name(error.code)},
      {"message", error.message},
      {"agent", own_user_agent()},
      {"origin", request_origin()},
      {"time_ns", ClusterClock(directory, cluster->is_virtual).wall_time().count()}};
  if (!(std::ofstream(file, std::ios::app) << json::serialize(note) + "\n" << std::flush))
    fail_errno("Recording a failed command failed", "");
}

}  // namespace failsim::cli
