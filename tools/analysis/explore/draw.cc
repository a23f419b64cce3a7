#include "tools/analysis/explore/draw.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/fault/order.h"
#include "tools/analysis/explore/plan.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::explore {
namespace {

// The number that is wanted, or a drawn one. It is drawn in any case, so that the rest stays the
// same.
std::uint32_t draw_nodes(std::optional<std::uint32_t> wanted,
                         const std::vector<std::uint32_t>& sizes, Dice& dice) {
  const std::uint32_t drawn = dice.pick(sizes);
  return wanted.value_or(drawn);
}

// What a sequence is about shows at once, and other faults mostly spoil it.
void narrow_to_sequences(Plan& plan, std::optional<std::uint32_t> nodes, Dice& dice) {
  plan.has_sequences = true;
  plan.survivable = false;
  plan.nodes = draw_nodes(nodes, {3, 3, 3, 3, 5}, dice);
  plan.vms = static_cast<std::uint32_t>(dice.between(2, 3));
  plan.threshold = dice.pick<std::uint32_t>({3, 3, 4, 6});
  plan.safety = dice.time(5 * kSecond, 12 * kSecond);
  plan.work_max = dice.time(200 * kMillisecond, 2 * kSecond);
  plan.fault_min = dice.chance(60) ? plan.safety : 2 * kSecond;
  plan.fault_max = plan.fault_min + 6 * kSecond;
  if (dice.chance(80)) plan.leader = any_node(plan, dice);
}

Plan draw_plan(std::optional<std::uint32_t> nodes, Dice& dice) {
  Plan plan;
  plan.nodes = draw_nodes(nodes, {3, 3, 3, 3, 3, 3, 3, 5, 5, 5, 5, 4, 2, 7, 6, 1}, dice);
  plan.vms = static_cast<std::uint32_t>(dice.between(1, 4));
  plan.node_memory_bytes = dice.between(1, 4) * 512 * kMebibyte + 8 * kMebibyte;
  plan.safety = dice.time(6 * kSecond, 30 * kSecond);
  // Some runs are rough, others leave time to recover in between; people hurry or do not.
  plan.work_min = 20 * kMillisecond;
  plan.work_max = dice.time(100 * kMillisecond, 2 * kSecond);
  plan.fault_min = dice.time(20 * kMillisecond, 1 * kSecond);
  plan.fault_max = plan.fault_min + dice.time(500 * kMillisecond, 6 * kSecond);
  plan.survivable = dice.chance(15);
  plan.threshold = dice.pick<std::uint32_t>({3, 3, 3, 4, 6});
  // Among very many nodes the one that is to lead first would hardly ever be elected.
  const bool can_have_sequences = plan.nodes >= 3 && plan.nodes <= 7;
  if (can_have_sequences && dice.chance(45)) narrow_to_sequences(plan, nodes, dice);
  return plan;
}

scenario::Topology draw_topology(const Plan& plan, Dice& dice) {
  scenario::Topology topology;
  topology.nodes = plan.nodes;
  topology.leader = plan.leader;
  topology.node_memory_bytes = plan.node_memory_bytes;
  topology.settings["SameSubnetDelay"] = "250";
  topology.settings["SameSubnetThreshold"] = std::to_string(plan.threshold);
  topology.settings["MaximumParallelMigrations"] = std::to_string(dice.between(1, 3));
  if (!plan.has_sequences && dice.chance(30)) {
    topology.settings["LogElectionTimeout"] = std::to_string(dice.pick<int>({400, 800, 1500}));
  }
  topology.link_delay_max = dice.time(1 * kMillisecond, 30 * kMillisecond);
  if (dice.chance(60)) {
    topology.link_loss_per_mille = static_cast<std::uint32_t>(dice.between(0, 30));
    topology.link_duplicate_per_mille = static_cast<std::uint32_t>(dice.between(0, 20));
  }
  topology.link_bytes_per_second = dice.between(128, 640) * kMebibyte;
  topology.disk_sync_max = dice.time(1 * kMillisecond, 20 * kMillisecond);
  topology.guest_quantum = dice.pick<Duration>({20 * kMillisecond, 100 * kMillisecond});
  topology.compact_every = dice.pick<std::uint64_t>({25, 60, 200, 10'000});
  return topology;
}

// A minority: what is left is a core that has to go on.
std::vector<std::string> draw_left_broken(const Plan& plan, Dice& dice) {
  if (plan.nodes < 3 || plan.has_sequences || !dice.chance(50)) return {};
  std::vector<std::string> nodes;
  for (std::uint32_t number = 1; number <= plan.nodes; ++number) nodes.push_back(node_of(number));
  const std::uint64_t broken = dice.between(1, (plan.nodes - 1) / 2);
  while (nodes.size() > broken) {
    nodes.erase(nodes.begin() + static_cast<std::ptrdiff_t>(dice.between(0, nodes.size() - 1)));
  }
  return nodes;
}

// It is survived by a majority that stays the same: a single voter must not forget.
bool makes_a_disk_forget(const scenario::Effect& effect) {
  const auto* inject = std::get_if<scenario::Inject>(&effect);
  return inject != nullptr &&
         (inject->order.kind->name == "disk-lie" || inject->order.kind->name == "disk-restore");
}

template <typename Part>
void add_all(std::vector<Part>& parts, std::vector<Part> more) {
  std::ranges::move(more, std::back_inserter(parts));
}

std::vector<scenario::Step> in_order(std::vector<Timed> timed) {
  std::ranges::stable_sort(timed, {}, &Timed::at);
  std::vector<scenario::Step> steps;
  for (Timed& one : timed) {
    scenario::Step step;
    step.at = one.at;
    step.effect = std::move(one.effect);
    steps.push_back(std::move(step));
  }
  return steps;
}

}  // namespace

// ---- What the parts share -----------------------------------------------------------------------

std::string node_of(std::uint32_t number) {
  return "node-" + std::to_string(number);
}

std::string vm_of(std::uint32_t number) {
  return "vm-" + std::to_string(number);
}

std::string any_node(const Plan& plan, Dice& dice) {
  return node_of(static_cast<std::uint32_t>(dice.between(1, plan.nodes)));
}

std::string another_node(const Plan& plan, const std::string& node, Dice& dice) {
  assert(plan.nodes > 1);
  std::string other = any_node(plan, dice);
  while (other == node) other = any_node(plan, dice);
  return other;
}

std::string any_vm(const Plan& plan, Dice& dice) {
  return vm_of(static_cast<std::uint32_t>(dice.between(1, plan.vms)));
}

scenario::Effect fault(const Plan& plan, const std::string& order, const std::string& label) {
  Result<fault::Order> parsed = fault::parse_order(order);
  scenario::Inject inject;
  inject.order = parsed.take();
  inject.label = label;
  inject.order.survivable =
      plan.survivable && inject.order.kind->place == failsim::fault::Place::kNode;
  return inject;
}

scenario::Effect request(const std::string& action) {
  scenario::Do asked;
  asked.action = scenario::parse_action(action).take();
  asked.answer = scenario::Do::Answer::kAny;
  return asked;
}

scenario::Condition condition(const std::string& text) {
  return scenario::parse_condition(text).take();
}

// ---- The whole ----------------------------------------------------------------------------------

scenario::Scenario draw(std::uint64_t seed, std::optional<std::uint32_t> nodes) {
  Dice dice(seed ^ 0x6578706c6f7265u);
  const Plan plan = draw_plan(nodes, dice);
  Dice of_topology = dice.split();
  Dice of_vms = dice.split();
  Dice of_requests = dice.split();
  Dice of_faults = dice.split();
  Dice of_reactions = dice.split();
  Dice of_end = dice.split();
  Dice of_sequences = dice.split();

  scenario::Scenario drawn;
  drawn.name = "seed-" + std::to_string(seed);
  drawn.sentence = "What seed " + std::to_string(seed) + " draws.";
  drawn.seed = dice.seed() >> 16;
  Dice of_policies = dice.split();
  drawn.topology = draw_topology(plan, of_topology);
  drawn.vms = draw_vms(plan, of_vms);
  drawn.writers = static_cast<std::uint32_t>(of_requests.between(0, 2));
  if (plan.has_sequences) drawn.writers = std::min(plan.nodes, drawn.writers + 2);
  drawn.reactions = draw_reactions(plan, of_reactions);

  std::vector<Timed> timed = draw_requests(plan, of_requests);
  add_all(timed, draw_faults(plan, of_faults));
  Sequences sequences = draw_sequences(plan, of_sequences);
  add_all(timed, std::move(sequences.steps));
  add_all(drawn.reactions, std::move(sequences.reactions));
  if (changes_members(seed)) {
    Dice of_members = dice.split();
    std::erase_if(timed, [](const Timed& one) { return makes_a_disk_forget(one.effect); });
    std::erase_if(drawn.reactions, [](const auto& one) { return makes_a_disk_forget(one.effect); });
    add_all(timed, draw_members(plan, of_members));
    add_all(timed, draw_layout(plan, drawn.topology, of_members));
  } else {
    drawn.left_broken = draw_left_broken(plan, of_end);
  }
  add_all(timed, draw_policies(plan, drawn.left_broken, of_policies));
  Dice of_life = dice.split();
  add_all(timed, draw_vm_operations(plan, of_life));
  Dice of_planning = dice.split();
  add_all(timed, draw_planning(plan, drawn.left_broken, of_planning));
  Dice of_objects = dice.split();
  add_all(timed, draw_objects(plan, of_objects));
  if (changes_members(seed)) add_all(timed, draw_replacements(plan, of_objects));
  if (has_windows_profile(seed)) {
    draw_profile(drawn.topology, of_planning);
    // The other seeds have faults that only a fixed majority survives.
    if (!changes_members(seed)) drawn.topology.settings["DynamicQuorum"] = "0";
  }
  // A node that is to stay broken must not be in the middle of a boot when it is broken.
  Dice of_reboots = dice.split();
  if (drawn.left_broken.empty() && !plan.has_sequences && of_reboots.chance(40)) {
    add_all(timed, draw_reboots(plan, drawn.topology, of_reboots));
  }
  Dice of_unclustered = of_objects.split();
  add_all(timed, draw_unclustered(plan, timed, of_unclustered));
  Dice of_dependencies = dice.split();
  Time faults_end = plan.safety;
  if (may_have_dependencies(seed)) {
    for (Timed& step :
         draw_dependencies(plan, changes_members(seed), drawn.topology, of_dependencies)) {
      faults_end = std::max(faults_end, step.at);
      timed.push_back(std::move(step));
    }
  }
  // Most faults of storage are shorter than the default threshold.
  Dice of_waits = dice.split();
  if (of_waits.chance(40)) drawn.topology.settings["GuestWaitThreshold"] = "500";
  // What stays broken needs time: the lost are waited for before the work they had is ended.
  // So does a node that is emptied at the last moment: a large VM may take all its rounds.
  drawn.recovery = changes_members(seed)       ? 200 * kSecond
                   : drawn.left_broken.empty() ? 20 * kSecond
                                               : 60 * kSecond;
  // In a chain of providers, each VM is restored only after the one before it.
  drawn.recovery = std::max<Duration>(drawn.recovery, 20 * kSecond * plan.vms);
  add_all(timed, draw_lasting_damage(plan, drawn.left_broken, faults_end, of_end));
  drawn.steps = in_order(std::move(timed));
  // As in a file, a step that names an added node by its ID gets that node's own name.
  const ClusterNames names = scenario::all_nodes(drawn).names;
  for (scenario::Step& step : drawn.steps) {
    if (auto* done = std::get_if<scenario::Do>(&step.effect))
      scenario::use_own_names(done->action, names);
  }
  drawn.virtual_only = true;
  return drawn;
}

scenario::Outcome run_drawn(const scenario::Scenario& drawn, std::ostream* trace,
                            history::Sink* sink, incident::Evidence* evidence) {
  return scenario::run_virtual(drawn, {.trace_lines = trace,
                                       .sink = sink,
                                       .skips_refused_faults = true,
                                       .stops_at_violation = true,
                                       .encodes_messages = drawn.seed % 8 == 0,
                                       .evidence = evidence});
}

}  // namespace failsim::explore
