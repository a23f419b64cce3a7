#include "tools/backend/simulation/fault_actions.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "cluster/fault/named_hit.h"

namespace failsim::sim {
namespace {

using fault::Effect;
using fault::Order;
using fault::Place;

constexpr Duration kLook = 50 * kMillisecond;  // until a process that ends is gone

LinkRule link_rule(const Order& order) {
  LinkRule rule;
  rule.does = order.kind->effect;
  rule.only = order.only_traffic();
  rule.network = order.only_network();
  rule.per_mille = static_cast<std::uint32_t>(order.value_or("share", 0));
  rule.delay_min = order.value_or("min", 0);
  rule.delay_max = order.value_or("max", order.value_or("window", 0));
  rule.bytes_per_second = static_cast<std::uint64_t>(order.value_or("rate", 0));
  return rule;
}

}  // namespace

World::Evidence evidence_of(const Order& order) {
  return order.value_or("evidence", 0) == 0 ? World::Evidence::kReported : World::Evidence::kNone;
}

// ---- What every fault goes through --------------------------------------------------------------

Result<FaultActions::Undo> FaultActions::perform(const Order& order, const Hit& hit) {
  const bool is_in_turn = fault::find_parameter(*order.kind, "every") != nullptr;
  return is_in_turn ? begin_in_turn(order, hit) : begin(order, hit);
}

// It begins and is undone again, each for half of the time.
Result<FaultActions::Undo> FaultActions::begin_in_turn(const Order& order, const Hit& hit) {
  Result<Undo> first = begin(order, hit);
  if (!first) return first;
  struct Swing {
    Undo back;
    bool is_over = false;
  };
  const auto swing = std::make_shared<Swing>(Swing{first.take()});
  // Held by the queue and the undo alone, not by itself.
  const auto wait = [this, order, hit](const auto& self, const std::shared_ptr<Swing>& of) -> void {
    world_.queue().after(order.value("every") / 2, [this, order, hit, self, of] {
      if (of->is_over) return;
      if (of->back) {
        std::exchange(of->back, nullptr)();
      } else if (Result<Undo> again = begin(order, hit)) {
        of->back = again.take();
      }
      self(self, of);
    });
  };
  wait(wait, swing);
  return Undo([swing] {
    swing->is_over = true;
    if (swing->back) swing->back();
  });
}

Result<FaultActions::Undo> FaultActions::begin(const Order& order, const Hit& hit) {
  switch (order.kind->effect) {
    case Effect::kKill:
    case Effect::kPowerOff:
    case Effect::kTearStore:
      return kill(order, hit);
    case Effect::kTerminate:
      return terminate(hit);
    case Effect::kFreeze:
      return freeze(hit);
    case Effect::kGrey:
      return grey(hit);
    case Effect::kOpenNothing:
      return open_nothing(hit);
    case Effect::kCutClients:
      return cut_clients(hit);
    case Effect::kBootSlowly:
    case Effect::kHangBoot:
    case Effect::kHangShutdown:
    case Effect::kCrashService:
    case Effect::kBlockService:
      return on_nodes(
          hit, [&](NodeId node) { world_.power().begin_fault(node, order); },
          [this, order](NodeId node) { world_.power().end_fault(node, order); });
    case Effect::kCut:
    case Effect::kHold:
    case Effect::kDelay:
    case Effect::kLoss:
    case Effect::kDuplicate:
    case Effect::kReorder:
    case Effect::kCorrupt:
    case Effect::kRate:
      return rule_links(order, hit);
    case Effect::kReset:
      return reset_links(order, hit);
    case Effect::kStopSlowly:
    case Effect::kOtherVersion:
    case Effect::kJumpClock:
    case Effect::kDriftClock:
    case Effect::kDelayTimers:
    case Effect::kTakeMemory:
      return change_machines(order, hit);
    case Effect::kStall:
    case Effect::kSlowSyncs:
    case Effect::kFailWrites:
      return rule_storage(order, hit);
    case Effect::kLieAboutSyncs:
      return lie_about_syncs(hit);
    case Effect::kReplaceStore:
    case Effect::kFlipBit:
    case Effect::kRestoreStore:
    case Effect::kSwapStores:
      return change_stores(order, hit);
    case Effect::kFailStep:  // the choices are the first of HostStep
      return fail_step(static_cast<HostStep>(order.value("step")), hit);
    case Effect::kForgetPage:
      return fail_step(HostStep::kKeepPage, hit);
    case Effect::kCrashGuest:
      return crash_guests(hit);
    case Effect::kCrashAtSync:
      return Error{Code::kInvalidState,
                   "The fault crash-at-sync needs a guest program, which a simulation cannot run.",
                   "Start a cluster of real processes: failsim up --detach"};
    case Effect::kDirtyRate:
      return dirty_guests(order, hit);
    case Effect::kArm:
      return arm(order, hit.fault);
  }
  return Undo();
}

FaultActions::Undo FaultActions::on_nodes(const Hit& hit, const std::function<void(NodeId)>& act,
                                          std::function<void(NodeId)> undo) {
  for (const NodeId node : hit.nodes) act(node);
  return [nodes = hit.nodes, undo = std::move(undo)] {
    for (const NodeId node : nodes) undo(node);
  };
}

// Adds to a number of each machine; the undo adds the same with the other sign.
FaultActions::Undo FaultActions::change_machines(const Order& order, const Hit& hit) {
  std::int64_t amount = order.value_or("by", order.value_or("bytes", order.value_or("ppm", 1)));
  if (order.value_or("direction", 0) != 0) amount = -amount;
  const auto add = [this, effect = order.kind->effect](NodeId node, std::int64_t added) {
    Machine& machine = world_.machine(node);
    if (effect == Effect::kStopSlowly) machine.stop_delay += added;
    if (effect == Effect::kOtherVersion) machine.other_versions += static_cast<int>(added);
    if (effect == Effect::kTakeMemory) machine.faults.take_memory(added);
    if (effect == Effect::kJumpClock) machine.clock.jump(added);
    if (effect == Effect::kDriftClock) machine.clock.drift(world_.now(), added);
    if (effect == Effect::kDelayTimers) machine.clock.delay_timers(added);
    if (effect == Effect::kDriftClock || effect == Effect::kDelayTimers) world_.clock_changed(node);
  };
  return on_nodes(
      hit, [&](NodeId node) { add(node, amount); },
      [add, amount](NodeId node) { add(node, -amount); });
}

// ---- Processes ----------------------------------------------------------------------------------

// Unless another fault holds it down.
void FaultActions::start_if_free(NodeId node) {
  if (down_[node] == 0 && !world_.is_on(node)) world_.power().boot(node);
}

// A process that is about to end is waited for.
void FaultActions::start_when_gone(NodeId node, Incarnation gone) {
  const Process* running = world_.computer(node);
  if (running == nullptr) return start_if_free(node);
  if (down_[node] > 0 || running->incarnation() != gone) return;
  world_.queue().after(kLook, [this, node, gone] { start_when_gone(node, gone); });
}

FaultActions::Undo FaultActions::kill(const Order& order, const Hit& hit) {
  if (order.kind->place == Place::kVolume) {
    world_.volume().restart();
    return {};
  }
  const auto end = order.kind->effect == Effect::kKill ? &World::kill : &World::power_off;
  return on_nodes(
      hit,
      [&](NodeId node) {
        ++down_[node];
        world_.power().cut(node);
        (world_.*end)(node, evidence_of(order));
      },
      [this](NodeId node) {
        --down_[node];
        start_if_free(node);
      });
}

FaultActions::Undo FaultActions::terminate(const Hit& hit) {
  std::map<NodeId, Incarnation> leaving;
  for (const NodeId node : hit.nodes) leaving[node] = world_.computer(node)->incarnation();
  return on_nodes(
      hit,
      [this](NodeId node) {
        ++down_[node];
        world_.power().cut(node);
        world_.leave(node);
      },
      [this, leaving](NodeId node) {
        --down_[node];
        start_when_gone(node, leaving.at(node));
      });
}

FaultActions::Undo FaultActions::freeze(const Hit& hit) {
  return on_nodes(
      hit,
      [this](NodeId node) {
        ++frozen_[node];
        world_.stop(node);
      },
      [this](NodeId node) {
        if (--frozen_[node] == 0) world_.cont(node);
      });
}

FaultActions::Undo FaultActions::cut_clients(const Hit& hit) {
  return on_nodes(
      hit, [this](NodeId node) { world_.cut_clients(node); },
      [this](NodeId node) { world_.heal_clients(node); });
}

FaultActions::Undo FaultActions::grey(const Hit& hit) {
  std::vector<LinkRule> holds;
  for (const Traffic traffic : {Traffic::kControl, Traffic::kData, Traffic::kOther}) {
    holds.push_back(LinkRule{.does = Effect::kHold, .only = traffic});
  }
  std::vector<NodeId> others = {kVolumeSite};
  for (const NodeId member : world_.members()) others.push_back(member);
  const Undo whole = add_rules(fault::links_between(hit.nodes, others), holds);
  const Undo stalls = rule_disks(StorageRule{}, hit);
  const Undo clients = cut_clients(hit);
  return [whole, stalls, clients] {
    whole();
    stalls();
    clients();
  };
}

FaultActions::Undo FaultActions::open_nothing(const Hit& hit) {
  const Undo whole = add_rules(fault::links_between(hit.nodes, world_.nodes()),
                               {LinkRule{.does = Effect::kCut, .only = Traffic::kData}});
  const Undo clients = cut_clients(hit);
  return [whole, clients] {
    whole();
    clients();
  };
}

// ---- Network ------------------------------------------------------------------------------------

FaultActions::Undo FaultActions::add_rules(const std::vector<fault::Link>& links,
                                           const std::vector<LinkRule>& rules) {
  std::vector<RuleId> added;
  for (const auto& [from, to] : links) {
    for (const LinkRule& rule : rules) added.push_back(world_.network().add(from, to, rule));
  }
  return [this, added] {
    for (const RuleId rule : added) world_.network().remove(rule);
  };
}

FaultActions::Undo FaultActions::rule_links(const Order& order, const Hit& hit) {
  std::vector<fault::Link> links = hit.links;
  if (order.kind->place == Place::kNode) {
    links = fault::links_between(hit.nodes, fault::others_than(hit.nodes, world_.members()));
  } else if (order.kind->place == Place::kVolume) {
    for (const NodeId node : world_.nodes()) links.emplace_back(node, kVolumeSite);
  }
  return add_rules(links, {link_rule(order)});
}

FaultActions::Undo FaultActions::reset_links(const Order& order, const Hit& hit) {
  for (const auto& [from, to] : hit.links) world_.network().reset(from, to, order.only_traffic());
  return Undo();
}

}  // namespace failsim::sim
