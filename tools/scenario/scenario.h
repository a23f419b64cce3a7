// A scenario: a cluster, what people do to it, what breaks, and what has to come of it. The same
// file runs in virtual time and on real processes, with the same verdict.
//
// This is the parsed form. It is written by hand (tests/scenarios), recorded from an interactive
// session, or drawn from a seed by the search, which also makes it smaller; all are run by the same
// runners. docs/reference/scenarios.md describes the language.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "cluster/base/names.h"
#include "cluster/base/ring.h"
#include "cluster/base/time.h"
#include "cluster/fault/order.h"
#include "cluster/proto/command.pb.h"
#include "cluster/proto/state.pb.h"
#include "tools/base/problem.h"
#include "tools/scenario/action.h"
#include "tools/scenario/condition.h"

namespace failsim::whatif {
struct ClusterFile;
}  // namespace failsim::whatif

namespace failsim::scenario {

inline constexpr std::size_t kLongestFile = std::size_t{1} << 20;
inline constexpr std::uint64_t kMostNodes = 16;  // unless it is virtual-only
inline constexpr std::uint64_t kMostWriters = 8;

// What clusters of scenarios are born with unless their settings say otherwise or they name a
// profile: a node is Down after 750 ms of silence. Everything else is at its default.
inline const std::map<std::string, std::string> kSettings = {{"SameSubnetDelay", "250"},
                                                             {"SameSubnetThreshold", "3"}};

// The cluster, and what the virtual world is made of. On processes the machine decides the latter.
struct Topology {
  std::uint32_t nodes = 3;
  ClusterNames names;  // The initial names of the nodes, sites and networks.
  Position nodes_position;
  std::uint64_t node_memory_bytes = std::uint64_t{4} << 30;
  // The node that leads the log when the steps begin; empty: any. Leaders that are not it are
  // stopped for a while before there are VMs.
  std::string leader;
  Position leader_position;
  // Cluster properties at birth, beside those of kSettings.
  std::map<std::string, std::string> settings;

  std::string witness;  // "share" or "disk"; empty if the cluster has no witness
  // Virtual only.
  Duration link_delay_min = 200 * kMicrosecond;
  Duration link_delay_max = 1 * kMillisecond;
  std::uint32_t link_loss_per_mille = 0;
  std::uint32_t link_duplicate_per_mille = 0;
  std::uint64_t link_bytes_per_second = std::uint64_t{1} << 30;
  Duration disk_sync_min = 100 * kMicrosecond;
  Duration disk_sync_max = 2 * kMillisecond;
  Duration guest_quantum = 10 * kMillisecond;
  std::uint64_t prepare_bytes_per_second = std::uint64_t{1} << 30;  // how long Setup takes
  std::uint64_t compact_every = 10'000;
};

// A property of a VM or of its group, which is set before the VM starts.
struct VmProperty {
  std::string name;
  std::string value;
};

// A VM that exists, and runs if `start`, before the first step.
struct Vm {
  std::string name;
  std::string owner;  // a node's name; empty: the cluster places it
  pb::VmConfig config;
  bool start = true;
  Position position;
  std::vector<VmProperty> properties;
  // The other options of `vm create`. The name, owner, start and configuration are not set here.
  pb::Request::CreateVm options = {};
};

// The cluster file or CSV files from which the cluster starts, instead of being empty.
struct Import {
  std::vector<std::string> paths;
  std::shared_ptr<const whatif::ClusterFile> cluster;  // It is null without an import.
  std::vector<std::string> warnings;
};

// ---- Steps --------------------------------------------------------------------------------------

// An operator's action must be accepted, may be refused, or must be refused with a code.
struct Do {
  Action action;
  enum class Answer { kAccepted, kAny, kRefused } answer = Answer::kAccepted;
  std::string code;  // kRefused: the symbolic name, "ERROR_INVALID_STATE"; empty: any error
  std::string label = {};  // task(LABEL) and job(LABEL) mean the task that the command has started.
};
struct Inject {
  fault::Order order;
  std::string label;  // for Heal; may be empty
};
struct Heal {
  std::string label;  // empty: all
};
// Holds at once or within the time.
struct Expect {
  Condition condition;
  Duration within = 0;
};
// Holds now and for all of the time, or until the next `steps` steps have ended.
struct Hold {
  Condition condition;
  Duration throughout = 0;
  std::size_t steps = 0;  // if not 0, `throughout` is 0
};
// Time passes.
struct Pause {
  Duration duration = 0;
};

using Effect = std::variant<Do, Inject, Heal, Expect, Hold, Pause>;

// Steps are performed one after another: each begins when its trigger holds and the step before has
// ended. Do ends with the answer, not with the task, or at once if any answer will do; Inject at
// once; Expect when the condition holds; Hold and Pause after their time.
struct Step {
  std::optional<Time> at;         // not before this time since the cluster was ready; never falls
  std::optional<Condition> when;  // not before this holds ...
  Duration when_within = 30 * kSecond;  // ... which has to happen in time (else: inconclusive)
  Effect effect;
  Position position;
};

// Runs beside the steps: whenever the condition becomes true (at most `times` times), after a
// delay. One whose condition never came is fine, unless it has a fault.
struct Reaction {
  Condition when;
  Duration delay = 0;
  std::uint32_t times = 1;
  Effect effect;  // Do, Inject or Heal
  Position position;
};

// ---- The whole ----------------------------------------------------------------------------------

struct Scenario {
  // The file begins with `failsim: 1`. Only the advice after a failure depends on this.
  bool names_version_1 = false;
  std::string file;      // where it was read from; empty if it was not
  std::string name;      // `given_name`, or else that of its folder or file
  std::string sentence;  // the first line of `description`, or else of its README
  std::string given_name;  // the key `name`
  std::string description;
  std::uint64_t seed = 1;
  Topology topology;
  Import imported;
  std::vector<std::string>
      simulation_keys;            // The file has these keys, which tune only the simulation.
  std::vector<Problem> warnings;  // These are about keys that other keys make ineffective.
  std::vector<Vm> vms;
  std::uint32_t writers = 0;  // clients that write and read back unique property values (S7)
  std::vector<Step> steps;
  std::vector<Reaction> reactions;
  // After the last step: faults are healed, and within this time the cluster has to be whole (L1,
  // L2, ...). 0: not asked.
  Duration recovery = 20 * kSecond;
  // Nodes that stay broken in the recovery: the liveness of a damaged but sufficient core.
  std::vector<std::string> left_broken;
  Position left_broken_position;
  bool virtual_only = false;  // with the reason in the README
  std::string plant;          // a planted mistake, in builds that have them
  Position plant_position;
};

// Returns the condition of an Expect or a Hold, and null for any other effect.
const Condition* condition_in(const Effect& effect);

// These three cover the steps and the reactions.
std::vector<const Effect*> effects_of(const Scenario& scenario);
std::vector<const Action*> actions_of(const Scenario& scenario);
std::vector<const Condition*> conditions_of(const Scenario& scenario);

// The nodes that a scenario has if all its `node add` steps succeed.
struct AllNodes {
  NodeId last = kNoNode;
  ClusterNames names;
};
AllNodes all_nodes(const Scenario& scenario);

}  // namespace failsim::scenario
