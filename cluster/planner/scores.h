// The scores: the placement rules that rank the nodes which pass the filters.
//
// Two nodes are compared row by row, and the first row that differs decides. A lower value is
// better. If all rows are equal, the node with the lower number wins.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "cluster/state/placement_demand.h"
#include "cluster/state/placement_rule.h"

namespace failsim::planner {

struct Score {
  Rule rule;
  // Returns false if all nodes have the same value for this group, so the row can be skipped.
  bool (*concerns)(const Demand&);
  std::uint64_t (*value)(const Demand&, const Host&);
  // A voluntary move must improve a row that names its trigger here.
  Triggers motivates = {};
  // The row only chooses among targets. It never argues for or against moving at all.
  bool only_ranks_targets = false;
};

std::span<const Score> scores();

// The rows that apply to one demand, which must outlive this object.
class Ranking {
 public:
  explicit Ranking(const Demand& demand);

  bool is_better(const Host& one, const Host& other) const;
  // Returns true if a voluntary move is a strict improvement. All voluntary moves use the same
  // rows in the same order, so one cannot undo another, and the cluster comes to rest.
  bool improves(const Host& from, const Host& to) const;

 private:
  const Demand& demand_;
  std::vector<const Score*> rows_;
};

}  // namespace failsim::planner
