// The memory into which a transfer is received. It is reserved, mapped and made present, and it is
// given back if the transfer fails.
//
// Of the thread of the transfer, but for give_back().
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "cluster/effects.h"
#include "node/hypervisor/channel.h"
#include "node/hypervisor/guest_memory.h"
#include "node/hypervisor/memory_budget.h"
#include "node/hypervisor/threads.h"
#include "node/hypervisor/transfer.h"

namespace failsim::node {

class TargetMemory {
 public:
  // `node` is the name of this one, for messages. All references must outlive it.
  TargetMemory(const TransferOrder& order, std::string node, MemoryBudget& budget,
               Workers& workers);

  // Once. Waits for what is on its way back, until `dropped`, of which `signal` tells. False if
  // there is none: `failure` says why, or has no message if the wait ended.
  bool find(Signal& signal, const std::atomic<bool>& dropped, Failure& failure);
  // What a node without room for the VM says.
  Failure refusal() const;

  // ---- after find() ----
  GuestMemory& get() const { return *memory_; }
  // It is the image's.
  std::shared_ptr<GuestMemory> pass_on() { return std::move(memory_); }
  // Gives the memory back, unless it has been passed on.
  void let_go() { give_back(std::move(memory_)); }

  // ---- from any thread ----
  // Unmapping takes long: not on the caller's time, but counted as on its way back at once.
  void give_back(std::shared_ptr<GuestMemory> memory) const;

 private:
  bool reserve(Signal& signal, const std::atomic<bool>& dropped, Failure& failure);
  bool map(const std::atomic<bool>& dropped);

  const TransferOrder& order_;
  const std::string node_;
  MemoryBudget& budget_;
  Workers& workers_;
  std::shared_ptr<GuestMemory> memory_;
};

}  // namespace failsim::node
