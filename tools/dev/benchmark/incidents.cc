// Measures how the cost of `explain incident` grows with the number of stored events.

#include <ctime>
#include <string>
#include <vector>

#include "node/incident/render.h"
#include "tools/backend/simulation/client.h"
#include "tools/backend/simulation/injector.h"
#include "tools/backend/simulation/world_evidence.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kIncidentNodes = 8;
constexpr int kIncidentVms = 200;

void create_vms(sim::World& world, sim::Client& client) {
  for (int i = 0; i < kIncidentVms; ++i) {
    pb::Request request;
    pb::Request::CreateVm& create = *request.mutable_create_vm();
    create.set_name("vm-" + std::to_string(i));
    create.set_start(true);
    create.mutable_config()->set_memory_bytes(std::uint64_t{16} << 20);
    create.mutable_config()->set_modelled(true);
    client.ask(request, [](const pb::Reply&) {});
    world.run_until([&client] { return !client.is_busy(); }, 60 * kSecond);
  }
}

double median_account_ms(const incident::Evidence& evidence) {
  std::vector<double> runs(11);
  for (double& run : runs) {
    const std::clock_t begin = std::clock();
    incident::account_text(to_json(account_of(evidence)));
    run = 1000.0 * static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
  }
  return median(runs);
}

}  // namespace

void bench_incidents(const Options&, Report& report) {
  sim::WorldConfig config;
  config.nodes = kIncidentNodes;
  config.apply_cache_from_nodes = 2;
  config.host.quantum = kSecond;
  sim::World world(config);
  sim::Injector faults(world, config.seed);
  sim::Client client(world, "bench", config.seed);
  world.start_all();
  create_vms(world, client);
  report.expect(sim::newest_state(world).vms().size() == kIncidentVms, "all VMs are created");

  // The events that created the VMs belong to no incident, and cost almost nothing.
  const std::uint64_t setup_events = sim::newest_state(world).cluster().last_event();
  std::vector<double> per_event;
  NodeId victim = kNoNode;
  for (std::uint64_t events = 1250; events <= 10'000; events *= 2) {
    while (sim::newest_state(world).cluster().last_event() < events) {
      victim = victim % kIncidentNodes + 1;
      faults.inject(fault::parse_order("kill " + node_name(victim) + " for=1s").value()).value();
      world.run_for(3 * kSecond);
    }
    const incident::Evidence evidence = sim::evidence_of(world);
    const double took = median_account_ms(evidence);
    report.add(std::to_string(events) + " events", "account_p50", took, "ms");
    const std::uint64_t failure_events = evidence.state.cluster().last_event() - setup_events;
    per_event.push_back(1000 * took / static_cast<double>(failure_events));
    report.add(std::to_string(events) + " events", "per_failure_event", per_event.back(), "us");
  }
  report.expect(per_event.back() <= 2 * per_event.front(),
                "an event costs at most twice as much among 10,000 as among 1,250");
}

}  // namespace failsim::bench
