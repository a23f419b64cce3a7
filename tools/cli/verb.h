// A verb of the command line, declared once: its words, its arguments, its help and what it does.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/time.h"
#include "cluster/proto/command.pb.h"
#include "cluster/request/typed.h"
#include "tools/cli/context.h"

namespace failsim::cli {

inline constexpr std::array<std::string_view, 6> kGlobalOptionsWithValue = {
    "--dir", "--cluster", "-o", "--output", "--time-limit", "--request-id"};

struct Argument {
  enum class Kind {
    kPositional,
    kOptionalPositional,
    kSomePositionals,     // one or more of them, as the last
    kRepeatedPositional,  // any number of them, as the last
    kOption,
    kOptionalOption,
    kRepeatedOption,
    kFlag
  };
  Kind kind;
  std::string name;   // "VM", "--memory" or "-n,--nodes"
  std::string value;  // what an option takes, for the help: "SIZE"
  std::string help;
  std::string fallback;  // the value when it is not given

  // Returns the name by which Arguments knows it: "--nodes" for "-n,--nodes".
  std::string key() const { return name.substr(name.find(',') + 1); }
};

Argument positional(std::string name, std::string help);
Argument optional_positional(std::string name, std::string help);
Argument some_positionals(std::string name, std::string help);
Argument repeated_positional(std::string name, std::string help);
Argument option(std::string name, std::string value, std::string help, std::string fallback = "");
// The value may be left out: the option then has none.
Argument optional_option(std::string name, std::string value, std::string help);
Argument repeated_option(std::string name, std::string value, std::string help);
Argument flag(std::string name, std::string help);

// What was typed, by the name of the argument ("-n,--nodes" is "--nodes" here). The typed forms end
// in a usage error that names the argument.
class Arguments {
 public:
  void set(const std::string& name, std::vector<std::string> values) {
    given_[name] = std::move(values);
  }
  void set_fallback(const std::string& name, std::string value) {
    fallbacks_[name] = std::move(value);
  }

  // The same with this one value.
  Arguments with(const std::string& name, const std::string& value) const {
    Arguments one = *this;
    one.set(name, {value});
    return one;
  }

  bool given(const std::string& name) const { return given_.contains(name); }
  bool flag(const std::string& name) const { return given(name); }
  const std::vector<std::string>& all(const std::string& name) const;
  // The value or the fallback.
  std::string text(const std::string& name) const;
  std::uint64_t size(const std::string& name) const;
  std::uint64_t rate(const std::string& name) const;
  Duration duration(const std::string& name) const;
  std::uint64_t count(const std::string& name, std::uint64_t minimum, std::uint64_t maximum) const;

 private:
  std::map<std::string, std::vector<std::string>> given_;
  std::map<std::string, std::string> fallbacks_;
};

// The name of an argument that takes the words after "--" as they are, to run them as a command.
inline constexpr const char* kCommandArgument = "COMMAND";

// Returns I and N of --shard I/N.
std::pair<std::uint64_t, std::uint64_t> shard_in(const Arguments& arguments);

// Returns the Unix time of --since, or 0 if it was not given. A duration counts back from `now_ns`.
std::int64_t since_time(const Arguments& arguments, std::int64_t now_ns);
// Returns the value of --tail, or the largest number if it was not given.
std::uint64_t tail_count(const Arguments& arguments);

// The arguments of a command that cluster/request/commands.h declares, and then more.
std::vector<Argument> arguments_of(const std::string& verb, std::vector<Argument> more);
// Returns such a command with the arguments that were given.
request::Typed command_typed(const std::string& verb, const Arguments& arguments);
// The request that was typed. What makes no sense is a usage error.
pb::Request request_typed(Context& context, const std::string& verb, const Arguments& arguments);

// What is left to do of something that was begun; returns the exit status.
using Finish = std::function<int()>;
// Begins the command `verb` for each of its targets (targets.h), then finishes all of them. A
// failure for one object does not stop the others, and the exit status is that of the first
// failure.
int for_each_of(Context& context, const std::string& verb, const Arguments& arguments,
                const std::string& name, const std::function<Finish(const Arguments&)>& begin);

// Waits for the task unless --no-wait, and shows it. `done` is the sentence for people.
int finish_task(Context& context, bool waits, std::uint64_t id, const std::string& done);

struct Verb {
  std::string path;  // "vm create"
  std::string help;  // one line
  std::vector<Argument> arguments;
  std::string examples;                                // one a line
  std::function<int(Context&, const Arguments&)> run;  // the exit status; empty for a mere group
};

// The verb of a declared request that names one or more objects: it asks, waits for the task, and
// prints the name of the object and `done`.
Verb task_verb(const std::string& verb, const std::string& help, const std::string& done,
               const std::string& example);

// The verb "CLASS list", which is a short form of "object list CLASS".
Verb class_list_verb(const std::string& type, const std::string& help);

// The families, each in a file of its own.
std::vector<Verb> cluster_verbs();
std::vector<Verb> snapshot_verbs();
std::vector<Verb> status_verbs();
std::vector<Verb> log_verbs();
std::vector<Verb> wait_verbs();
std::vector<Verb> watch_verbs();
std::vector<Verb> remote_verbs();
std::vector<Verb> powershell_verbs();
std::vector<Verb> power_verbs();
std::vector<Verb> node_verbs();
std::vector<Verb> vm_verbs();
std::vector<Verb> guest_verbs();
std::vector<Verb> program_verbs();
std::vector<Verb> hardware_verbs();
std::vector<Verb> volume_verbs();
std::vector<Verb> migrate_verbs();
std::vector<Verb> property_verbs();
std::vector<Verb> policy_verbs();
std::vector<Verb> incident_verbs();
std::vector<Verb> time_verbs();
std::vector<Verb> quorum_verbs();
std::vector<Verb> network_verbs();
std::vector<Verb> upgrade_verbs();
std::vector<Verb> backup_verbs();
std::vector<Verb> whatif_verbs();
std::vector<Verb> group_verbs();
std::vector<Verb> task_verbs();
std::vector<Verb> job_verbs();
std::vector<Verb> object_verbs();
std::vector<Verb> event_verbs();
std::vector<Verb> fault_verbs();
std::vector<Verb> fault_inject_verbs();
std::vector<Verb> run_verbs();
std::vector<Verb> sweep_verbs();
std::vector<Verb> matrix_verbs();
std::vector<Verb> simulate_verbs();
std::vector<Verb> replay_verbs();
std::vector<Verb> scenario_verbs();
Verb scenario_record_verb();
std::vector<Verb> check_verbs();
std::vector<Verb> explore_verbs();
std::vector<Verb> demo_verbs();
std::vector<Verb> shell_verbs();

const std::vector<Verb>& all_verbs();

}  // namespace failsim::cli
