// Lists every change that the program has requested in a run, with its true end.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/analysis/sweep/judge/run_history.h"

namespace failsim::cli::sweep::checks {

struct Change {
  enum class End : std::uint8_t {
    kMade,
    kNotNeeded,
    kSettled,  // A later request has taken its place.
    kOpen      // It was refused, has failed later, or has not ended.
  };

  const Sent* sent;
  std::string subject;  // It is "vm/web" or "node/HV01", or empty unless it is a role or a node.
  End end = End::kMade;
  std::string failure = {};  // This predicate says why it was not made.
  std::int64_t ended_ns = 0;
  bool has_effect = false;  // An event has shown that it changed something.

  const Request& request() const { return *sent->request; }
  bool is(Verb verb, std::string_view type) const {
    return sent->intent.verb == verb && subject.starts_with(type);
  }
  bool drains() const { return is(Verb::kPause, "node") && sent->intent.names("drain"); }
};
using Ledger = std::vector<Change>;  // The earliest comes first.

// `needless` names the requests that change nothing in the baseline. With `is_repeated`, the
// program has run twice, and may find its work done.
Ledger ledger_of(const RunHistory& history, const std::set<std::string>& needless = {},
                 bool is_repeated = false);

}  // namespace failsim::cli::sweep::checks
