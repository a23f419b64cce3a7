// The page does everything by the command line, so the command it shows is the one that ran.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/error.h"
#include "cluster/time.h"

namespace failsim::node {

using Words = std::vector<std::string>;  // what follows "failsim"

enum class CommandEffect { kReads, kAsks, kBreaks };
// Nothing for a verb that the page may not run: those that name files, or other clusters.
std::optional<CommandEffect> effect_of(const Words& words);

struct Printed {
  int exit = 0;
  std::string output;
  std::string messages;
};
// As the command line would end in this error.
Printed printed_of(const Error& error);

class Commands {
 public:
  using Done = std::function<void(const Printed&)>;
  struct Config {
    std::string program;
    std::string directory;  // of the cluster
    std::string network;    // the file of the network namespace to run in; empty: ours
    std::function<void(Duration, std::function<void()>)> call_after;
  };

  explicit Commands(Config config) : config_(std::move(config)) {}

  // In a process that outlives this one, which it may be told to kill. Calls back exactly once.
  void run(const Words& words, Done done);

 private:
  struct Child;
  int spawn(const Words& words, Child& child) const;
  void await(const std::shared_ptr<Child>& child);

  const Config config_;
  int running_ = 0;
};

}  // namespace failsim::node
