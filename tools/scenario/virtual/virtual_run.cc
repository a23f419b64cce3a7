#include "tools/scenario/virtual/virtual_run.h"

#include <memory>
#include <utility>

#include "cluster/base/mistakes.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/simulation/world_evidence.h"
#include "tools/backend/simulation/writer.h"
#include "tools/scenario/cluster_import.h"
#include "tools/scenario/run/interpreter.h"
#include "tools/scenario/setup.h"
#include "tools/scenario/virtual/virtual_actions.h"
#include "tools/scenario/virtual/virtual_machines.h"
#include "tools/scenario/virtual/watched_condition.h"

namespace failsim::scenario {
namespace {

constexpr std::uint64_t kFaultStream = 0x6661756c7473u;

Mistakes mistakes_of(const Scenario& scenario) {
  return scenario.plant.empty() ? Mistakes() : Mistakes::named(scenario.plant).value();
}

sim::WorldConfig world_config(const Scenario& scenario, const VirtualRunOptions& options) {
  const Topology& topology = scenario.topology;
  sim::WorldConfig config;
  config.seed = scenario.seed;
  config.nodes = topology.nodes;
  config.names = topology.names;
  config.node_memory_bytes = topology.node_memory_bytes;
  config.properties.clear();
  for (const auto& [name, text] : creation_properties(topology)) {
    config.typed_properties.emplace_back(name,
                                         parse(*find(ObjectKind::kCluster, name), text).take());
  }
  config.link.delay_min = topology.link_delay_min;
  config.link.delay_max = topology.link_delay_max;
  config.link.loss_per_mille = topology.link_loss_per_mille;
  config.link.duplicate_per_mille = topology.link_duplicate_per_mille;
  config.disk.sync_min = topology.disk_sync_min;
  config.disk.sync_max = topology.disk_sync_max;
  config.host.quantum = topology.guest_quantum;
  config.host.link_bytes_per_second = topology.link_bytes_per_second;
  config.host.prepare_bytes_per_second = topology.prepare_bytes_per_second;
  if (topology.prepare_bytes_per_second != Topology().prepare_bytes_per_second)
    config.host.longest_preparation = kNever;
  config.compact_every = topology.compact_every;
  // With many VMs, as with many nodes, applying each entry on every node would dominate the run.
  constexpr std::size_t kManyVms = 100;
  const auto& imported = scenario.imported.cluster;
  if (scenario.vms.size() + (imported ? imported->state.vms().size() : 0) >= kManyVms)
    config.apply_cache_from_nodes = 2;
  config.encode_messages = options.encodes_messages;
  config.trace_lines = options.trace_lines;
  config.sink = options.sink;
  config.mistakes = mistakes_of(scenario);
  if (scenario.imported.cluster) {
    cli::CreationOptions creation = creation_options(scenario);
    creation.seed = static_cast<std::uint32_t>(scenario.seed);
    config.bootstrap = cli::bootstrap_for(creation);
    config.prepare = creation.prepare;
  }
  return config;
}

class VirtualWriter final : public BackgroundWriter {
 public:
  VirtualWriter(sim::World& world, const ObjectName& object, std::uint64_t seed)
      : writer_(world, seed, object.kind, object.name) {
    writer_.begin();
  }

  void stop() override { writer_.stop(); }
  std::string unanswered() const override { return writer_.client().waits_for(); }
  void check_final_value(const ClusterState& state) override { writer_.check(state); }
  std::uint64_t acknowledged() const override { return writer_.acknowledged(); }

 private:
  sim::Writer writer_;
};

class VirtualBackend final : public Backend {
 public:
  VirtualBackend(sim::World& world, const Scenario& scenario, bool stops_at_violation)
      : world_(world),
        stops_at_violation_(stops_at_violation),
        machines_(world),
        faults_(world, scenario.seed ^ kFaultStream),
        actions_(world, machines_.observer(), faults_, mistakes_of(scenario)) {}

  VirtualActions& actions() { return actions_; }

  Machines& machines() override { return machines_; }
  VirtualFaults& faults() override { return faults_; }
  void perform(const Action& action, const Done& done) override { actions_.start(action, done); }
  void send(const pb::Request& request, const Done& done) override {
    actions_.start(request, done);
  }
  void end_commands() override { actions_.end_commands(); }
  bool is_down() const override { return actions_.is_down(); }
  std::unique_ptr<BackgroundWriter> start_writer(const ObjectName& object,
                                                 std::uint64_t seed) override {
    return std::make_unique<VirtualWriter>(world_, object, seed);
  }
  bool needs_vm_list() const override { return !world_.checker().is_vm_list_confirmed(); }
  void record_status(invariants::Statement status) override {
    world_.checker().told(std::move(status));
  }
  bool is_aborted() const override {
    return stops_at_violation_ && !world_.checker().violations().empty();
  }
  std::unique_ptr<ConditionWatch> watch(const Condition& condition, Look look,
                                        std::optional<std::uint64_t> /*since*/) override {
    return std::make_unique<WatchedCondition>(condition, machines_.observer(), std::move(look));
  }

 private:
  sim::World& world_;
  const bool stops_at_violation_;
  VirtualMachines machines_;
  VirtualFaults faults_;
  VirtualActions actions_;
};

InterpreterOptions interpreter_options(const VirtualRunOptions& given) {
  InterpreterOptions options{given.skips_refused_faults, given.faults};
  if (given.spectator != nullptr) options.on_change = [&given] { given.spectator->stepped(); };
  return options;
}

Outcome simulated_outcome(Transcript transcript, sim::World& world, const VirtualFaults& faults) {
  Outcome outcome;
  outcome.events = std::move(transcript.events);
  outcome.event_objects = std::move(transcript.event_objects);
  outcome.coverage = std::move(transcript.coverage);
  faults.count(outcome.coverage);
  outcome.add_findings(world.checker(), transcript.lead_up, transcript.ready_at);
  outcome.trace_hash = world.trace().hash();
  outcome.duration = world.now();
  return outcome;
}

}  // namespace

Outcome run_virtual(const Scenario& scenario, const VirtualRunOptions& options) {
  sim::World world(world_config(scenario, options));
  VirtualBackend backend(world, scenario, options.stops_at_violation);
  Interpreter interpreter(scenario, backend, interpreter_options(options));
  Spectator* const spectator = options.spectator;
  if (spectator != nullptr)
    spectator->seated(world, backend.faults().injector(), backend.actions());
  world.start_all();
  Transcript transcript = interpreter.run();
  world.audit_account();
  Outcome outcome = simulated_outcome(std::move(transcript), world, backend.faults());
  if (options.evidence != nullptr) *options.evidence = sim::evidence_of(world);
  if (spectator != nullptr) spectator->ended(outcome);
  return outcome;
}

Outcome run_virtual_twice(const Scenario& scenario, const VirtualRunOptions& options) {
  Outcome first = run_virtual(scenario, options);
  const Outcome second = run_virtual(scenario);
  if (first.trace_hash != second.trace_hash) {
    first.add("replay", scenario.name + ": two runs of one seed have different traces.");
  }
  return first;
}

}  // namespace failsim::scenario
