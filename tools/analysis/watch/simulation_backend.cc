// The dashboard backend for a simulation. It pauses between steps until the wall clock catches up.
#include "cluster/base/units.h"
#include "tools/analysis/watch/playback_server.h"
#include "tools/analysis/watch/simulation_commands.h"
#include "tools/backend/simulation/transfer.h"
#include "tools/base/errors.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/virtual/virtual_observer.h"
#include "tools/scenario/yaml.h"

namespace failsim::watch {
namespace {

struct Left {};  // thrown through a run that nobody watches any more

class SimulationBackend final : public node::DashboardBackend, public scenario::Spectator {
 public:
  SimulationBackend(const scenario::Scenario& script, bool may_act, const Announce& announce)
      : script_(script), may_act_(may_act), server_(*this, false, announce) {}

  scenario::Verdict play(scenario::VirtualRunOptions options) {
    options.spectator = this;
    try {
      return run_virtual(script_, options).verdict;
    } catch (const Left&) {
      return scenario::Verdict::kInconclusive;
    }
  }

 private:
  void seated(sim::World& world, sim::Injector& faults,
              scenario::VirtualActions& actions) override {
    world_ = &world;
    faults_ = &faults;
    commands_.emplace(faults, actions);
    if (may_act_) keep_time();
  }

  void stepped() override {
    if (ready_at_ == 0) server_.go_to(ready_at_ = world_->now());
    while (world_->now() >= due_ || server_.is_overdue()) {
      serve();
      if (server_.is_closed()) throw Left();
    }
  }

  void ended(const scenario::Outcome& outcome) override {
    verdict_ = "The run is over: " + std::string(name(outcome.verdict)) + ". ";
    while (!server_.is_closed()) {
      server_.pause();
      serve();
    }
  }

  // A world whose nodes are all dead would leap to its end.
  void keep_time() {
    world_->queue().after(10 * kMillisecond, [this] { keep_time(); });
  }

  void serve() {
    std::vector<Viewpoint> running;
    for (const NodeId id : world_->nodes()) {
      if (!world_->is_running(id) || world_->is_stopped(id)) continue;
      running.push_back({&world_->member(id), world_->machine(id).clock.local(world_->now())});
    }
    ReadOnlyNode& shown = server_.node();
    shown.look(running);
    shown.show_actions(world_->actions());
    shown.show_transfers(scenario::transfers_in(*world_, shown.state()),
                         sim::kWallTimeOrigin + world_->now());
    due_ = server_.serve(world_->now());
  }

  std::int64_t wall_time_ns() const override { return sim::kWallTimeOrigin + world_->now(); }

  boost::json::object describe() const override {
    const auto& broken = world_->checker().violations();
    return server_.describe("virtual", may_act_, world_->now() - ready_at_,
                            verdict_ + (broken.empty() ? "" : history::violation_line(broken[0])));
  }

  boost::json::value faults() override {
    boost::json::array rows;
    for (const sim::ActiveFault& fault : faults_->list()) {
      rows.push_back(
          boost::json::object{{"id", fault.id},
                              {"order", fault.order},
                              {"hit", world_->names().in_message(fault.hit)},
                              {"remaining_ms", (fault.until - world_->now()) / kMillisecond}});
    }
    return rows;
  }

  void run(const node::Words& words, node::CommandDone done) override {
    if (node::effect_of(words) == node::CommandEffect::kReads) {
      return server_.commands().run(words, std::move(done));
    }
    commands_->run(words, world_->now() - ready_at_, done);
  }

  void write_scenario(std::function<void(Result<std::string>)> done) override {
    scenario::Scenario saved = script_;
    if (may_act_) saved.steps = commands_->steps();
    if (!saved.steps.empty()) return done(to_yaml(saved));
    done(Error{Code::kNotFound, "Nothing was done to the cluster yet.", "Do something first."});
  }

  const scenario::Scenario& script_;
  const bool may_act_;
  PlaybackServer server_;
  sim::World* world_ = nullptr;
  sim::Injector* faults_ = nullptr;
  std::optional<SimulationCommands> commands_;
  Time ready_at_ = 0;
  Time due_ = 0;
  std::string verdict_;
};

}  // namespace

void play_virtual(std::uint32_t nodes, const Announce& announce) {
  scenario::Scenario quiet;
  quiet.topology.nodes = nodes;
  quiet.topology.link_bytes_per_second = 128 * kMebibyte;  // a migration lasts long enough to see
  quiet.topology.guest_quantum = 100 * kMillisecond;
  for (std::uint32_t i = 0; i < 2 * nodes; ++i) {
    scenario::Vm& vm = quiet.vms.emplace_back();
    vm.name = "vm-" + std::to_string(i + 1);
    vm.owner = node_name(i / 2 + 1);
    const scenario::Action create{"vm create", {vm.name}, {{"--modelled", ""}}};
    vm.config = scenario::request_of(create, nodes, nullptr).value().create_vm().config();
  }
  quiet.steps.emplace_back().effect = scenario::Pause{kMaximumDuration};
  SimulationBackend(quiet, true, announce).play({});
}

scenario::Verdict watch_virtual(const scenario::Scenario& scenario,
                                scenario::VirtualRunOptions options, const Announce& announce) {
  if (Ring::of(scenario.topology.nodes)) {
    cli::fail(Code::kInvalidParameter,
              "The dashboard shows " + std::to_string(kLastNode) + " nodes at most.",
              "Run this scenario without --ui.");
  }
  return SimulationBackend(scenario, false, announce).play(options);
}

}  // namespace failsim::watch
