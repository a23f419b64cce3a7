// Follows a condition on a polled cluster. It checks each sample, and the moments between the
// samples that events reveal.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/scenario/processes/past_values.h"
#include "tools/scenario/processes/process_observer.h"
#include "tools/scenario/run/backend.h"

namespace failsim::cli {

class SampledCondition final : public scenario::ConditionWatch {
 public:
  // Only samples that were requested after `began` count. The events after `since` reveal moments;
  // by default, these are the events from now on. The condition and the observer must outlive this
  // object.
  SampledCondition(const scenario::Condition& condition, ProcessObserver& cluster,
                   scenario::Look look, Time began, std::optional<std::uint64_t> since);

  bool reaches(bool value) override;
  scenario::Look values() override;
  std::uint64_t last_event() const override { return last_event_; }

 private:
  bool certainly_is(bool value);

  const scenario::Condition& condition_;
  ProcessObserver& cluster_;
  const scenario::Look look_;
  const Time began_;
  const bool looks_back_;
  std::uint64_t last_event_;
  std::uint64_t last_failover_ = 0;
  PastValues past_;
};

}  // namespace failsim::cli
