#include "tools/dev/benchmark/busy_world.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "cluster/property/clusprop.h"

namespace failsim::bench {
namespace {

constexpr std::uint64_t kVmBytes = std::uint64_t{64} << 20;
constexpr std::uint64_t kNodeBytes = std::uint64_t{1} << 40;
constexpr Duration kSettlingTime = 10 * kSecond;
constexpr Duration kPatience = 300 * kSecond;
constexpr Duration kGlance = 10 * kMillisecond;
constexpr std::uint32_t kAskedAtOnce = 64;  // at least; in a ring one for every fourth node
// A bundle of entries costs four events a node: while a ring is filled, slow disks keep them few.
constexpr sim::DiskQuality kDisksThatBundle = {50 * kMillisecond, 60 * kMillisecond};
// Each guest that waits for the volume is reported with every heartbeat.
constexpr std::uint32_t kStartedAtOnce = 10'000;

std::string vm_name(std::uint32_t number) {
  return "vm-" + std::to_string(number);
}

}  // namespace

sim::WorldConfig BusyWorld::config_of(std::uint32_t nodes, std::uint64_t seed) {
  sim::WorldConfig config;
  config.seed = seed;
  config.nodes = nodes;
  config.node_memory_bytes = kNodeBytes;
  config.check_state_every = MemberConfig().check_state_every;
  return config;
}

BusyWorld::BusyWorld(const sim::WorldConfig& config) : world_(config), disks_(config.disk) {
  world_.start_all();
  world_.run_for(kSettlingTime);
}

NodeId BusyWorld::node_for(std::uint32_t number) const {
  return world_.nodes()[number % world_.nodes().size()];
}

void BusyWorld::ask(NodeId node, pb::Request request, sim::Process::Replied replied) {
  request.set_client("bench");
  request.set_sequence(++sequence_);
  world_.ask(node, request, std::move(replied));
}

void BusyWorld::ask_each(std::uint32_t count, const Make& make) {
  std::uint32_t answered = 0;
  const auto await = [&](std::uint32_t answers) {
    if (world_.run_until([&] { return answered >= answers; }, kPatience)) return;
    throw std::runtime_error("A virtual cluster does not answer.");
  };
  const auto nodes = static_cast<std::uint32_t>(world_.nodes().size());
  const std::uint32_t at_once = std::max(kAskedAtOnce, nodes / 4);
  for (std::uint32_t number = 1; number <= count; ++number) {
    if (number > at_once) await(number - at_once);
    ask(node_for(number), make(number), [&answered](const pb::Reply& reply) {
      if (reply.code() != 0) throw std::runtime_error(reply.message());
      ++answered;
    });
  }
  await(count);
}

void BusyWorld::create(std::uint32_t vms) {
  const bool is_ring = Ring::of(world_.nodes().size()).has_value();
  const auto set_disks = [this](const sim::DiskQuality& quality) {
    for (const NodeId node : world_.nodes()) world_.disk(node).set_quality(quality);
  };
  if (is_ring) set_disks(kDisksThatBundle);
  while (vms_ < vms) create_more(std::min(vms - vms_, kStartedAtOnce));
  if (is_ring) set_disks(disks_);
}

void BusyWorld::create_more(std::uint32_t vms) {
  const std::uint32_t before = std::exchange(vms_, vms_ + vms);
  ask_each(vms, [this, before](std::uint32_t among_these) {
    const std::uint32_t number = before + among_these;
    pb::Request request;
    pb::Request::CreateVm& create = *request.mutable_create_vm();
    create.set_name(vm_name(number));
    create.mutable_config()->set_memory_bytes(kVmBytes);
    create.mutable_config()->set_modelled(true);
    create.set_owner(node_for(number));
    create.set_start(true);
    return request;
  });
  await_guests();
}

void BusyWorld::await_guests() {
  const Member* furthest = world_.furthest();
  const auto executes = [&](std::uint32_t number) {
    const pb::Vm* vm = furthest->state().vm(vm_name(number));
    const sim::Process* owner = vm == nullptr ? nullptr : world_.process(vm->owner());
    return owner != nullptr && !vm->has_operation() && owner->host().is_executing(vm->name());
  };
  const Time limit = world_.now() + kPatience;
  for (std::uint32_t number = 1; number <= vms_; ++number) {
    while (!executes(number)) {
      if (world_.now() > limit) throw std::runtime_error(vm_name(number) + " does not execute.");
      world_.run_for(kGlance);
      furthest = world_.furthest();
    }
  }
}

void BusyWorld::write(std::uint32_t count) {
  ask_each(count, [](std::uint32_t number) {
    pb::Request request;
    pb::Request::SetProperty& set = *request.mutable_set_property();
    set.set_kind("group");
    set.set_object(vm_name(1));
    set.set_name("Description");
    set.set_value(encode_value(Value::sz(std::to_string(number))).take());
    return request;
  });
}

void BusyWorld::keep_migrating(std::uint32_t movers, Duration rest) {
  for (std::uint32_t mover = 0; mover < movers; ++mover) migrate(rest);
}

void BusyWorld::migrate(Duration rest) {
  const auto number = static_cast<std::uint32_t>(asked_to_migrate_++ % vms_) + 1;
  const NodeId asked = node_for(number);
  pb::Request request;
  request.mutable_migrate()->set_vm(vm_name(number));
  request.mutable_migrate()->set_target(
      node_for(world_.member(asked).state().vm(vm_name(number))->owner()));
  ask(asked, request, [this, asked, rest](const pb::Reply& reply) {
    if (reply.code() == 0) return await_job(asked, reply.task(), rest);
    world_.queue().after(kGlance, [this, rest] { migrate(rest); });
  });
}

void BusyWorld::await_job(NodeId asked, TaskId job, Duration rest) {
  const pb::Task* task = world_.member(asked).state().task(job);
  if (task != nullptr && !task->complete()) {
    return world_.queue().after(kGlance, [this, asked, job, rest] { await_job(asked, job, rest); });
  }
  ++migrations_;
  world_.queue().after(rest, [this, rest] { migrate(rest); });
}

}  // namespace failsim::bench
