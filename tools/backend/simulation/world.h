// The virtual world: nodes, network, disks, shared volume and checkers in one event queue.
//
// Everything follows from the seed: the same world told the same things has the same trace, on any
// machine. Faults belong to the world; the members know nothing of them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/names.h"
#include "cluster/base/random.h"
#include "cluster/base/ring.h"
#include "cluster/base/time.h"
#include "cluster/member/apply_cache.h"
#include "node/incident/action_log.h"
#include "tools/backend/prepared_state.h"
#include "tools/backend/simulation/account_audit.h"
#include "tools/backend/simulation/dependency_audit.h"
#include "tools/backend/simulation/disk.h"
#include "tools/backend/simulation/event_queue.h"
#include "tools/backend/simulation/failpoints.h"
#include "tools/backend/simulation/host.h"
#include "tools/backend/simulation/leader_loss_audit.h"
#include "tools/backend/simulation/network.h"
#include "tools/backend/simulation/process.h"
#include "tools/backend/simulation/progress_audit.h"
#include "tools/backend/simulation/restart_audit.h"
#include "tools/backend/simulation/shared_volume.h"
#include "tools/backend/simulation/simulated_power.h"
#include "tools/backend/simulation/trace.h"
#include "tools/check/checker.h"
#include "tools/check/fact.h"

