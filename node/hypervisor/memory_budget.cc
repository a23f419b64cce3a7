#include "node/hypervisor/memory_budget.h"

#include <algorithm>
#include <cassert>

#include "cluster/base/units.h"

namespace failsim::node {

MemoryBudget::Answer MemoryBudget::reserve(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  if (bytes > unused()) return bytes > in_reach() ? Answer::kRefused : Answer::kSoon;
  used_ += bytes;
  return Answer::kGranted;
}

void MemoryBudget::begin_release(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  returning_ += bytes;
  assert(returning_ <= used_);
}

void MemoryBudget::end_release(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  assert(bytes <= returning_);
  returning_ -= bytes;
  used_ -= bytes;
}

void MemoryBudget::set_pressure(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  pressure_ = bytes;
}

void MemoryBudget::set_total(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  total_ = std::max(bytes, used_);
}

std::uint64_t MemoryBudget::free() const {
  const std::lock_guard lock(mutex_);
  return unused();
}

std::uint64_t MemoryBudget::unused() const {
  const std::uint64_t rest = total_ - used_;
  return rest - std::min(rest, pressure_);
}

std::uint64_t MemoryBudget::in_reach() const {
  const std::uint64_t rest = total_ - used_ + returning_;
  return rest - std::min(rest, pressure_);
}

std::string MemoryBudget::refusal(const std::string& node, const std::string& vm,
                                  std::uint64_t bytes) const {
  const std::uint64_t available = free();
  const std::lock_guard lock(mutex_);
  return "VM '" + vm + "' needs " + show_mebibytes(bytes) + " of memory, but " + node +
         " has only " + show_mebibytes(available) + " of its " + show_mebibytes(total_) +
         " free; stop or move another VM, or give the node more memory";
}

}  // namespace failsim::node
