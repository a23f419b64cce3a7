#include "tools/scenario/processes/process_actions.h"

#include <sys/wait.h>

#include "cluster/migration/job.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/launcher.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/base/spawn.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/processes/action_requests.h"
#include "tools/scenario/run/commands.h"

namespace failsim::cli {
namespace {

class ProcessTarget final : public scenario::CommandTarget, private SupervisedCluster {
 public:
  ProcessTarget(Client& client, const NewestJobs& jobs)
      : SupervisedCluster(client), api_(client), jobs_(jobs) {}

  control::Cluster& cluster() override { return *this; }
  void require(const ObjectName& object) override { row_of(object); }
  bool is_down() const override { return !api_.directory().processes(); }

  Task<pb::Reply> send(scenario::Action action) override {
    const auto newest_job = [this](const std::string& vm) {
      return jobs_.contains(vm) ? jobs_.at(vm) : 0;
    };
    const Result<ApiCall> call = api_call_of(action, newest_job, names());
    if (!call) fail(call.error());
    pb::Reply reply = reply_in(api_.write(call.value()));
    // A step that does not wait for the job's state has succeeded once its request is accepted.
    if (call.value().body.contains("no_wait") &&
        return_value_of(reply.return_value()) == ReturnValue::kTransitionStarted)
      reply.clear_return_value();
    co_return reply;
  }

  bool is_on_node(const ObjectName& object, const std::string& node) override {
    const json::object row = row_of(object);
    return text_in(row, "owner_node") == names().canonical(node) && is_null_in(row, "job_id"_opt);
  }

  Task<> take_down() override {
    cli::take_down(api_.directory());
    co_return;
  }

 private:
  control::InjectedFault inject(const fault::Order& order) override {
    return SupervisedCluster::inject(scenario::fault_to_inject(order));
  }

  json::object row_of(const ObjectName& object) {
    const std::string kind(failsim::name(object.kind));
    return api_.get("/v1/" + kind + "s/" + percent_encoded(object.name)).as_object();
  }

  Client& api_;
  const NewestJobs& jobs_;
};

}  // namespace

pb::Reply perform_action(const scenario::Action& action, const NewestJobs& jobs, Client& client) {
  ProcessTarget target(client, jobs);
  return scenario::perform_command(target, action).get();
}

// The runner has threads by now, so it cannot fork a supervisor. It runs `failsim up` instead.
std::future<pb::Reply> bring_up(const ClusterDirectory& directory, bool netns) {
  if (directory.supervised()) {
    std::promise<pb::Reply> refused;
    refused.set_value(
        scenario::reply_of({Code::kAlreadyExists, "The cluster is already running.", ""}));
    return refused.get_future();
  }
  std::vector<std::string> command = {fs::read_symlink("/proc/self/exe").string(), "up",
                                      "--output=json", "--dir", directory.path().string()};
  command.emplace_back("--exit-with=parent");
  if (netns) command.emplace_back("--netns");
  const pid_t supervisor = spawn(command, directory.supervisor_log());
  return std::async(std::launch::async, [directory, supervisor] {
    const auto is_ready = [&directory] { return fs::exists(directory.endpoints_file()); };
    poll_until_true(2 * kActionLimit,
                    [&] { return is_ready() || ::waitpid(supervisor, nullptr, WNOHANG) != 0; });
    if (is_ready()) return pb::Reply();
    return scenario::reply_of(
        {Code::kTimeout, "The cluster did not come up: " + last_line(directory.supervisor_log()),
         ""});
  });
}

}  // namespace failsim::cli
