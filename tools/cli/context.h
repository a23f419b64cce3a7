// What every verb is given: the global options, the chosen cluster, and a voice.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "tools/backend/client/client.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/client/output.h"

namespace failsim::cli {

struct GlobalOptions {
  std::string directory;        // --dir, or empty
  std::string cluster;          // --cluster or FAILSIM_CLUSTER, or empty
  bool json = false;            // --output json
  std::string request_id = {};  // --request-id, or empty
  std::chrono::milliseconds time_limit{30'000};
  bool csv = false;  // --output csv
  bool yes = false;  // --yes
};

class Context {
 public:
  explicit Context(const GlobalOptions& options) : options_(options), output_(options.json) {}

  const GlobalOptions& options() const { return options_; }
  Output& output() { return output_; }
  bool json() const { return options_.json; }
  // Prints a result in the chosen format: as JSON, or as a line of text.
  void print(const json::value& data, std::string_view line) {
    json() ? output_.data(data) : output_.line(line);
  }

  // The cluster meant by --dir, --cluster or FAILSIM_CLUSTER, else the only one running.
  ClusterDirectory directory() const;
  // If no cluster is chosen and none runs, this returns the one that stopped last, and says so.
  ClusterDirectory directory_or_last_stopped();
  // Returns the description of directory().
  ClusterDescription description() const;
  // Returns the default names if there is no cluster, so that bad arguments are reported first.
  ClusterNames names() const;
  Client& client();
  // Returns the cluster that stopped last, unless a cluster is running or the options choose one.
  std::optional<ClusterDirectory> last_stopped() const;

  // A command that destroys data calls this first. It throws a usage error if the options choose no
  // cluster, and the only running one is not in the directory of a plain `failsim up`.
  void require_chosen_cluster(const std::string& command) const;

  // Prints a warning before a dangerous step. If a user is at the terminal and has not given --yes,
  // it asks whether to continue, and throws a Failure unless the answer is yes.
  void confirm(const std::string& warning);

 private:
  GlobalOptions options_;
  Output output_;
  std::optional<Client> client_;
};

// Throws a Failure if the directory contains no cluster.
ClusterDescription description_of(const ClusterDirectory& chosen);

inline constexpr const char* kDefaultClusterName = "failsim";

// Where `up` keeps a cluster of this name unless --dir says otherwise.
fs::path default_directory(const std::string& cluster_name);

// Throws a usage error unless a VM may have this name. `migrate cancel` must not mean a VM.
void check_vm_name(const std::string& name);

}  // namespace failsim::cli
