// What the families of rules share while a run is judged.
//
// A family holds the checkers of the invariants that belong together. It has a method take() for
// each kind of fact that one of them is about, and none for the others (judge.h).
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "cluster/base/ids.h"
#include "cluster/base/names.h"
#include "cluster/base/time.h"
#include "cluster/event/event_record.h"
#include "cluster/proto/state.pb.h"
#include "tools/check/fact.h"
#include "tools/check/invariants/invariants.h"

namespace failsim::history {

struct Standing {
  Time now = 0;
  ClusterNames names;
  invariants::Findings findings;
  // What broke a rule while an assumption of it was broken: no fault of the product.
  invariants::Findings broken_assumptions;
  // Clocks run apart by no more than leases allow. Once broken, the assumption stays so: a lease
  // that was given under such a clock may still be in force when the clock is right again.
  bool clocks_are_bounded = true;
  // Of the event of record that is being judged: no replica has applied it before.
  bool is_first_seen = false;
  // The time of that event, for rules about periods. Between two events it advances as far as the
  // wall clock or `now`, whichever has advanced more. It therefore includes `time advance`, and a
  // wall clock that is set back cannot make a period look shorter than it was.
  std::int64_t event_time = 0;
  // When the lease of each process ends; after a break it is another one.
  std::map<handover::Process, std::shared_ptr<Time>> leases;

  // An unleased guest counts as executing until a forced quorum fences its recovery epoch.
  std::uint64_t recovery_epoch = 0;
  std::shared_ptr<Time> unleased_until = std::make_shared<Time>(kNever);

  invariants::Until until(const Executes& fact) const {
    if (fact.until == kNever) {
      return fact.epoch.recovery < recovery_epoch ? invariants::Until(now) : invariants::Until(unleased_until);
    }
    if (!fact.follows_lease) return fact.until;
    return invariants::Until(leases.at({fact.node, fact.incarnation}));
  }

  // Of rules that rest on clocks.
  invariants::Findings& of_clocks() { return clocks_are_bounded ? findings : broken_assumptions; }
};

}  // namespace failsim::history
