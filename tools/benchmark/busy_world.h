// A virtual cluster with modelled VMs and clients that keep it busy, with all checkers on. Its
// members are set as those of node processes are.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "tools/sim/world.h"

namespace failsim::bench {

class BusyWorld {
 public:
  // Its nodes have room for any number of VMs.
  static sim::WorldConfig config_of(std::uint32_t nodes, std::uint64_t seed);

  // All nodes are Up. Whatever does not come about, here and below, is a std::runtime_error.
  explicit BusyWorld(const sim::WorldConfig& config);

  sim::World& world() { return world_; }

  // So many VMs of 64 MiB, dealt out to the nodes; they execute when this returns.
  void create(std::uint32_t vms);
  // Until every VM executes on a node that runs.
  void await_guests();
  // So many writes of a property, 64 at a time; they are acknowledged when this returns.
  void write(std::uint32_t count);
  // From now on one VM after another migrates to the next node, so many at a time; each mover
  // rests between two of them.
  void keep_migrating(std::uint32_t movers, Duration rest = 0);
  std::uint64_t migrations() const { return migrations_; }  // that have ended

 private:
  using Make = std::function<pb::Request(std::uint32_t number)>;

  NodeId node_for(std::uint32_t number) const;
  void ask(NodeId node, pb::Request request, sim::Process::Replied replied);
  void ask_each(std::uint32_t count, const Make& make);
  void create_more(std::uint32_t vms);
  void migrate(Duration rest);
  void await_job(NodeId asked, TaskId job, Duration rest);

  sim::World world_;
  const sim::DiskQuality disks_;
  std::uint32_t vms_ = 0;
  std::uint64_t sequence_ = 0;
  std::uint64_t asked_to_migrate_ = 0;
  std::uint64_t migrations_ = 0;
};

}  // namespace failsim::bench
