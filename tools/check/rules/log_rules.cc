#include "tools/check/rules/log_rules.h"

namespace failsim::history {

// Whoever forces the quorum on a node that lacks what was committed has made two histories.
void LogRules::take(const Committed& fact) {
  if (forced_epoch_ != 0 && logs_.forks(fact.position, forced_epoch_)) {
    standing_.findings.history_forked(standing_.broken_assumptions);
  }
  logs_.committed(fact.node, fact.position, standing_.findings);
}

void LogRules::take(const Stored& fact) {
  const auto content = invariants::Stores::content(fact.hard_state, fact.last);
  if (fact.sequence == 0) {
    if (forced_epoch_of(fact.last.term()) > forced_epoch_) {  // written between two processes
      forced_epoch_ = forced_epoch_of(fact.last.term());
      stores_.replaced(fact.node);
    }
    stores_.opened(fact.node, content, standing_.findings);
  } else {
    stores_.given(fact.node, fact.sequence, content);
  }
}

}  // namespace failsim::history
