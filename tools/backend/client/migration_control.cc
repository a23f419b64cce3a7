#include "tools/backend/client/migration_control.h"

#include "cluster/request/commands.h"
#include "tools/backend/client/tasks.h"

namespace failsim::cli {

json::object suspend_or_resume(Client& client, const std::string& vm, RequestedState state) {
  const std::string path = "/v1/vms/" + percent_encoded(vm);
  json::object row = client.get(path).as_object();
  while (state == RequestedState::kSuspend &&
         text_in(row, "migration_status") == name(MigrationState::kSetup)) {
    client.clock().sleep(std::chrono::milliseconds(5));
    row = client.get(path).as_object();
  }
  if (is_null_in(row, "job_id")) fail(request::no_migration_under_way(vm));
  const json::object answer =
      client
          .write("POST", "/v1/jobs/" + plain_in(row, "job_id") + "/request-state-change",
                 {{"requested_state", static_cast<std::uint32_t>(state)}})
          .as_object();
  if (answer.contains("error")) fail(error_from_json(object_in(answer, "error")));
  if (enum_value_in(answer, "return_value") != 0) fail(request::state_not_reached(vm));
  return migration_of_job(client, vm, number_in(row, "job_id"));
}

}  // namespace failsim::cli
