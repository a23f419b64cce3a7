#include "tools/scenario/lint.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "cluster/base/mistakes.h"
#include "cluster/base/units.h"
#include "cluster/fault/answer.h"
#include "cluster/fault/effect_traits.h"
#include "cluster/fault/migration_fault.h"
#include "cluster/request/commands.h"
#include "cluster/request/words.h"
#include "cluster/state/object_name.h"
#include "node/api/answer_faults.h"
#include "tools/check/wording.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/cluster_import.h"
#include "tools/scenario/condition_count.h"
#include "tools/scenario/field.h"
#include "tools/scenario/name_lint.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/setup.h"

namespace failsim::scenario {
namespace {

class Linter : private NameLinter {
 public:
  explicit Linter(const Scenario& scenario) : NameLinter(scenario) {}
  std::vector<Problem> run();

 private:
  void check_size();
  void check_topology();
  void check_plant();
  void check_vm(const Vm& vm);
  void check_vm_properties(const Vm& vm);
  void check_left_broken();
  void check_order_of_times();
  void check_effect(const Effect& effect, const Position& position);
  void check_has_effect(const request::Form& verb, const Action& action, const Position& position);
  void check_action(const Do& done, const Position& position);
  void check_migration_fault(const Action& action, const Position& position);
  void check_part(const Action& action, const Position& position);
  void check_request(const Action& action, const Position& position);
  void check_argument(pb::Takes type, const std::string& value, const Position& position);
  void check_fault_can_run(const fault::Order& order, const Position& position);
  void check_fault(const fault::Order& order, const Position& position);
  void check_members(const fault::Kind& kind, const fault::Members& members,
                     const Position& position);
  void check_condition(const Condition& condition, const Position& position);
  void check_operand(const Operand& operand, const Position& position);
  std::uint64_t memory_for(const Vm& vm) const;

