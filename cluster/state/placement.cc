#include "cluster/state/placement.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include "cluster/state/change.h"
#include "cluster/units.h"

namespace failsim {
namespace {

bool is_better_place(const Candidate& a, const Candidate& b) {
  const auto rank = [](const Candidate& one) {
    return std::tuple(one.excluded != Candidate::Exclusion::kNone, one.is_near_others,
                      !one.is_with_mates, one.preference, one.is_in_other_site,
                      one.vms + one.others, one.node);
  };
  return rank(a) < rank(b);
}

}  // namespace

Placement::Placement(const ClusterState& state, const std::string& except)
    : state_(state), is_apart_enforced_(state.cluster_dword("ClusterEnforcedAntiAffinity") != 0) {
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() != pb::NODE_UP || node->paused()) continue;
    nodes_[id].memory_free = node->memory_bytes() - reserved_on(state, *node);
    nodes_[id].offer = offer_of(state, *node);
  }
  for (const auto& [rule, names] : {std::pair("AntiAffinityClassNames", &GroupRules::apart),
                                    std::pair("SameNodeRules", &GroupRules::together)}) {
    for (const std::string& group : state.groups_with(rule)) {
      // Of others only their company counts.
      ruled_[group].*names = state.property(ObjectKind::kGroup, group, rule).texts();
    }
  }
  // This runs over every VM for every plan, so nothing in it is looked up by its name or number.
  struct Host {
    Load* load = nullptr;
    Incarnation incarnation = 0;
  };
  std::vector<Host> hosts(last_member(state) + 1);
  for (auto& [id, load] : nodes_) hosts[id] = {&load, state.node(id)->incarnation()};
  auto ruled = ruled_.begin();
  for (const auto& [name, vm] : state.vms()) {
    if (name == except) continue;
    while (ruled != ruled_.end() && ruled->first < name) ++ruled;
    const bool is_ruled = ruled != ruled_.end() && ruled->first == name;
    const auto add = [&](NodeId node, std::uint64_t bytes) {
      Load* const load = hosts[node].load;
      if (load == nullptr) return;
      load->memory_free -= std::min(load->memory_free, bytes);
      ++load->vms;
      if (bytes > 0 && is_ruled) load->running.push_back(ruled->first);
    };
    const std::uint64_t memory = assigned_memory(*vm);
    // The guests of a former process of the node are gone: they hold nothing of what is placed now.
    const bool held = hosts[vm->owner()].incarnation == vm->owner_incarnation();
    if (held) add(vm->owner(), holds_memory(*vm) ? memory : 0);
    const pb::Task* job = state.job_of(*vm);
    if (job != nullptr && job->job().target() != vm->owner()) add(job->job().target(), memory);
  }
  for (const auto& [name, group] : state.groups_without_vm()) {
    if (name != except) take_group(*group);
  }
}

void Placement::take_group(const pb::Vm& group) {
  const auto load = nodes_.find(group.owner());
  if (load == nodes_.end()) return;
  ++load->second.others;
  if (ruled_.contains(group.name()) && is_wanted(state_, group)) {
    load->second.running.push_back(group.name());
  }
}

void Placement::take(Load& load, const std::string& vm, std::uint64_t bytes) {
  load.memory_free -= std::min(load.memory_free, bytes);
  ++load.vms;
  if (bytes > 0 && ruled_.contains(vm)) load.running.push_back(vm);
}

Placement::Seeker Placement::seeker(const std::string& vm, std::uint64_t memory_bytes) const {
  const pb::Vm* group = state_.group(vm);
  const bool has_vm = group == nullptr || !group->only_group();
  SiteId site = state_.preferred_site(ObjectKind::kGroup, vm);
  if (site == kNoSite) {
    site = group == nullptr ? state_.preferred_site() : state_.layout().site_of(group->owner());
  }
  return {vm, memory_bytes, group_rules(state_, vm),
          has_vm ? std::optional(needs_of(state_, vm)) : std::nullopt, site};
}

