// The options of `failsim fault sweep` and `failsim run`.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/secrets.h"
#include "tools/analysis/sweep/service/service_file.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli::sweep {

// This is the value of one --answer: TEXT, or PROMPT=TEXT.
struct PromptAnswer {
  // It answers every prompt that contains this, in any letter case. If this is empty, it answers
  // one prompt that no other answer names, in the order of the options, and the last one repeats.
  std::string prompt;
  std::string text;
};

// This is the PowerShell file of --script.
struct ScriptOptions {
  fs::path file;  // The path is as it was typed.
  std::vector<std::string> arguments;
  std::string run_on;  // It is a node, or empty for a management computer.
  std::uint64_t sandbox_memory = 0;
  bool is_strict = false;
};

// This is the PowerShell file of --mocks.
struct Mocks {
  fs::path file;     // The path is as it was typed.
  std::string text;  // It has been converted to UTF-8.
  std::vector<std::string> functions = {};
  std::vector<std::string> programs = {};  // These functions stand for programs.
  std::vector<std::string> modules = {};
};

struct Options {
  using Milliseconds = std::chrono::milliseconds;

  // The subject is a command, a script, or the services of a file.
  std::optional<ServiceFile> service;
  std::vector<std::string> command;
  std::optional<ScriptOptions> script;
  std::vector<PromptAnswer> answers;
  std::optional<Mocks> mocks;
  std::string encoding = "UTF-8";  // of the scripts and mocks without a byte order mark
  // The runs add to the secrets, so they can change even if the options are constant.
  std::shared_ptr<Secrets> secrets = std::make_shared<Secrets>();

  // Creates and starts a cluster whose nodes intercept requests. It must end with this process.
  // A virtual cluster starts at the given Unix time.
  std::function<void(const ClusterDirectory&, std::int64_t start_time_ns)> launch;
  bool is_virtual = false;
  // If this is set, the sweep runs a single cluster there instead of in a temporary directory.
  std::optional<ClusterDirectory> directory;
  std::string setup;  // a shell command, or empty

  std::vector<std::string> expect;  // conditions
  std::vector<std::string> always;
  std::vector<std::string> checks;   // shell commands
  std::vector<std::string> allowed;  // names of findings

  std::optional<Milliseconds> timeout;         // The program has to end within this time.
  std::optional<Milliseconds> fault_duration;  // Without it, each kind of fault has its own.
  Milliseconds time_limit{0};  // This limits requests and the wait for a stable cluster.

  std::vector<std::string> kinds;  // It is empty for the default kinds.
  std::vector<std::string> only;   // names of cases
  bool interrupts = false;
  bool runs_twice = false;
  bool reruns = false;
  bool has_pairs = false;
  bool fails_fast = false;
  std::optional<Milliseconds> budget;
  std::size_t jobs = 1;
  std::uint64_t shard = 1;
  std::uint64_t shards = 1;

  fs::path runs;       // where the directory of the report is created
  std::string replay;  // the words that follow the answers in the command that repeats a run
  // This is the directory of an earlier report, whose baseline is used if it is still valid.
  std::optional<fs::path> recorded;
  std::string imported;  // This is the text of the imported files.
  std::string build;     // This identifies the build of failsim.
};

}  // namespace failsim::cli::sweep
