// Runs failsim commands for the dashboard. The dashboard performs every action through the command
// line, so the command that it displays is the one that ran.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "node/http/server.h"

namespace failsim::node {

using Words = std::vector<std::string>;  // what follows "failsim"

enum class CommandEffect { kReads, kAsks, kBreaks };
// Returns nothing for commands that the dashboard may not run: those that name files or other
// clusters.
std::optional<CommandEffect> effect_of(const Words& words);

struct Printed {
  int exit = 0;
  std::string output;
  std::string messages;
};
// Returns the exit code and the message that the command line would produce for `error`.
Printed printed_of(const Error& error);

// Returns the path of the command line of this build or installation.
std::string command_line_program();

class Commands {
 public:
  using Done = std::function<void(const Printed&)>;
  struct Config {
    std::string program;
    std::string directory;  // of the cluster
    std::string network;    // the file of the network namespace to run in; empty: ours
    std::function<void(Duration, std::function<void()>)> call_after;
    int most_at_once = 8;
  };

  explicit Commands(Config config) : config_(std::move(config)) {}

  // Runs the command in a process that can outlive this one, because the command may kill this
  // node. Calls `done` exactly once. With `client`, the command has no time limit, and is killed
  // when that client has gone.
  void run(const Words& words, Done done, std::shared_ptr<const Asker> client = nullptr);

 private:
  struct Child;
  int spawn(const Words& words, Child& child) const;
  void await(const std::shared_ptr<Child>& child);

  const Config config_;
  int running_ = 0;
};

}  // namespace failsim::node
