// Serves the WMI classes over WS-Management: Get, Put, Enumerate, Pull, Release and method calls.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <mutex>

#include "tools/remote/wmi/classes.h"
#include "tools/remote/wsman/envelope.h"

namespace failsim::remote {

class Objects {
 public:
  // Returns the body of the response. Thread-safe. Throws a Fault or a cli::Failure.
  std::string serve(Access& access, const Request& request);

 private:
  // What is left of an enumeration.
  struct Cursor {
    std::string user;
    const WmiClass* of = nullptr;
    std::string resource;  // as the client spelled it: the namespace of the instances' XML
    std::vector<std::string> selected;
    std::string mode;
    std::deque<Instance> left;
    std::chrono::steady_clock::time_point used = {};
  };

  std::string enumerate(Access& access, const Request& request);
  std::string next_items(Access& access, const Request& request, Cursor cursor,
                         const std::string& prefix);
  std::string keep(Cursor cursor);
  Cursor take(const Access& access, const Request& request);

  std::mutex mutex_;
  std::map<std::string, Cursor> cursors_;  // by context
};

}  // namespace failsim::remote
