// The interface through which the dashboard controls what it displays. There is one implementation
// each for real processes, a simulation and a recording. All calls and callbacks run on the event
// loop's thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include <boost/json/object.hpp>

#include "node/page/commands.h"

namespace failsim::node {

class DashboardBackend {
 public:
  virtual ~DashboardBackend() = default;

  // Returns the Unix time used for event timestamps, without the offset from `time advance`.
  virtual std::int64_t wall_time_ns() const = 0;
  // The rows "stage" and "faults" of the stream's table "cluster" (docs/reference/http.md).
  virtual boost::json::object describe() const = 0;
  virtual boost::json::value faults() = 0;

  // Runs a command. `words` must be accepted by effect_of().
  virtual void run(const Words& words, CommandDone done) = 0;
  virtual void write_scenario(std::function<void(Result<std::string>)> done) = 0;
};

}  // namespace failsim::node
