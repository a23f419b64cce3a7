// The named points of a world: how often each was passed, and what is armed there.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/random.h"
#include "cluster/base/time.h"
#include "cluster/fault/answer.h"
#include "cluster/fault/armed_points.h"
#include "cluster/fault/failpoint.h"

namespace failsim::sim {

// What comes of passing points, for the process that passes them.
struct Passing {
  bool is_dropped = false;           // the message is lost
  Duration hang = 0;                 // its loop stands still for so long
  std::optional<std::string> error;  // the write or the migration fails
};

class Failpoints final : public ArmedPoints {
 public:
  using Id = std::uint64_t;
  // Performs a term at a point that a node passes with a VM.
  using Perform = std::function<void(const fault::Term&, fault::PointId, NodeId,
                                     const std::string& vm, Passing&)>;

  explicit Failpoints(std::uint64_t seed)
      : random_(seed), hits_(fault::point_names().size() + fault::kMostOperations, 0) {}

  // `id` is the number of the fault.
  void arm(Id id, fault::PointId point, const fault::Order& order, Perform perform);
  void disarm(Id id);
  // `fired` is called once for each fault and each node at which it fires.
  void on_first_firing(std::function<void(Id, NodeId)> fired) { fired_ = std::move(fired); }

  // A node passes these points. The node may be dead afterwards.
  Passing pass(NodeId node, const std::vector<fault::Passage>& passages);

  // ---- ArmedPoints ----
  std::vector<Drawn> take(fault::PointId point, const IsLast& is_last) override;
  std::optional<Drawn> find_armed(fault::PointId point, std::string_view word) const override;
  Counts counts(Id id) const override;

  std::uint64_t hits(fault::PointId point) const { return hits_[point]; }

 private:
  struct Armed {
    fault::PointId point = 0;
    std::vector<fault::Term> terms;
    std::vector<std::uint32_t> used;  // of each term
    Perform perform;
    Duration lease = 0;
    Counts counts = {};
    std::set<NodeId> fired_at = {};
  };
  // The term that applies now; null if none does.
  const fault::Term* draw(Armed& armed);

  Random random_;
  std::vector<std::uint64_t> hits_;
  std::map<Id, Armed> armed_;
  std::function<void(Id, NodeId)> fired_ = [](Id, NodeId) {};
};

}  // namespace failsim::sim
