// How the virtual world performs the effects of faults on what they hit, and undoes them.
//
// Faults overlap freely: each takes back only what it has done, so a link that two faults cut is
// whole when both are healed, and a node that two faults killed starts after the second.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/fault/order.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {

// What a selector has come to.
struct Hit {
  std::vector<NodeId> nodes;
  std::vector<fault::Link> links;
  std::vector<std::string> vms;
  std::uint64_t fault = 0;  // the number that the fault will have
};

World::Evidence evidence_of(const fault::Order& order);

class FaultActions {
 public:
  using Undo = std::function<void()>;
  // Orders another fault, by its line.
  using Inject = std::function<void(const std::string& line)>;

  FaultActions(World& world, Inject inject) : world_(world), inject_(std::move(inject)) {}

  // What heals the fault; empty if nothing has to be undone. An error if it cannot be done to what
  // it hits: nothing has happened then.
  Result<Undo> perform(const fault::Order& order, const Hit& hit);

 private:
  Result<Undo> begin(const fault::Order& order, const Hit& hit);
  Result<Undo> begin_in_turn(const fault::Order& order, const Hit& hit);

  // What is done to each node, and what undoes it there.
  Undo on_nodes(const Hit& hit, const std::function<void(NodeId)>& act,
                std::function<void(NodeId)> undo);
  Undo change_machines(const fault::Order& order, const Hit& hit);

  // process
  Undo kill(const fault::Order& order, const Hit& hit);
  Undo terminate(const Hit& hit);
  Undo freeze(const Hit& hit);
  Undo cut_clients(const Hit& hit);
  Undo grey(const Hit& hit);
  Undo open_nothing(const Hit& hit);
  // network
  Undo rule_links(const fault::Order& order, const Hit& hit);
  Undo reset_links(const fault::Order& order, const Hit& hit);
  Undo add_rules(const std::vector<fault::Link>& links, const std::vector<LinkRule>& rules);
  // disk and shared volume
  Undo rule_disks(const StorageRule& rule, const Hit& hit);
  Undo rule_storage(const fault::Order& order, const Hit& hit);
  Result<Undo> lie_about_syncs(const Hit& hit);
  Result<Undo> change_stores(const fault::Order& order, const Hit& hit);
  void change_store(const fault::Order& order, const Hit& hit, NodeId node);
  std::optional<Error> change_refused(const fault::Order& order, const Hit& hit) const;
  std::optional<Error> already_changed(const Hit& hit) const;
  std::optional<Error> restore_refused(NodeId node, std::size_t age,
                                       const std::vector<NodeId>& hit) const;
  // guest
  Undo fail_step(HostStep step, const Hit& hit);
  Result<Undo> crash_guests(const Hit& hit);
  Undo dirty_guests(const fault::Order& order, const Hit& hit);
  void dirty_rate_changed(const std::string& vm);
  // named points
  Result<Undo> arm(const fault::Order& asked, Failpoints::Id id);
  void perform_term(const fault::Term& term, fault::PointId point, NodeId node,
                    const std::string& vm, Duration lease, Passing& passing);
  void cancel_migration(const std::string& vm);

  void start_if_free(NodeId node);
  void start_when_gone(NodeId node, Incarnation gone);

  World& world_;
  const Inject inject_;
  std::map<NodeId, int> down_;    // faults that hold the node down
  std::map<NodeId, int> frozen_;  // faults that have stopped it
  std::uint64_t requests_ = 0;
};

}  // namespace failsim::sim
