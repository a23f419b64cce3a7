// The dashboard backend for a cluster that `failsim up` has started. It forwards actions to the
// control endpoint, and asks it for the faults.
#pragma once

#include <chrono>

#include <boost/json/value.hpp>

#include "node/api/service.h"
#include "node/page/backend.h"
#include "node/page/control_client.h"

namespace failsim::node {

class ProcessBackend final : public DashboardBackend {
 public:
  ProcessBackend(NodeService& node, ControlClient& control, bool may_break, bool is_virtual)
      : node_(node), control_(control), may_break_(may_break), is_virtual_(is_virtual) {}

  std::int64_t wall_time_ns() const override { return node_.wall_time(); }
  boost::json::object describe() const override;
  boost::json::value faults() override;
  void run(const Words& words, CommandDone done) override;
  void write_scenario(std::function<void(Result<std::string>)> done) override;

 private:
  using Clock = std::chrono::steady_clock;

  bool has_news_of_faults();
  void list_faults();

  NodeService& node_;
  ControlClient& control_;
  const bool may_break_;
  const bool is_virtual_;
  boost::json::value faults_;  // null: not known
  std::string faults_error_;   // why not
  Clock::time_point asked_at_;
  Clock::time_point listed_at_;
  std::uint64_t seen_event_ = 0;
  bool is_listing_ = false;
};

}  // namespace failsim::node
