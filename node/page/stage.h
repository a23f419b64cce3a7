// What the dashboard needs beyond a node: of processes, of a virtual run or of a recording.
// Everything is called, and calls back, on the event loop's thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include <boost/json/object.hpp>

#include "node/page/commands.h"

namespace failsim::node {

class Stage {
 public:
  virtual ~Stage() = default;

  // The Unix time by which events are dated, without what `time advance` has added.
  virtual std::int64_t wall_time_ns() const = 0;
  // The rows "stage" and "faults" of the stream's table "cluster" (docs/reference/http.md).
  virtual boost::json::object describe() const = 0;
  virtual boost::json::value faults() = 0;

  // Of words that effect_of() knows.
  virtual void run(const Words& words, Commands::Done done) = 0;
  virtual void write_scenario(std::function<void(Result<std::string>)> done) = 0;
};

}  // namespace failsim::node