Candidate Placement::look_at(const pb::Node& node, const Seeker& seeker) const {
  const GroupRules& rules = seeker.rules;
  Candidate found;
  found.node = node.id();
  const auto preferred = std::find(rules.preferred.begin(), rules.preferred.end(), node.id());
  found.preference = static_cast<std::size_t>(preferred - rules.preferred.begin());
  found.is_in_other_site =
      seeker.site != kNoSite && seeker.site != state_.layout().site_of(node.id());
  const auto up = nodes_.find(node.id());
  if (up == nodes_.end()) {
    const bool is_up = node.state() == pb::NODE_UP;
    found.excluded = is_up ? Candidate::Exclusion::kPaused : Candidate::Exclusion::kNotUp;
    return found;
  }
  const Load& load = up->second;
  found.vms = load.vms;
  found.others = load.others;
  found.memory_free = load.memory_free;
  const bool minds_others = !rules.apart.empty() || !rules.together.empty();
  for (const std::string& other : load.running) {
    if (!minds_others) break;
    if (other == seeker.vm) continue;
    found.is_near_others = found.is_near_others || rules.is_apart_from(ruled_.at(other));
    found.is_with_mates = found.is_with_mates || rules.is_with(ruled_.at(other));
  }
  if (seeker.needs) found.misfit = first_misfit(*seeker.needs, load.offer);
  if (!rules.may_own(node.id())) {
    found.excluded = Candidate::Exclusion::kNotPossible;
  } else if (!found.misfit.empty()) {
    found.excluded = Candidate::Exclusion::kUnfit;
  } else if (found.is_near_others && is_apart_enforced_) {
    found.excluded = Candidate::Exclusion::kKeptApart;
  } else if (load.memory_free < seeker.memory_bytes) {
    found.excluded = Candidate::Exclusion::kNoRoom;
  }
  return found;
}

std::vector<Candidate> Placement::candidates(const std::string& vm,
                                             std::uint64_t memory_bytes) const {
  const Seeker looking = seeker(vm, memory_bytes);
  std::vector<Candidate> all;
  all.reserve(state_.nodes().size());
  for (const auto& [id, node] : state_.nodes()) all.push_back(look_at(*node, looking));
  std::sort(all.begin(), all.end(), is_better_place);
  return all;
}

std::optional<NodeId> Placement::place(const std::string& vm, std::uint64_t memory_bytes,
                                       NodeId except) {
  const Seeker looking = seeker(vm, memory_bytes);
  std::optional<Candidate> best;
  for (const auto& [id, node] : state_.nodes()) {
    const Candidate one = look_at(*node, looking);
    if (one.excluded != Candidate::Exclusion::kNone) continue;
    if (!best || best->node == except || (id != except && is_better_place(one, *best))) best = one;
  }
  if (!best) return std::nullopt;
  take(nodes_.at(best->node), vm, memory_bytes);
  return best->node;
}

std::optional<NodeId> Placement::place_on(NodeId node, const std::string& vm,
                                          std::uint64_t memory_bytes) {
  const pb::Node* row = state_.node(node);
  if (row == nullptr) return std::nullopt;
  const Candidate found = look_at(*row, seeker(vm, memory_bytes));
  if (found.excluded != Candidate::Exclusion::kNone) return std::nullopt;
  take(nodes_.at(node), vm, memory_bytes);
  return node;
}

std::optional<NodeId> Placement::emptiest(std::uint64_t memory_bytes) const {
  const Load* best = nullptr;
  std::optional<NodeId> found;
  for (const auto& [id, load] : nodes_) {
    if (load.memory_free < memory_bytes || (best != nullptr && best->vms <= load.vms)) continue;
    best = &load;
    found = id;
  }
  return found;
}

void choose_place(const ClusterState& state, pb::Request::Migrate& request) {
  const pb::Vm* vm = state.vm(state.vm_name(request.vm()));
  if (request.target() != kNoNode || !request.target_name().empty() || vm == nullptr) return;
  const std::uint64_t memory = is_off(*vm) ? 0 : assigned_memory(*vm);
  for (const Candidate& best : Placement(state, vm->name()).candidates(vm->name(), memory)) {
    if (best.excluded != Candidate::Exclusion::kNone) return;
    if (best.node == vm->owner()) continue;
    request.set_target(best.node);
    return request.set_target_name(state.node(best.node)->name());
  }
}

