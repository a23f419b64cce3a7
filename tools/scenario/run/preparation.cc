#include "tools/scenario/run/preparation.h"

#include <algorithm>
#include <memory>

#include "cluster/base/units.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"
#include "cluster/vm/vm_state.h"
#include "tools/scenario/setup.h"

namespace failsim::scenario {
namespace {

constexpr Duration kStartLimit = 30 * kSecond;  // The nodes are Up, or a VM runs, within this time.
constexpr int kMostElections = 50;
constexpr int kMostCreationAttempts = 10;

// Each stage returns false after it has set failure_.
class Preparation {
 public:
  Preparation(const Scenario& scenario, Backend& backend, const Wait& wait)
      : scenario_(scenario),
        backend_(backend),
        cluster_(backend.machines().observer()),
        wait_(wait) {}

  std::optional<PreparationFailure> run() {
    const bool is_ready = wait_for_nodes() && wait_for_imported_vms() && rewrite_descriptions() &&
                          add_witness() && elect_leader() && wait_for_votes() &&
                          std::ranges::all_of(scenario_.vms, [this](const Vm& vm) {
                            return create(vm) && configure(vm);
                          });
    return is_ready ? std::nullopt : std::optional(failure_);
  }

 private:
  bool wait_for_nodes();
  bool wait_for_imported_vms();
  bool rewrite_descriptions();
  bool add_witness();
  bool elect_leader();
  bool finish_repairs();
  bool wait_for_votes();
  bool create(const Vm& vm);
  bool configure(const Vm& vm);
  bool perform(const Action& action, const Position& position);
  pb::Reply reply_to(const std::function<void(const Backend::Done&)>& start);
  // Returns null unless the guest of the VM is executing.
  const pb::Vm* executing_vm(const std::string& name) const;
  bool fail(const std::string& label, const std::string& text, const Position& position = {}) {
    failure_ = {{label, text}, position};
    return false;
  }