namespace failsim::sim {

// The first of January 2026: where the wall clocks stand at time 0.
inline constexpr std::int64_t kWallTimeOrigin = std::int64_t{1'767'225'600} * kSecond;

struct WorldConfig {
  std::uint64_t seed = 1;
  std::uint32_t nodes = 3;  // more than 64 are a ring (base/ring.h)
  ClusterNames names;
  std::uint64_t node_memory_bytes = std::uint64_t{4} << 30;
  // Of the cluster, at birth: heartbeats every 250 ms, a node is Down after three of them.
  std::vector<std::pair<std::string, std::uint32_t>> properties = {{"SameSubnetDelay", 250},
                                                                   {"SameSubnetThreshold", 3}};
  // Further initial cluster properties, whose values need not be 32-bit numbers.
  std::vector<std::pair<std::string, Value>> typed_properties;
  LinkQuality link;
  DiskQuality disk;
  HostQuality host;
  Index compact_every = 10'000;
  Index check_state_every = 200;
  // From so many nodes on an entry is applied once for all (cluster/member/apply_cache.h). The run
  // is the same either way; where each applies it, S9 also shows that applying is deterministic.
  std::uint32_t apply_cache_from_nodes = 16;
  bool encode_messages = false;  // every message travels as bytes
  Mistakes mistakes;
  std::ostream* trace_lines = nullptr;
  history::Sink* sink = nullptr;  // gets every fact of the run
  // This replaces the memory sizes and the properties above. `nodes` and `names` must agree with
  // it.
  std::optional<pb::Bootstrap> bootstrap;
  cli::PrepareState prepare;  // Without it, the cluster starts empty.
  std::int64_t wall_time_origin = kWallTimeOrigin;
  ProcessListener* listener = nullptr;
};

class World {
 public:
  explicit World(const WorldConfig& config);
  ~World();

  // ---- time ----
  Time now() const { return queue_.now(); }
  void run_until(Time end);
  void run_for(Duration duration) { run_until(now() + duration); }
  // Stops as soon as the condition holds; false if it does not within the time. In a ring it is
  // looked at once a millisecond.
  bool run_until(const std::function<bool()>& condition, Duration at_most);
  EventQueue& queue() { return queue_; }

  // ---- processes ----
  // Without those that were evicted.
  const std::vector<NodeId>& nodes() const { return nodes_; }
  // With them, and with the witnesses: whoever has a machine.
  std::vector<NodeId> members() const;
  bool has(NodeId member) const { return seats_.contains(member) && !seats_.at(member).is_evicted; }
  // As a launcher does: nodes that were added and a witness that was chosen get a machine and are
  // started, nodes that were evicted are never started again. A node that takes over an ID is
  // started as soon as the process of the evicted node has ended.
  void follow_members(const ClusterState& agreed);
  // Gives one member a machine, unless it has one of this generation, and does not start it.
  void admit(NodeId member, std::uint32_t generation, const std::string& name);
  // The member is not started again until it is admitted.
  void retire(NodeId node);
  // Nothing starts where one runs, or where the store is refused. On a computer that is on, this
  // and the next two start only the Cluster service.
  void start(NodeId node) { start(node, {}); }
  // A process that runs there is ended first.
  std::optional<Error> start_forcing_quorum(NodeId node, const Recovered* backup = nullptr);
  void start_preventing_quorum(NodeId node);
  void start_all();
  enum class Evidence {
    kNone,
    kReported
  };  // whether the launcher tells that it reaped the process
  void kill(NodeId node, Evidence evidence = Evidence::kNone);       // kill -9
  void power_off(NodeId node, Evidence evidence = Evidence::kNone);  // with its disk's cache
  void stop(NodeId node);                                            // SIGSTOP
  void cont(NodeId node);
  void leave(NodeId node);
  // Turns the computer on, and leaves its Cluster service stopped.
  void power_on(NodeId node);
  // These end only the Cluster service, with its transfers and the guests that need the lease.
  void stop_service(NodeId node);
  void crash_service(NodeId node, Evidence evidence);
  bool is_on(NodeId node) const { return computer(node) != nullptr; }
  // Returns null if the computer is off. While the service is stopped, the Member is its last copy.
  // The pointer changes whenever the service starts or ends.
  Process* computer(NodeId node) const {
    return seat(node) == nullptr ? nullptr : seat(node)->computer.get();
  }
  // Returns the instance of the first incarnation since the computer booted, or 0 if it is off.
  std::uint32_t boot_of(NodeId node) const;
  // Returns true if the Cluster service runs.
  bool is_running(NodeId node) const { return process(node) != nullptr; }
  bool is_stopped(NodeId node) const;
  // Whether its process runs, is not stopped and is reached by clients.
  bool answers(NodeId node) const {
    return is_running(node) && !is_stopped(node) && is_reachable(node);
  }
  // Whether its process runs, is not stopped and is in contact with a quorum, by its own clock.
  bool has_quorum(NodeId node) const;
  // Null if no process runs there.
  Process* process(NodeId node) const {
    return seat(node) == nullptr ? nullptr : seat(node)->process.get();
  }
  const Member& member(NodeId node) const;
  // Of the running members the one that has committed most, as far as it knows; null if none runs.
  const Member* furthest() const;
  // The recovery epoch of its state, and its commit index.
  static std::pair<std::uint64_t, Index> how_far(const Member& member) {
    return {member.state().cluster().recovery_epoch(), member.log().commit_index()};
  }
  // What was known to the member that had committed most of all whose process has ended.
  struct Memory {
    std::pair<std::uint64_t, Index> committed;  // see how_far(); zeros: none has ended
    ClusterState state;
  };
  const Memory& memory() const { return memory_; }
  // Who leads in the highest term and is not stopped; with kReady only once it has committed an
  // entry of its term. kNoNode if nobody does.
  enum class Leads { kAtAll, kReady };
  NodeId leader(Leads leads) const;

  // ---- evidence (world_evidence.h) ----
  // Whoever kills, freezes or stops a node as an operator would has to note that here.
  void note(incident::ActionNote note);
  // Checks the account of the incidents now. The world also does so by itself from time to time.
  void audit_account() { account_audit_.read_account(); }
  const incident::ActionLog& actions() const { return actions_; }
  std::int64_t wall_time() const { return config_.wall_time_origin + now(); }

  // ---- clients ----
  bool is_reachable(NodeId node) const { return seats_.at(node).client_cuts == 0; }
  // False if nobody listens there or no client reaches it. The answer may never come.
  bool ask(NodeId node, const pb::Request& request, Process::Replied replied);
  // `answered` may look at the member's state, and must not call into the world.
  bool read(NodeId node, Process::ReadAnswered answered);

  // ---- the rest of the world ----
  node::Power& power() { return power_.power(); }
  const node::Power& power() const { return power_.power(); }
  // Returns true if, without a fault, no message is lost and neither links nor disks are slow.
  bool is_built_reliable() const;
  Network& network() { return network_; }
  // Returns when a message of the node last reached another node.
  Time last_arrival_from(NodeId node) const { return dependency_audit_.last_arrival_from(node); }
  SharedVolume& volume() { return volume_; }
  Disk& disk(NodeId node) { return *seats_.at(node).disk; }
  // The clock of the node's machine and what is wrong with it. After a change of the clock:
  // clock_changed().
  Machine& machine(NodeId node) { return seats_.at(node).machine; }
  void clock_changed(NodeId node);
  DirtyRates& dirty_rates() { return dirty_rates_; }
  Failpoints& failpoints() { return failpoints_; }
  Breakpoints& breakpoints() { return breakpoints_; }
  // Cuts are counted: clients reach the node again when each is taken back.
  bool speaks_another_version(NodeId node) const {
    return seat(node) != nullptr && seat(node)->machine.other_versions > 0;
  }
  void cut_clients(NodeId node) { ++seats_.at(node).client_cuts; }
  void heal_clients(NodeId node) { --seats_.at(node).client_cuts; }
  history::Checker& checker() { return checker_; }
  const history::Checker& checker() const { return checker_; }
  Trace& trace() { return trace_; }
  // Includes the nodes that follow_members() has seen.
  const ClusterNames& names() const { return names_; }
  const pb::Bootstrap& bootstrap() const { return bootstrap_; }
  // Cuts both directions between every node of one side and every node of the other.
  void partition(const std::vector<NodeId>& one, const std::vector<NodeId>& other);

 private:
  void check_periodically();
  void note_wrong_clock();
  void check_plans();
  void check_role_lease(const ClusterState& state, std::uint64_t event_number);
  struct Seat {
    Machine machine;
    std::unique_ptr<Disk> disk;
    std::uint64_t memory_bytes = 0;
    std::uint32_t generation = 0;
    std::optional<std::uint32_t> reserved_instance;  // for the next process
    int client_cuts = 0;
    bool is_evicted = false;
    bool is_reported_on = false;  // The nodes were told that this boot has outlived a service.
    std::shared_ptr<Process> computer;
    std::shared_ptr<Process> process;  // the same, while the Cluster service runs
  };

  // A message as its receiver takes it. Those who get the same heartbeat share one.
  using Letter = std::shared_ptr<Event>;

  // Null if the member has no machine.
  const Seat* seat(NodeId member) const {
    return member < seat_by_number_.size() ? seat_by_number_[member] : nullptr;
  }
  static pb::Bootstrap bootstrap_of(const WorldConfig& config);
  void install(const cli::InitialState& initial);
  void add_seat(NodeId member, StoreId store_id, std::uint32_t generation = 0);
  void start(NodeId node, const Process::Prepare& prepare);
  // Returns false if no process could be created. The process has not taken its first step.
  bool create_process(NodeId node, const Process::Prepare& prepare);
  void ended_by_itself(NodeId node);
  void follow_row(const pb::Node& row, const ClusterState& agreed);
  void follow_networks(const ClusterState& agreed);
  void send(pb::PeerMessage&& message);
  bool reaches_all_at_once(const pb::PeerMessage& message) const;
  void broadcast(const Letter& letter);
  void post(const Letter& letter);
  void hand_over(NodeId to, Event& letter, std::uint64_t id, Time sent);
  enum class Ends { kService, kComputer };
  void ended(NodeId node, Ends ends, Evidence evidence);
  void tell_listener() const;
  void report_death(NodeId node, const Process& gone);
  HostWorld host_world();

  const WorldConfig config_;
  const pb::Bootstrap bootstrap_;
  ClusterNames names_ = config_.names;
  EventQueue queue_;
  Trace trace_;
  Network network_;
  SharedVolume volume_;
  // Guests report to it until they are destroyed.
  ProgressAudit progress_audit_{*this, config_.host.quantum};
  AccountAudit account_audit_{*this, progress_audit_, config_.host.quantum, config_.mistakes};
  history::Checker checker_;
  std::uint64_t last_checked_event_ = 0;
  Failpoints failpoints_;
  DirtyRates dirty_rates_;
  Breakpoints breakpoints_;
  ApplyCache apply_cache_;
  Random random_;  // of what the world itself draws: instances, the launcher's delays
  std::vector<NodeId> nodes_;
  std::map<NodeId, Seat> seats_;
  std::vector<const Seat*> seat_by_number_;
  std::vector<std::unique_ptr<Disk>> former_disks_;  // Events and faults may still refer to them.
  std::pair<std::uint64_t, std::uint64_t> networks_as_of_;  // a recovery epoch and an event
  Memory memory_;
  incident::ActionLog actions_;
  DependencyAudit dependency_audit_{*this};
  RestartAudit restart_audit_{*this};
  LeaderLossAudit leader_loss_audit_{*this};
  SimulatedPower power_{*this, config_.listener};
};

}  // namespace failsim::sim