namespace {

// Where the VM is, if it can be started there.
void choose_place(const ClusterState& state, pb::Request::VmMethod& request) {
  const pb::Vm* vm = state.vm(state.vm_name(request.vm()));
  const bool is_start = vm_method_of(request.method()) == VmMethod::kStartUp;
  if (!is_start || vm == nullptr || !is_off(*vm)) return;
  const pb::Node& owner = *state.node(vm->owner());
  const bool is_at_hand =
      owner.state() == pb::NODE_UP && owner.incarnation() == vm->owner_incarnation();
  if (!is_at_hand || !start_refused(state, *vm, owner)) return;
  const auto place = Placement(state, vm->name()).place(vm->name(), vm->config().memory_bytes());
  request.set_place(place.value_or(kNoNode));
}

// A start of the group is one of its VM.
void choose_place(const ClusterState& state, pb::Request::OnlineGroup& request) {
  pb::Request::VmMethod start;
  start.set_vm(request.group());
  start.set_method(static_cast<std::uint32_t>(VmMethod::kStartUp));
  choose_place(state, start);
  request.set_place(start.place());
}

void choose_place(const ClusterState& state, pb::Request::CreateGroup& request) {
  if (request.owner() != kNoNode) return;
  request.set_owner(Placement(state).place(request.name(), 0).value_or(kNoNode));
}

void choose_place(const ClusterState& state, pb::Request::MoveGroup& request) {
  const pb::Vm* group = state.group(state.vm_name(request.group()));
  if (request.target() != kNoNode || !request.target_name().empty() || group == nullptr) return;
  if (!group->only_group()) {
    pb::Request::Migrate migrate;
    migrate.set_vm(group->name());
    choose_place(state, migrate);
    request.set_target(migrate.target());
    return request.set_target_name(migrate.target_name());
  }
  const auto place = Placement(state, group->name()).place(group->name(), 0, group->owner());
  if (place && *place != group->owner()) request.set_target(*place);
}

void choose_place(const ClusterState& state, pb::Request::CreateVm& request) {
  if (request.owner() != kNoNode) return;
  const auto place = Placement(state).place(request.name(), request.config().memory_bytes());
  request.set_owner(place.value_or(kNoNode));
}

}  // namespace

void choose_place(const ClusterState& state, pb::Request& request) {
  if (request.has_create_vm()) choose_place(state, *request.mutable_create_vm());
  if (request.has_vm_method()) choose_place(state, *request.mutable_vm_method());
  if (request.has_migrate()) choose_place(state, *request.mutable_migrate());
  if (request.has_create_group()) choose_place(state, *request.mutable_create_group());
  if (request.has_move_group()) choose_place(state, *request.mutable_move_group());
  if (request.has_online_group()) choose_place(state, *request.mutable_online_group());
}

std::string reason_of(const Candidate& candidate) {
  switch (candidate.excluded) {
    case Candidate::Exclusion::kNotUp:
      return "it is not Up";
    case Candidate::Exclusion::kPaused:
      return "it is paused";
    case Candidate::Exclusion::kNotPossible:
      return "it is no possible owner (PossibleOwners)";
    case Candidate::Exclusion::kUnfit:
      return "its " + std::string(candidate.misfit) + " does not fit the VM";
    case Candidate::Exclusion::kKeptApart:
      return "it runs a VM that this one is kept apart from (AntiAffinityClassNames)";
    case Candidate::Exclusion::kNoRoom:
      return "it has only " + show_mebibytes(candidate.memory_free) + " of memory free";
    case Candidate::Exclusion::kNone:
      break;
  }
  const std::string others =
      candidate.others == 0 ? "" : " and " + std::to_string(candidate.others) + " without a VM";
  return "it carries " + std::to_string(candidate.vms) + (candidate.vms == 1 ? " VM" : " VMs") +
         others + (candidate.is_with_mates ? ", one of which this one is kept with" : "") +
         (candidate.is_near_others ? ", one of which this one is kept apart from if possible"
                                   : "") +
         (candidate.is_in_other_site ? ", and is in another site" : "");
}

}  // namespace failsim