  const std::map<std::string, std::string> settings_ = creation_properties(scenario_.topology);
};

// ---- The cluster --------------------------------------------------------------------------------

// Returns the memory of the largest node on which the VM may be created.
std::uint64_t Linter::memory_for(const Vm& vm) const {
  if (!imported_) return scenario_.topology.node_memory_bytes;
  if (const pb::Node* owner = imported_->find_node(vm.owner)) return owner->memory_bytes();
  std::uint64_t most = 0;
  for (const auto& [id, node] : imported_->nodes()) most = std::max(most, node->memory_bytes());
  return most;
}

void Linter::check_vm(const Vm& vm) {
  if (const auto error = vm_name_refused(vm.name)) add(vm.position, error->message, error->next);
  if (!vm.owner.empty()) check_node(vm.owner, vm.position);
  check_vm_properties(vm);
  if (imported_ && imported_->group(imported_->vm_name(vm.name)) != nullptr) {
    add(vm.position, "The imported cluster already has \"" + vm.name + "\".",
        "Choose another name, or change the VM in a step.");
  }
  const std::uint64_t memory = memory_for(vm);
  if (vm.config.memory_bytes() > memory) {
    add(vm.position,
        "VM \"" + vm.name + "\" needs " + show_size(vm.config.memory_bytes()) +
            " of memory and a node has " + show_size(memory) + ".",
        "Make it smaller, or raise node-memory.");
  }
}

void Linter::check_vm_properties(const Vm& vm) {
  for (const auto& [name, text] : vm.properties) {
    const bool names_nodes = name == "PreferredOwners" || name == "PossibleOwners";
    if (!names_nodes && name != "ProviderNames") continue;
    const Value list = parse(*find_vm_property(name), text).take();
    for (const std::string& item : list.texts()) {
      if (names_nodes) {
        check_node(item, vm.position);
      } else if (std::ranges::count(scenario_.vms.data(), &vm, item, &Vm::name) == 0 &&
                 !(imported_ && imported_->group(item) != nullptr)) {
        add(vm.position, "The provider \"" + shortened(item) + "\" is not a VM above this one.",
            "VMs are created in the order of the file, so list the provider first.");
      }
    }
  }
}

void Linter::check_size() {
  const Topology& topology = scenario_.topology;
  if (topology.nodes > kMostNodes && !imported_ && !scenario_.virtual_only) {
    add(topology.nodes_position,
        "Only a simulation can run more than " + std::to_string(kMostNodes) + " nodes.",
        "Choose fewer, or write virtual-only: true and the reason in the README.");
  }
  const bool needs_all_views = layout().sites > 1 || layout().networks > 1 ||
                               settings_.contains("ClusSvcRegroupPruningTimeout");
  if (Ring::of(topology.nodes) && needs_all_views) {
    add(topology.nodes_position,
        "A cluster of more than " + std::to_string(kLastNode) +
            " nodes has one site and one network, and does not prune nodes.",
        "Choose fewer, or leave out SiteCount, NetworkCount and ClusSvcRegroupPruningTimeout.");
  }
}

void Linter::check_topology() {
  check_size();
  if (!scenario_.topology.leader.empty()) {
    check_node(scenario_.topology.leader, scenario_.topology.leader_position);
  }
  std::map<std::string, std::uint64_t> used;
  for (const Vm& vm : scenario_.vms) {
    check_vm(vm);
    if (!vm.start || vm.owner.empty()) continue;
    std::uint64_t& bytes = used[vm.owner];
    const bool fitted = bytes <= memory_for(vm);
    bytes += vm.config.memory_bytes();
    if (fitted && bytes > memory_for(vm) &&
        vm.config.memory_bytes() <= memory_for(vm)) {
      add(vm.position, "The VMs of " + vm.owner + " need more memory than the node has.",
          "Place one elsewhere, or raise node-memory.");
    }
  }
}

void Linter::check_plant() {
  if (scenario_.plant.empty() || Mistakes::named(scenario_.plant)) return;
  if (planted_mistakes().empty()) {
    return add(scenario_.plant_position,
               "This build cannot plant the bug \"" + shortened(scenario_.plant) + "\".",
               "Use failsim-planted, which is built with the tests, or remove the key plant.");
  }
  std::vector<std::string_view> known;
  for (const PlantedMistake& row : planted_mistakes()) known.push_back(row.name);
  add(scenario_.plant_position, "There is no planted bug \"" + shortened(scenario_.plant) + "\".",
      did_you_mean(scenario_.plant, known, "The planted bugs are " + list_of(known) + "."));
}

void Linter::check_left_broken() {
  for (const std::string& node : scenario_.left_broken)
    check_node(node, scenario_.left_broken_position);
  if (scenario_.left_broken.size() * 2 < scenario_.topology.nodes) return;
  const std::vector<const Action*> actions = actions_of(scenario_);
  const bool votes_change = imported_ || settings_.contains("DynamicQuorum") ||
                            settings_.contains("Profile") || !scenario_.topology.witness.empty() ||
                            std::any_of(actions.begin(), actions.end(), [](const Action* action) {
                              return action->verb == "quorum set" || action->has("--force-quorum");
                            });
  if (votes_change) return;
  if (scenario_.left_broken.empty() || scenario_.recovery == 0) return;
  add(scenario_.left_broken_position,
      "So many nodes are left broken that the cluster cannot regain quorum.",
      "Leave fewer broken, or write recovery: 0s.");
}

// ---- Steps --------------------------------------------------------------------------------------

void Linter::check_order_of_times() {
  std::optional<Time> before;
  for (const Step& step : scenario_.steps) {
    if (!step.at) continue;
    if (before && *step.at < *before) {
      add(step.position,
          "The step starts at " +
              show_duration_ms(static_cast<std::uint64_t>(*step.at / kMillisecond)) +
              ", before the step above it.",
          "Steps are performed one after another: order them by time.");
    }
    before = step.at;
  }
}

void Linter::check_effect(const Effect& effect, const Position& position) {
  if (const auto* done = std::get_if<Do>(&effect)) check_action(*done, position);
  if (const auto* inject = std::get_if<Inject>(&effect)) check_fault(inject->order, position);
  if (const Condition* condition = condition_in(effect)) check_condition(*condition, position);
  const auto* heal = std::get_if<Heal>(&effect);
  if (heal != nullptr && !heal->label.empty() && !labels_.contains(heal->label)) {
    const std::vector<std::string_view> known(labels_.begin(), labels_.end());
    add(position, "No fault has the label \"" + shortened(heal->label) + "\".",
        did_you_mean(heal->label, known,
                     "Give the fault label: " + heal->label + ", or heal all."));
  }
}

// ---- Actions ------------------------------------------------------------------------------------

void Linter::check_argument(pb::Takes type, const std::string& value, const Position& position) {
  if (type == pb::TAKES_NODE) check_node(value, position);
  if (type == pb::TAKES_VM) check_vm_name(value, position);
  if (type == pb::TAKES_TASK && value.starts_with("job(")) {
    const std::string name = value.substr(4, value.size() - 5);
    if (!command_labels_.contains(name)) check_vm_name(name, position);
  }
}

// What only processes have is accepted where they may play.
void Linter::check_has_effect(const request::Form& verb, const Action& action,
                              const Position& position) {
  if (!scenario_.virtual_only) return;
  for (const request::Argument& option : verb.options) {
    if (!option.said.processes_only() || !action.has(option.name())) continue;
    add(position, option.name() + " does nothing in virtual time.",
        "Leave it out, or remove virtual-only so that the scenario also runs on real processes.");
  }
}

// An action that has to be refused may name what does not exist.
void Linter::check_action(const Do& done, const Position& position) {
  const request::Form& verb = *find_action(done.action.verb);
  check_has_effect(verb, done.action, position);
  check_migration_fault(done.action, position);
  if (done.answer != Do::Answer::kAccepted && !is_of_launcher(done.action.verb)) return;
  if (is_of_cluster(done.action.verb) || done.action.words.size() < verb.words.size()) return;
  const auto misuse = request::usage_error(done.action);
  const bool is_checked = done.answer == Do::Answer::kAccepted;
  if (misuse && is_checked) add(position, misuse->message, misuse->next);
  if (is_of_launcher(done.action.verb) && is_witness(node_named(done.action.words[0]))) return;
  if (request::group_writes(done.action)) {
    check_can_exist({ObjectKind::kGroup, done.action.words[0]}, position);
  }
  for (const Action& part : plan_of(done.action).parts) check_part(part, position);
}

void Linter::check_migration_fault(const Action& action, const Position& position) {
  const auto fault = fault::migration_fault_of(action);
  if (!fault) return add(position, fault.error().message, fault.error().next);
  if (!fault.value()) return;
  const auto order = fault.value()->order(names_);
  if (!order) return add(position, order.error().message, order.error().next);
  check_fault_can_run(order.value(), position);
}

void Linter::check_part(const Action& action, const Position& position) {
  const request::Form& verb = *find_action(action.verb);
  for (std::size_t i = 0; i < verb.words.size(); ++i) {
    check_argument(verb.words[i].said.takes(), action.words[i], position);
  }
  for (const request::Argument& option : verb.options) {
    const std::string& name = option.name();
    if (action.has(name)) check_argument(option.said.takes(), action.option(name), position);
  }
  const bool has_request = !is_of_launcher(action.verb) && !request::may_be_name_of_vm(action.verb);
  if (has_request) check_request(action, position);
}

// What no cluster accepts: a property that does not exist, a value out of its range, a state that a
// job cannot be asked for.
void Linter::check_request(const Action& action, const Position& position) {
  const bool is_told = !problems_.empty() && problems_.back().position.line == position.line;
  if (is_told) return;
  const auto request = request_of(
      action, last_node_, [](const std::string&) { return TaskId{1}; }, names_);
  if (!request) add(position, request.error().message, request.error().next);
}

// ---- Faults -------------------------------------------------------------------------------------

void Linter::check_members(const fault::Kind& kind, const fault::Members& members,
                           const Position& position) {
  using Role = fault::Members::Role;
  const bool names_vms = members.role == Role::kOwner || members.role == Role::kSource ||
                         members.role == Role::kTarget ||
                         (members.role == Role::kNames && kind.place == fault::Place::kGuest);
  const bool is_on_nodes = kind.place == fault::Place::kNode || kind.place == fault::Place::kLink;
  const bool names_nodes = members.role == Role::kNames && is_on_nodes;
  for (const std::string& name : members.names) {
    if (names_vms) check_vm_name(name, position);
    if (names_nodes) check_named_in_fault(name, position);
  }
  const std::uint32_t nodes = scenario_.topology.nodes;
  const bool hits_nobody = (members.role == Role::kMinority && nodes < 3) ||
                           (members.role == Role::kMinorityThird && nodes < 4);
  if (hits_nobody) {
    add(position,
        "With " + history::counted(nodes, "node") +
            " this selector matches no node, so the fault has no target.",
        "Choose another selector, or more nodes.");
  }
}

void Linter::check_fault(const fault::Order& order, const Position& position) {
  check_fault_can_run(order, position);
  const bool ends_at_itself = order.on.is_link && order.on.from == order.on.to &&
                              order.on.from.role == fault::Members::Role::kNames &&
                              order.on.from.names.size() == 1 &&
                              names_.find_site(order.on.from.names[0]) == kNoSite;
  if (ends_at_itself) {
    add(position, "A node has no link to itself, so the fault has no target.",
        "Name two nodes: node-1->node-2.");
  }
}

void Linter::check_fault_can_run(const fault::Order& order, const Position& position) {
  const fault::Kind& kind = *order.kind;
  check_members(kind, order.on.from, position);
  if (order.on.is_link) check_members(kind, order.on.to, position);
  if (const auto error = fault::network_refused(order, layout())) {
    add(position, error->message, error->next);
  }
  if (const auto armed = node::as_failpoint(order); !armed) {
    add(position, armed.error().message, armed.error().next);
  }
  if (fault::needs_program(kind.effect)) {
    add(position, std::string(kind.name) + " needs a guest program, which a scenario cannot run.",
        "Choose another fault, such as guest-crash.");
  }
  if (!kind.in_processes.is_performed && !scenario_.virtual_only) {
    add(position,
        "Only the simulation supports " + std::string(kind.name) + ": on real processes " +
            std::string(kind.in_processes.reason) + ".",
        "Choose another fault, or write virtual-only: true and the reason in the README.");
  }
}

// ---- Conditions ---------------------------------------------------------------------------------

void Linter::check_operand(const Operand& operand, const Position& position) {
  if (operand.counted) return;
  if (!wildcard_kind(operand)) check_object(operand, position);
  if (find_field(operand.subject, operand.field)->is_virtual_only && !scenario_.virtual_only) {
    add(position, "Only the simulation can observe " + operand.subject + "." + operand.field + ".",
        "Use another field, or write virtual-only: true and the reason in the README.");
  }
}

void Linter::check_condition(const Condition& condition, const Position& position) {
  for (const Operand* operand : operands_of(condition)) check_operand(*operand, position);
  for (const Comparison* comparison : comparisons_of(condition)) {
    const Field* field = find_field(comparison->subject, comparison->field);
    if (field == nullptr || field->type != FieldType::kNode) continue;
    for (const std::string& value : comparison->values) {
      if (value != "none") check_node(value, position);
    }
  }
  if (!is_possible(condition)) {
    add(position, "The condition " + to_text(condition) + " contradicts itself.",
        "A field has one value at a time; use or, or in [...].");
  }
}

std::vector<Problem> Linter::run() {
  if (!problems_.empty()) return std::move(problems_);  // The import has failed.
  check_topology();
  check_plant();
  for (const Step& step : scenario_.steps) {
    if (step.when) check_condition(*step.when, step.position);
    check_effect(step.effect, step.position);
  }
  for (const Reaction& reaction : scenario_.reactions) {
    check_condition(reaction.when, reaction.position);
    check_effect(reaction.effect, reaction.position);
  }
  check_order_of_times();
  for (Problem& problem : contradictions(scenario_)) problems_.push_back(std::move(problem));
  check_left_broken();
  for (Problem& problem : faults_on_down_nodes(scenario_)) problems_.push_back(std::move(problem));
  std::stable_sort(problems_.begin(), problems_.end(),
                   [](const Problem& one, const Problem& other) {
                     return std::pair(one.position.line, one.position.column) <
                            std::pair(other.position.line, other.position.column);
                   });
  return std::move(problems_);
}

}  // namespace

std::vector<Problem> lint(const Scenario& scenario) {
  return Linter(scenario).run();
}

}  // namespace failsim::scenario
