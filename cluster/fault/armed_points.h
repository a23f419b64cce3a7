// The armed failpoints of a cluster, as the code that scripts answers needs them. Real processes
// share them in a file (storage/failpoint_board.h), and the simulation has them in memory.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/fault/failpoint.h"

namespace failsim {

class ArmedPoints {
 public:
  // A term that applies, with the number and the duration of its fault.
  struct Drawn {
    std::uint64_t id = 0;
    fault::Term term;
    Duration lease = 0;
  };
  // How often a failpoint was reached, and how often one of its terms applied.
  struct Counts {
    std::uint64_t hits = 0;
    std::uint64_t performed = 0;
  };
  using IsLast = std::function<bool(const Drawn&)>;

  virtual ~ArmedPoints() = default;

  // Counts a passage of the point, and returns the terms that the caller has to perform. After a
  // term for which `is_last` holds, later failpoints at this point keep their terms.
  virtual std::vector<Drawn> take(fault::PointId point, const IsLast& is_last) = 0;
  // Returns the oldest failpoint at this point that can return `word`, without passing it.
  virtual std::optional<Drawn> find_armed(fault::PointId point, std::string_view word) const = 0;
  virtual Counts counts(std::uint64_t id) const = 0;
};

}  // namespace failsim
