#include "tools/check/invariants/crash.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

namespace failsim::invariants {
namespace {

// What may come on top of the detection time and a lease: elections that are repeated, the sync of
// a slow disk, the registration at the volume, the boot.
constexpr Duration kFailoverSlack = 10 * kSecond;

}  // namespace

// ---- S2 -----------------------------------------------------------------------------------------

// The shared volume is none, and a history that is read from a file may name anything.
bool QuorumContact::is_member(NodeId node) const {
  return node <= last_member_ && (is_node_number(node) || is_witness(node));
}

// A partition of a ring changes half a million links at one moment, and a count takes milliseconds:
// there changes of one kind and moment are counted together, before anything else is looked at.
template <typename Make>
void QuorumContact::change(const Change& change, Findings& findings, Make make) {
  if (uncounted_ != change) count_changes(findings);
  make();
  uncounted_ = change;
  if (last_member_ == kLastMember) count_changes(findings);
}

void QuorumContact::count_changes(Findings& findings) {
  if (uncounted_) recount(std::exchange(uncounted_, std::nullopt)->at, findings);
}

void QuorumContact::formed(const std::vector<NodeId>& nodes) {
  if (nodes_.empty() && Ring::of(nodes.size())) {
    last_member_ = nth_node(std::min(static_cast<std::uint32_t>(nodes.size()), kMostNodesOfRing));
    cut_ = parted_at_ = unheard_at_ = Since(last_member_ + 1);
  }
  for (const NodeId node : nodes) {
    add(node);
    voters_[node] = nodes;
  }
}

void QuorumContact::add(NodeId node) {
  if (!is_member(node) || std::find(nodes_.begin(), nodes_.end(), node) != nodes_.end()) return;
  nodes_.push_back(node);
  for (const NodeId other : nodes_) {
    parted_at_(node, other) = unheard_at_(node, other) = 0;
    parted_at_(other, node) = unheard_at_(other, node) = 0;
  }
}

void QuorumContact::votes(NodeId leader, const std::vector<NodeId>& voters, Time now,
                          Findings& findings) {
  if (!is_member(leader)) return;
  count_changes(findings);
  add(leader);
  had_quorum_until_[leader] = std::min(now, lost_at(leader));
  voters_[leader] = voters;
  recount(now, findings);
}

void QuorumContact::lease_length(Duration length) {
  lease_ = std::max(lease_, length);
}

void QuorumContact::runs(NodeId node, bool runs, Time now, Findings& findings) {
  if (!is_member(node)) return;
  change({now, runs}, findings, [&] {
    if (runs) {
      add(node);
      running_.insert(node);
      if (dead_.erase(node) == 0) answers_late(node);
    } else {
      running_.erase(node);
    }
  });
}

// It goes on, and answers what it was told while it stood still, until its links were cut.
void QuorumContact::answers_late(NodeId node) {
  for (const NodeId other : nodes_) {
    for (const Time at : {cut_(node, other), cut_(other, node)}) {
      if (at == kNever) continue;
      parted_at_(node, other) = std::max(parted_at_(node, other), at);
      parted_at_(other, node) = std::max(parted_at_(other, node), at);
    }
  }
}

void QuorumContact::died(NodeId node, Time now, Findings& findings) {
  until_.erase(node);
  dead_.insert(node);
  runs(node, false, now, findings);
}

void QuorumContact::link(NodeId from, NodeId to, bool open, Time now, Findings& findings) {
  if (!is_member(from) || !is_member(to)) return;
  change({now, open}, findings, [&] {
    cut_(from, to) = open ? kNever : std::min(cut_(from, to), now);
    if (!open) return;
    // What the link has held back arrives now, also if its sender has died since. That includes the
    // answers to everything that the receiver asked before its own link was cut.
    unheard_at_(from, to) = kNever;
    if (const Time asked_until = cut_(to, from); asked_until != kNever) {
      parted_at_(to, from) = std::max(parted_at_(to, from), asked_until);
    }
  });
}

// For each running node one of those that it reaches, the same for all of them. A quorum round
// needs an answer: only links that are open both ways count.
QuorumContact::ByMember<NodeId> QuorumContact::groups() const {
  ByMember<NodeId> groups(last_member_ + 1);
  std::vector<NodeId> left(running_.begin(), running_.end());
  while (!left.empty()) {
    std::vector<NodeId> group = {left.back()};
    left.pop_back();
    for (std::size_t i = 0; i < group.size(); ++i) {
      const NodeId here = group[i];
      const auto met = std::partition(left.begin(), left.end(), [&](NodeId other) {
        return cut_(here, other) != kNever || cut_(other, here) != kNever;
      });
      group.insert(group.end(), met, left.end());
      left.erase(met, left.end());
    }
    for (const NodeId node : group) groups[node] = group.front();
  }
  return groups;
}

void QuorumContact::recount(Time now, Findings& findings) {
  const ByMember<NodeId> group = groups();
  const auto note = [now](Time& since, bool is_met) {
    if (is_met || since == kNever) since = is_met ? kNever : now;
  };
  for (const NodeId node : nodes_) {
    const bool runs = group[node] != kNoNode;
    for (const NodeId other : nodes_) {
      note(parted_at_(node, other), runs && group[node] == group[other]);
      // What a frozen process is told it hears later.
      note(unheard_at_(node, other), runs && cut_(node, other) == kNever);
    }
  }
  ByMember<Time> lost(last_member_ + 1);
  for (const NodeId node : nodes_) lost[node] = lost_at(node);
  for (const NodeId node : nodes_) {
    const Time asked = last_asked(node, lost);
    if (std::exchange(last_asked_[node], asked) == asked) continue;
    for (const auto& [vm, until] : until_[node]) check(vm, node, until, findings);
  }
}

// Since when a majority cannot have answered it; kNever if one can. The answers to one question
// come one by one, so each node counts until it was out of reach.
Time QuorumContact::lost_at(NodeId node) const {
  const auto voters = voters_.find(node);
  if (voters == voters_.end() || voters->second.empty()) return 0;  // it has never led
  std::vector<Time> times;
  times.reserve(voters->second.size());
  for (const NodeId voter : voters->second) {
    times.push_back(is_member(voter) ? parted_at_(node, voter) : kNever);
  }
  const auto middle = times.begin() + std::ssize(times) / 2;
  std::nth_element(times.begin(), middle, times.end(), std::greater<>());
  const auto before = had_quorum_until_.find(node);
  return std::max(*middle, before == had_quorum_until_.end() ? 0 : before->second);
}

// When it can last have asked a node that could answer, and had a majority then or later: what is
// asked before a link is cut may be granted after it, and a lease is counted from the question.
Time QuorumContact::last_asked(NodeId node, const ByMember<Time>& lost) const {
  Time last = 0;
  for (const NodeId leader : nodes_) {
    last = std::max(last,
                    std::min({lost[leader], unheard_at_(node, leader), unheard_at_(leader, node)}));
  }
  return last;
}

void QuorumContact::executes(const std::string& vm, NodeId node, const Until& until,
                             Findings& findings) {
  count_changes(findings);
  until_[node][vm] = until;
  check(vm, node, until, findings);
}

void QuorumContact::leased(NodeId node, Findings& findings) {
  count_changes(findings);
  const auto asked = last_asked_.find(node);
  if (asked == last_asked_.end() || asked->second == kNever) return;
  for (const auto& [vm, until] : until_[node]) check(vm, node, until, findings);
}

void QuorumContact::stops(const std::string& vm, NodeId node, Time now) {
  const auto found = until_[node].find(vm);
  if (found != until_[node].end()) found->second = std::min<Time>(found->second, now);
}

void QuorumContact::check(const std::string& vm, NodeId node, Time until, Findings& findings) {
  const auto asked = last_asked_.find(node);
  if (asked == last_asked_.end() || until <= asked->second) return;
  const Duration alone = until - asked->second;
  findings.evaluated("S2");
  if (alone > lease_) {
    findings.add("S2", node_name(node) + " may execute VM " + vm + " for " +
                           std::to_string(alone / kMillisecond) +
                           " ms without a quorum; a lease is " +
                           std::to_string(lease_ / kMillisecond) + " ms");
  }
}

// ---- S8 -----------------------------------------------------------------------------------------

Stores::Content Stores::content(const pb::HardState& hard_state, const pb::LogStart& last) {
  return Content{hard_state.term(), hard_state.voted_for(), last.index(), last.term(),
                 last.checksum()};
}

void Stores::given(NodeId node, std::uint64_t sequence, const Content& content) {
  states_[node].emplace_back(sequence, content);
}

void Stores::synced(NodeId node, std::uint64_t sequence) {
  auto& states = states_[node];
  while (states.size() > 1 && states[1].first <= sequence) states.pop_front();
}

void Stores::opened(NodeId node, const Content& found, Findings& findings) {
  auto& states = states_[node];
  const bool is_known = std::any_of(states.begin(), states.end(),
                                    [&](const auto& state) { return state.second == found; });
  if (!states.empty()) {
    findings.evaluated("S8");
    if (!is_known) {
      findings.add("S8", "the cluster database of " + node_name(node) + " opens with term " +
                             std::to_string(found.term) + " and a log that ends at entry " +
                             std::to_string(found.index) +
                             ", which it never contained or which lacks synced entries");
    }
  }
  states = {{0, found}};
}

// ---- L5 -----------------------------------------------------------------------------------------

void Failovers::formed(const std::vector<NodeId>& nodes) {
  nodes_ = voters_ = former_voters_ = nodes;
  down_.insert(nodes.begin(), nodes.end());
}

void Failovers::votes(const std::vector<NodeId>& voters, bool is_change) {
  former_voters_ = is_change ? voters_ : voters;
  voters_ = voters;
  std::erase_if(lost_, [this](const auto& vm) { return !is_survived(vm.second.node); });
}

// The file share witness may know of an entry that only the lost node had.
bool Failovers::is_survived(NodeId lost) const {
  const auto go_on = [lost](const std::vector<NodeId>& voters) {
    const auto left = std::count_if(voters.begin(), voters.end(), [lost](NodeId voter) {
      return voter != lost && voter != kShareWitness;
    });
    return 2 * static_cast<std::size_t>(left) > voters.size();
  };
  return go_on(voters_) && go_on(former_voters_);
}

void Failovers::volume_state(const std::string& volume, bool is_unavailable) {
  if (is_unavailable) {
    unavailable_volumes_.insert(volume);
    lost_.clear();
  } else {
    unavailable_volumes_.erase(volume);
  }
}

void Failovers::times(Duration detection, Duration lease) {
  detection_time_ = std::max(detection_time_, detection);
  lease_ = std::max(lease_, lease);
}

void Failovers::fault_begins(std::uint64_t id, const std::vector<NodeId>& nodes) {
  faults_[id] = nodes;
  // The fault that killed the node may be told after the death.
  std::erase_if(lost_,
                [&](const auto& vm) { return nodes != std::vector<NodeId>{vm.second.node}; });
}

void Failovers::link(NodeId from, NodeId to, bool open) {
  if (open) {
    cut_.erase(std::pair(from, to));
  } else {
    cut_.insert(std::pair(from, to));
    lost_.clear();
  }
}

void Failovers::process_stopped(NodeId node) {
  down_.insert(node);
  lost_.clear();
}

void Failovers::process_continued(NodeId node) {
  down_.erase(node);
  lost_.clear();
}

bool Failovers::nothing_else_is_wrong(NodeId lost) const {
  const bool only_its_faults = std::all_of(faults_.begin(), faults_.end(), [&](const auto& fault) {
    return fault.second == std::vector<NodeId>{lost};
  });
  const bool all_run = std::includes(evicted_.begin(), evicted_.end(), down_.begin(), down_.end());
  return only_its_faults && cut_.empty() && unavailable_volumes_.empty() && all_run &&
         is_survived(lost);
}

// Otherwise a VM may have to wait for memory, which is right.
bool Failovers::all_fit_one_node() const {
  // The size of an imported VM is unknown until its row changes.
  const auto is_known = [this](const auto& guest) { return all_vms_.contains(guest.first); };
  if (!std::ranges::all_of(executions_, is_known)) return false;
  std::uint64_t all = 0;
  for (const auto& [vm, bytes] : all_vms_) all += bytes;
  return memory_.size() == nodes_.size() &&
         std::all_of(memory_.begin(), memory_.end(),
                     [&](const auto& node) { return all + reserved_ <= node.second; });
}

void Failovers::process_ended(NodeId node, Time now) {
  lost_.clear();
  if (nothing_else_is_wrong(node) && all_fit_one_node()) {
    for (const auto& [vm, execution] : executions_) {
      if (execution.node == node && execution.until > now && undisturbed_.contains(vm) &&
          has_to_fail_over(vm, node)) {
        lost_[vm] = Lost{node, now};
      }
    }
  }
  down_.insert(node);
}

void Failovers::vm_row(const pb::Vm& vm) {
  all_vms_[vm.name()] = vm.config().memory_bytes();
  const bool has_to_run = vm.want() == pb::GUEST_RUNNING || vm.waits_for_room();
  const bool is_left_alone =
      has_to_run && !vm.is_unclustered() && vm.job() == 0 && vm.operation().task() == 0;
  if (is_left_alone) {
    undisturbed_.insert(vm.name());
  } else {
    undisturbed_.erase(vm.name());
    lost_.erase(vm.name());
  }
}

void Failovers::property(const std::string& object, const std::string& name,
                         const std::string& value) {
  constexpr std::string_view kRestrictions[] = {"ClusterEnforcedAntiAffinity",
                                                "ConfigurationVersion",
                                                "ConfigurationVersionMaximum",
                                                "ConfigurationVersionMinimum",
                                                "PossibleOwners",
                                                "ProcessorProfile",
                                                "ProviderNames",
                                                "Providers",
                                                "IsGlobal",
                                                "VirtualSwitch",
                                                "VmStoreRootPath"};
  const bool is_about_vm = object.starts_with("vm/") || object.starts_with("group/");
  const std::string vm = is_about_vm ? object.substr(object.find('/') + 1) : "";
  if (name == "PossibleOwners" && is_about_vm) {
    possible_owners_[vm] = value;
  } else if (std::ranges::count(kRestrictions, name) != 0 || (name == "Priority" && value == "0")) {
    restricted_.insert(vm);
  } else {
    return;
  }
  lost_.clear();
}

void Failovers::paused(NodeId node, bool is_paused) {
  if (is_paused) {
    paused_.insert(node);
    lost_.clear();
  } else {
    paused_.erase(node);
  }
}

bool Failovers::has_to_fail_over(const std::string& vm, NodeId lost) const {
  if (restricted_.contains("") || restricted_.contains(vm)) return false;
  const auto owners = possible_owners_.find(vm);
  return std::ranges::any_of(nodes_, [&](NodeId node) {
    const bool may_own =
        owners == possible_owners_.end() || owners->second.empty() ||
        (";" + owners->second + ";").find(";" + names_.node(node) + ";") != std::string::npos;
    return node != lost && may_own && !paused_.contains(node) && !evicted_.contains(node);
  });
}

void Failovers::deleted(const std::string& vm) {
  possible_owners_.erase(vm);
  restricted_.erase(vm);
  all_vms_.erase(vm);
  undisturbed_.erase(vm);
  lost_.erase(vm);
}

void Failovers::executes(const std::string& vm, NodeId node, const Until& until,
                         Findings& findings) {
  executions_[vm] = Execution{node, until};
  if (lost_.erase(vm) > 0) findings.evaluated("L5");
}

void Failovers::stops(const std::string& vm, NodeId node) {
  const auto found = executions_.find(vm);
  if (found != executions_.end() && found->second.node == node) executions_.erase(found);
}

Duration Failovers::bound() const {
  return detection_time_ + lease_ + kFailoverSlack;
}

void Failovers::time_passes(Time now, Findings& findings) {
  // All were lost at one moment: the death of a second node ends the measurement.
  if (lost_.empty() || now <= lost_.begin()->second.since + bound()) return;
  for (const auto& [vm, lost] : std::exchange(lost_, {})) {
    findings.evaluated("L5");
    findings.add("L5", "VM " + vm + " of " + node_name(lost.node) + ", which died, executes " +
                           "nowhere after " + std::to_string(bound() / kMillisecond) + " ms");
  }
}

}  // namespace failsim::invariants
