#include "tools/cli/context.h"

#include <algorithm>
#include <iostream>
#include <map>

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/object_name.h"
#include "tools/backend/client/registry.h"

namespace failsim::cli {
namespace {

std::string names_of(const std::vector<RunningCluster>& clusters) {
  std::string names;
  for (const RunningCluster& cluster : clusters) {
    names += (names.empty() ? "" : ", ") + cluster.name + " (" + cluster.directory.string() + ")";
  }
  return names;
}

fs::path directory_named(const std::string& name, const std::vector<RunningCluster>& running) {
  std::vector<RunningCluster> matching;
  for (const RunningCluster& cluster : running) {
    if (cluster.name == name) matching.push_back(cluster);
  }
  if (matching.size() == 1) return matching.front().directory;
  if (matching.size() > 1) {
    fail_usage("Several clusters named " + name + " are running: " + names_of(matching) + ".",
               "Choose one with --dir.");
  }
  const fs::path kept = default_directory(name);
  if (fs::exists(kept / "cluster.json")) return kept;
  fail(Code::kNotFound, "There is no cluster named \"" + shortened(name) + "\".",
       "List running clusters: failsim ps");
}

// Only clusters in their default directories can be found.
std::optional<ClusterDirectory> last_stopped_cluster() {
  std::map<fs::file_time_type, ClusterDirectory> clusters;
  std::error_code absent;
  for (const fs::directory_entry& entry : fs::directory_iterator(state_directory(), absent)) {
    const ClusterDirectory directory(entry.path());
    if (!fs::exists(directory.cluster_file(), absent)) continue;
    for (const fs::path& log : {directory.supervisor_log(), directory.node_log(1)})
      clusters.emplace(fs::last_write_time(log, absent), directory);
  }
  return clusters.empty() ? std::nullopt : std::optional(clusters.rbegin()->second);
}

// A script that captures any output, or runs in the background, must never wait for an answer.
bool is_interactive() {
  return ::isatty(STDOUT_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1 &&
         ::tcgetpgrp(STDIN_FILENO) == ::getpgrp();
}

}  // namespace

ClusterDirectory Context::directory() const {
  if (!options_.directory.empty()) {
    return ClusterDirectory(fs::absolute(options_.directory).lexically_normal());
  }
  const std::vector<RunningCluster> running = Registry(state_directory()).running();
  if (!options_.cluster.empty()) {
    return ClusterDirectory(directory_named(options_.cluster, running));
  }
  if (running.size() == 1) return ClusterDirectory(running.front().directory);
  if (running.empty()) {
    fail(Code::kConnectionRefused, "No cluster is running.", "Start one with: failsim up --detach");
  }
  fail_usage("Several clusters are running: " + names_of(running) + ".",
             "Choose one with --cluster or --dir.");
}

std::optional<ClusterDirectory> Context::last_stopped() const {
  const bool has_choice = !options_.directory.empty() || !options_.cluster.empty() ||
                          !Registry(state_directory()).running().empty();
  return has_choice ? std::nullopt : last_stopped_cluster();
}

ClusterDirectory Context::directory_or_last_stopped() {
  const auto stopped = last_stopped();
  if (!stopped) return directory();
  output_.message("No cluster is running. This is the one in " + stopped->path().string() + ".");
  return *stopped;
}

ClusterDescription Context::description() const {
  return description_of(directory());
}

ClusterDescription description_of(const ClusterDirectory& chosen) {
  const std::optional<ClusterDescription> found = chosen.description();
  if (!found) {
    fail(Code::kNotFound, "There is no cluster in " + chosen.path().string() + ".",
         "Create one there with: failsim up --detach --dir " + shell_word(chosen.path().string()));
  }
  return *found;
}

ClusterNames Context::names() const {
  try {
    return directory().names();
  } catch (const Failure&) {
    return {};  // The command reports this failure when it needs the cluster.
  }
}

Client& Context::client() {
  if (!client_) {
    client_.emplace(directory(), description(), options_.time_limit);
    if (!options_.request_id.empty()) client_->set_request_id(options_.request_id);
  }
  return *client_;
}

void Context::require_chosen_cluster(const std::string& command) const {
  if (!options_.directory.empty() || !options_.cluster.empty()) return;
  const fs::path running = directory().path();
  std::error_code absent;
  if (fs::equivalent(running, default_directory(kDefaultClusterName), absent)) return;
  fail_usage("`failsim " + command + "` destroys data, and does not name the cluster " +
                 description().name + " in " + running.string() + ".",
             "If you mean that cluster, add: --dir " + shell_word(running.string()));
}

void Context::confirm(const std::string& warning) {
  output_.message("Warning: " + warning);
  if (options_.yes || options_.json || !is_interactive()) return;
  std::cerr << "Continue? [y/N] " << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  answer = failsim::folded(answer);
  if (answer == "y" || answer == "yes") return;
  fail(Code::kOperationAborted, "Nothing was done.", "--yes skips the question.");
}

fs::path default_directory(const std::string& cluster_name) {
  return state_directory() / cluster_name;
}

void check_vm_name(const std::string& name) {
  if (const auto refused = vm_name_refused(name)) fail_usage(refused->message, refused->next);
}

}  // namespace failsim::cli
