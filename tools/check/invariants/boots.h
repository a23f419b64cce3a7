// Remembers which incarnations ran in the same boot of a computer. An unleased guest passes from
// one of them to the next without a new epoch.
#pragma once

#include <map>

#include "cluster/migration/handover.h"

namespace failsim::invariants {

class Boots {
 public:
  void restarted(const handover::Process& service, Incarnation boot) { boots_[service] = boot; }
  bool are_same(const handover::Process& one, const handover::Process& other) const {
    return one.node == other.node && boot_of(one) == boot_of(other);
  }

 private:
  Incarnation boot_of(const handover::Process& service) const {
    const auto found = boots_.find(service);
    return found == boots_.end() ? service.incarnation : found->second;
  }

  std::map<handover::Process, Incarnation> boots_;
};

}  // namespace failsim::invariants
