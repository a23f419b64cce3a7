#include "node/guard/auth_failure_log.h"

#include <bit>

#include "node/base/log.h"

namespace failsim::node {

void AuthFailureLog::turned_away() {
  const std::uint64_t count = ++count_;
  if (!std::has_single_bit(count)) return;
  log(Level::kWarning, "stranger: " + port_ + " was contacted " + std::to_string(count) +
                           (count == 1 ? " time" : " times") +
                           " by a program that does not know the secret of this cluster");
}

}  // namespace failsim::node