  const Scenario& scenario_;
  Backend& backend_;
  const Observer& cluster_;
  const Wait& wait_;
  PreparationFailure failure_;
};

bool Preparation::wait_for_nodes() {
  const auto are_up = [this] {
    return cluster_.leader() != kNoNode && cluster_.state() != nullptr &&
           std::ranges::all_of(cluster_.state()->nodes(), [](const auto& node) {
             return node.second->state() == pb::NODE_UP;
           });
  };
  return wait_(are_up, kStartLimit) || fail("L1", "The cluster did not come up.");
}

const pb::Vm* Preparation::executing_vm(const std::string& name) const {
  const pb::Vm* vm = cluster_.state() == nullptr ? nullptr : cluster_.state()->vm(name);
  return vm != nullptr && cluster_.owner_reports_executing(*vm).value_or(false) ? vm : nullptr;
}

bool Preparation::wait_for_imported_vms() {
  if (!scenario_.imported.cluster) return true;
  std::vector<std::string> starting;
  for (const auto& [name, vm] : cluster_.state()->vms()) {
    if (vm->want() == pb::GUEST_RUNNING && !is_held_still(*cluster_.state(), *vm))
      starting.push_back(name);
  }
  const auto have_started = [&] {
    while (!starting.empty() && executing_vm(starting.back()) != nullptr) starting.pop_back();
    return starting.empty();
  };
  return wait_(have_started, kSlowestStart) || fail("L3", "The imported VMs did not start.");
}

// A background writer may read an imported description, and S7 accepts only values that a client
// wrote.
bool Preparation::rewrite_descriptions() {
  if (scenario_.writers == 0) return true;
  const ClusterState state = *cluster_.state();
  for (const ObjectKind kind : {ObjectKind::kCluster, ObjectKind::kNode}) {
    for (const std::string& object : state.objects_with(kind, "Description")) {
      const std::string path = object.empty() ? "cluster" : "node/" + object;
      const std::string text = state.property(kind, object, "Description").text();
      if (!perform({"property set", {path, "Description", text}, {}}, {})) return false;
    }
  }
  return true;
}

// Any other leader is frozen until it has been replaced.
bool Preparation::elect_leader() {
  const NodeId wanted = cluster_.names().find_node(scenario_.topology.leader);
  if (wanted == kNoNode) return true;
  for (int i = 0; i < kMostElections && cluster_.leader() != wanted; ++i) {
    const NodeId leading = cluster_.leader();
    backend_.machines().freeze(leading);
    wait_([&] { return cluster_.leader() != kNoNode && cluster_.leader() != leading; },
          kStartLimit);
    backend_.machines().thaw(leading);
    // Its missed heartbeats may still cause the node to be marked Down.
    wait_([] { return false; }, 2 * cluster_.state()->detection_time());
    if (!wait_for_nodes() || !finish_repairs()) return false;
  }
  return cluster_.leader() == wanted ||
         fail("trigger", scenario_.topology.leader + " did not become the leader.");
}

// A freeze degrades the volumes of Storage Spaces Direct, but the scenario starts with healthy
// ones.
bool Preparation::finish_repairs() {
  if (cluster_.state()->cluster_dword("S2DEnabled") == 0) return true;
  const auto set_repair_time = [this](std::uint32_t seconds) {
    return perform({"property set", {"cluster", "S2DRepairTime", std::to_string(seconds)}, {}}, {});
  };
  const std::uint32_t configured = cluster_.state()->cluster_dword("S2DRepairTime");
  return set_repair_time(0) && set_repair_time(configured);
}

pb::Reply Preparation::reply_to(const std::function<void(const Backend::Done&)>& start) {
  const auto reply = std::make_shared<std::optional<pb::Reply>>();
  start([reply](const pb::Reply& given) { *reply = given; });
  wait_([&reply] { return reply->has_value(); }, kMaximumDuration);
  if (!*reply) reply->emplace().set_code(static_cast<std::uint32_t>(Code::kOperationAborted));
  return **reply;
}

bool Preparation::perform(const Action& action, const Position& position) {
  const pb::Reply reply =
      reply_to([&](const Backend::Done& done) { backend_.perform(action, done); });
  const auto complaint =
      judge(Do{action, Do::Answer::kAccepted, ""}, static_cast<Code>(reply.code()), reply.message(),
            "the setup of the cluster");
  return !complaint || fail(complaint->label, complaint->text, position);
}

bool Preparation::add_witness() {
  const std::string& kind = scenario_.topology.witness;
  return kind.empty() ||
         (perform({"quorum set", {}, {{"--witness", kind}}}, {}) && wait_for_votes());
}

// Dynamic quorum and a new witness change the votes shortly after the nodes are Up.
bool Preparation::wait_for_votes() {
  const auto are_settled = [this] {
    return cluster_.leader() != kNoNode && cluster_.are_votes_settled(cluster_.leader());
  };
  return wait_(are_settled, kStartLimit) || fail("L1", "The quorum votes did not settle.");
}

bool Preparation::create(const Vm& vm) {
  const pb::Request request = creation_request(vm, cluster_.names());
  pb::Reply reply;
  // On a lossy network or a busy machine, a node may be Down for a moment.
  for (int attempt = 0; attempt < kMostCreationAttempts; ++attempt) {
    if (!wait_for_nodes()) return false;
    reply = reply_to([&](const Backend::Done& done) { backend_.send(request, done); });
    if (static_cast<Code>(reply.code()) != Code::kNodeNotAvailable) break;
  }
  if (reply.code() != 0) {
    const std::string reason =
        reply.message().empty() ? code_name(static_cast<Code>(reply.code())) : reply.message();
    return fail("L3", "VM " + vm.name + " could not be created: " + reason, vm.position);
  }
  const auto has_ended = [&] {
    const pb::Task* task =
        cluster_.state() == nullptr ? nullptr : cluster_.state()->task(reply.task());
    return task != nullptr && task->complete();
  };
  const auto is_ready = [&] {
    return !request.create_vm().start() || executing_vm(vm.name) != nullptr;
  };
  const auto must_start_again = [&] {
    const pb::Vm* row = cluster_.state() == nullptr ? nullptr : cluster_.state()->vm(vm.name);
    return request.create_vm().start() && row != nullptr && is_off(*row);
  };
  const bool exists = wait_(has_ended, kStartLimit);
  // For the same reason, a boot that takes its time may be interrupted.
  for (int attempt = 0; exists && attempt < kMostCreationAttempts && must_start_again();
       ++attempt) {
    if (!wait_for_nodes()) return false;
    reply_to([&](const Backend::Done& done) {
      backend_.perform({"vm start", {vm.name}, {}}, done);
    });
  }
  return (exists && wait_(is_ready, kStartLimit)) ||
         fail("L3", "VM " + vm.name + " did not start.", vm.position);
}

bool Preparation::configure(const Vm& vm) {
  if (vm.properties.empty()) return true;
  for (const auto& [property, value] : vm.properties) {
    const std::string object = std::string(name(find_vm_property(property)->kind)) + "/" + vm.name;
    if (!perform({"property set", {object, property, value}, {}}, vm.position)) return false;
  }
  if (vm.start && !perform({"vm start", {vm.name}, {}}, vm.position)) return false;
  const auto runs = [&] {
    const pb::Vm* row = executing_vm(vm.name);
    return row != nullptr && vm_state_of(row->state()) == VmState::kRunning;
  };
  return !vm.start || wait_(runs, kSlowestStart) ||
         fail("L3", "VM " + vm.name + " did not start.", vm.position);
}

}  // namespace

std::optional<PreparationFailure> prepare_cluster(const Scenario& scenario, Backend& backend,
                                                  const Wait& wait) {
  return Preparation(scenario, backend, wait).run();
}

}  // namespace failsim::scenario
