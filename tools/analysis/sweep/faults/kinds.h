// The table of the faults that a sweep tries. A row says where its fault applies, how it is worded,
// how long it lasts, and what performs it.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/options.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

class ActiveFault;
struct FaultContext;
struct Opportunity;
struct Step;

inline constexpr std::string_view kInterruptKind = "interrupt";
inline constexpr std::string_view kTwiceKind = "twice";
inline constexpr std::string_view kRefusedKind = "refused";
inline constexpr std::string_view kRefusedAgainKind = "refused-again";

// The kind refused-again ends after so many actions, so that the run can still keep them all.
inline constexpr std::size_t kMostRetriedActions = 3 * kMostChanges / 5;

// These are the durations of a fault without --for. They are 0 if it has no duration.
struct FaultLength {
  std::chrono::seconds usual{0};
  std::chrono::seconds with_windows_timing{0};  // This applies only in virtual time.

  // Such a fault tests the program's deadline, which does not depend on the cluster's timing.
  bool outlasts_deadlines() const { return with_windows_timing >= kLongWait; }
};

using MakeFault = std::unique_ptr<ActiveFault> (*)(FaultContext& context, const Step& step);

struct SweepFault {
  std::string_view name;      // An example is "source-dies-before".
  std::string_view sentence;  // It may contain {request}, {node} and {vm}.
  PerformedFault::Effect effect;
  bool (*applies)(const Opportunity& at, const std::string& node);
  std::string Opportunity::*node;  // This selects the node that the fault strikes, or is null.
  const MakeFault* perform;
  FaultLength length = {};

  bool is_always_long() const { return length.usual >= kLongWait; }
  // Returns true if the program may wait for something that takes over an hour, or never happens.
  bool is_endless() const {
    return length.outlasts_deadlines() ||
           (effect == PerformedFault::Effect::kKeepsNodeDown && length.usual.count() == 0);
  }
};

// The kinds that are likeliest to find a bug come first.
std::span<const SweepFault> sweep_faults();
// Returns those or, with --service, the kinds for services.
std::vector<const SweepFault*> faults_for(const Options& options);
// Throws a usage Failure that suggests a name if there is no such kind.
const SweepFault& sweep_fault_named(const std::string& name,
                                    const std::vector<const SweepFault*>& faults = faults_for({}));

// Throws the same Failure for a wrong name in --kinds.
void check_kinds(const Options& options);
// Applies --kinds, --interrupt and --twice. By default, a kind that is always long is left out if
// --for or --timeout leaves no time for it.
bool is_selected(const SweepFault& fault, const Options& options);

}  // namespace failsim::cli::sweep
