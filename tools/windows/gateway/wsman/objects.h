// Serves the WMI classes over WS-Management: Get, Put, Enumerate, Pull, Release and method calls.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <mutex>

#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/wsman/envelope.h"

namespace failsim::remote {

class Objects {
 public:
  // Returns the body of the response. Thread-safe. Throws a Fault or a cli::Failure.
  std::string serve(Access& access, const Request& request);

 private:
  // The XML of the items that an enumeration has not delivered yet.
  struct Cursor {
    std::deque<std::string> items;
    std::chrono::steady_clock::time_point used = {};
  };

  std::string enumerate(Access& access, const Request& request);
  std::string next_items(const Access& access, const Request& request, Cursor cursor,
                         const std::string& prefix);
  std::string keep(const Access& access, Cursor cursor);
  Cursor take(const Access& access, const Request& request);

  std::mutex mutex_;
  std::map<std::string, std::map<std::string, Cursor>> cursors_;  // by user and context
};

}  // namespace failsim::remote
