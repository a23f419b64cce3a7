// How much members hurry. Either pace is safe, and members of both work together.
#pragma once

namespace failsim {

enum class Pace {
  // A leader is replaced when nobody has heard it for the election timeout, and each request for a
  // lease has a quorum round begun at once. The events that scenarios expect rest on this.
  kPlain,
  // Of node processes. A leader that is known to be killed is replaced at once; in a large cluster
  // leases are renewed with the heartbeats that the leader sends anyway, and entries go in bundles.
  kQuick,
};

}  // namespace failsim
