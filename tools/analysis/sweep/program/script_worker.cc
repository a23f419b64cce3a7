#include "tools/analysis/sweep/program/script_worker.h"

#include <csignal>

#include <sys/wait.h>

#include "tools/backend/birth.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli::sweep {
namespace {

json::object worker_settings(const Options& options, const fs::path& folder, bool has_cluster) {
  const ScriptOptions& script = *options.script;
  return {{"directory", folder.string()},
          {"file", fs::canonical(script.file).string()},
          {"arguments", json::array(script.arguments.begin(), script.arguments.end())},
          {"encoding", options.encoding},
          {"run_on", script.run_on},
          {"memory", script.sandbox_memory},
          {"reports", fs::weakly_canonical(fs::absolute(options.runs)).string()},
          {"tries_powershell", !has_cluster}};
}

}  // namespace

ScriptWorker::ScriptWorker(const Options& options, const fs::path& folder, bool has_cluster) {
  process_.id = spawn({remote_executable(), "script"}, folder / "script.log",
                      {.listener = sockets_[0].open_peer().descriptor()},
                      sockets_[1].open_peer().descriptor());
  sockets_[0].send(worker_settings(options, fs::absolute(folder), has_cluster));
  checked(sockets_[0].receive());
}

ScriptWorker::Process::~Process() {
  if (id > 0 && ::kill(id, SIGKILL) == 0) ::waitpid(id, nullptr, 0);
}

json::object ScriptWorker::checked(json::object message) {
  if (!message.contains("error")) return message;
  throw Failure{error_from_json(message.at("error").as_object()),
                message.at("status").to_number<int>()};
}

}  // namespace failsim::cli::sweep
