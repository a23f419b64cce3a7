// The open enumerations of all accounts (DSP0226 8). It hands out their items a few at a time.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "tools/windows/gateway/wsman/envelope.h"

namespace failsim::remote {

// Returns an item in the form that the EnumerationMode of an Enumerate request asks for.
std::string enumeration_item(const Request& request, const std::string& object_xml,
                             std::string_view resource, const Properties& keys);

// The methods are thread-safe. They return the body of the response, or throw a Fault.
class Enumerations {
 public:
  using Items = std::deque<std::string>;

  // Answers an Enumerate request.
  std::string begin(const std::string& user, const Request& request, Items items);
  // Answers a Pull or a Release request. Returns nothing for any other request.
  std::optional<std::string> serve(const std::string& user, const Request& request);

 private:
  struct Cursor {
    Items undelivered;
    std::chrono::steady_clock::time_point used;
  };

  std::string next_items(const std::string& user, const Request& request, Items items,
                         const std::string& prefix);
  std::string keep(const std::string& user, Items items);
  Items take(const std::string& user, const Request& request);

  std::mutex mutex_;
  std::map<std::string, std::map<std::string, Cursor>> cursors_;  // by user and context
};

}  // namespace failsim::remote
