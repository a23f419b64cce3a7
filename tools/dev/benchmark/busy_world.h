// A simulated cluster under load, for benchmarks and tests: it has modelled VMs, clients that keep
// it busy, and all checkers enabled. Its members are configured like those of real node processes.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "tools/backend/simulation/world.h"

namespace failsim::bench {

class BusyWorld {
 public:
  // Returns a configuration whose nodes have enough memory for any number of VMs.
  static sim::WorldConfig config_of(std::uint32_t nodes, std::uint64_t seed);

  // Returns when all nodes are Up. This and the methods below throw std::runtime_error on failure.
  explicit BusyWorld(const sim::WorldConfig& config);

  sim::World& world() { return world_; }

  // Creates VMs of 64 MiB, spread over the nodes. Returns when they are running.
  void create(std::uint32_t vms);
  // Writes a property `count` times, 64 at a time. Returns when all writes are acknowledged.
  void write(std::uint32_t count);
  // Keeps migrating one VM after another to the next node, with `movers` migrations in parallel and
  // a pause of `rest` after each.
  void keep_migrating(std::uint32_t movers, Duration rest = 0);
  std::uint64_t migrations() const { return migrations_; }  // that have ended

 private:
  using Make = std::function<pb::Request(std::uint32_t number)>;

  NodeId node_for(std::uint32_t number) const;
  void ask(NodeId node, pb::Request request, sim::Process::Replied replied);
  void ask_each(std::uint32_t count, const Make& make);
  void create_more(std::uint32_t vms);
  // Waits until every VM runs on a running node.
  void await_guests();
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
