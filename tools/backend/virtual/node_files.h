// Writes the files that the process of a real node keeps in its folder: the node log, the local
// events and the mark of an eviction. A write that fails is reported in the supervisor's log,
// because these functions are called in the middle of a simulated step.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/windows_log/local_event.h"
#include "node/base/log.h"
#include "tools/backend/backend.h"
#include "tools/backend/simulation/process.h"

namespace failsim::cli {

class NodeFiles {
 public:
  // `wall_time` returns the simulated Unix time.
  NodeFiles(const BackendHost& host, std::function<std::int64_t()> wall_time)
      : host_(host), wall_time_(std::move(wall_time)) {}

  std::int64_t wall_time() const { return wall_time_(); }
  void log(const Member& member, const std::string& text,
           node::Level level = node::Level::kInfo) const;
  void add_events(const Member& member, const std::vector<LocalEvent>& events) const;
  void note_end(const sim::Process& process) const;

 private:
  const BackendHost& host_;
  const std::function<std::int64_t()> wall_time_;
};

}  // namespace failsim::cli
