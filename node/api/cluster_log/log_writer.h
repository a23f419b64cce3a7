// Collects the lines of a cluster.log. Whatever a name or a message contains, it can neither end a
// line, nor begin a section, nor add a column.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"

namespace failsim::node::cluster_log {

struct Stamp {
  std::int64_t wall_time_ns = 0;
  std::uint64_t event = 0;  // This number of a cluster event is shown as the thread ID.
};

class LogWriter {
 public:
  // Entries before `since_ns` are dropped, and `offset` is added to each time that is shown.
  LogWriter(NodeId node, std::int64_t since_ns, Duration offset)
      : node_(node), since_ns_(since_ns), offset_(offset) {}

  void section(std::string_view title);
  void line(std::string text);
  void row(const std::vector<std::string>& cells);
  void entry(Stamp stamp, const char* level, const std::string& text, std::string_view prefix = "");

  // The time 0 means "never", which Windows shows as the year 1601.
  std::string time_text(std::int64_t wall_time_ns) const;
  std::string take() { return std::move(text_); }

 private:
  NodeId node_;
  std::int64_t since_ns_;
  Duration offset_;
  std::string text_;
};

}  // namespace failsim::node::cluster_log
