// The named points of a cluster of processes, in a file that all of them map: what is armed, how
// often each point was passed, and which terms are used up. So `1*kill` means once in the whole
// cluster, also when the process that was killed comes back.
//
// The launcher creates the file and arms; node processes pass. Nothing of it is durable.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/fault/armed_points.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/order.h"

namespace failsim {

class FailpointBoard final : public ArmedPoints {
 public:
  // A new and empty one in the directory; whoever has mapped a former one keeps that.
  static Result<std::unique_ptr<FailpointBoard>> create(const std::string& directory);
  // The one in the directory; created if there is none.
  static Result<std::unique_ptr<FailpointBoard>> open(const std::string& directory);
  ~FailpointBoard() override;
  FailpointBoard(const FailpointBoard&) = delete;
  FailpointBoard& operator=(const FailpointBoard&) = delete;

  // ---- the launcher ----
  // Arms the terms of a failpoint under a number; the same number again is the same failpoint, with
  // what is left of its terms. kClusterBusy when the file is full.
  std::optional<Error> arm(std::uint64_t id, const fault::Order& order);
  void disarm(std::uint64_t id);
  Counts counts(std::uint64_t id) const override;

  // ---- a node process ----
  // Counts the passage and gives the terms that apply to it now. `random_below(n)` draws. After a
  // term for which `is_last` holds, later failpoints at this point keep their terms.
  std::vector<Drawn> pass(fault::PointId point,
                          const std::function<std::uint64_t(std::uint64_t)>& random_below,
                          const std::function<bool(const Drawn&)>& is_last = nullptr);
  std::vector<Drawn> take(fault::PointId point, const IsLast& is_last) override {
    const auto always = [](std::uint64_t) { return std::uint64_t{0}; };
    return pass(point, always, is_last);
  }
  std::optional<Drawn> find_armed(fault::PointId point, std::string_view word) const override;

  // ---- between the two ----
  // What a process does to itself at a point, and its launcher has to know: it was killed, and how
  // long it is to stay down; it stopped, and when it is to continue.
  enum class End : std::uint32_t { kNone, kKilled, kStopped, kPoweredOff };
  struct Victim {
    End end = End::kNone;
    std::uint64_t process = 0;
    Duration duration = 0;
  };
  void leave_note(NodeId node, const Victim& victim);
  // The note of this kind is taken away.
  Victim take_note(NodeId node, End kind);
  static constexpr NodeId kNodesMax = 64;  // others leave no notes

 private:
  struct Shared;
  explicit FailpointBoard(Shared* shared) : shared_(shared) {}
  static Result<std::unique_ptr<FailpointBoard>> map(const std::string& path, int flags);

  Shared* const shared_;
};

}  // namespace failsim
