// Writes the Prometheus text format 0.0.4 for GET /metrics. Samples may be added in any order; the
// output groups them by metric name, as the format requires.
#pragma once

#include <concepts>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace failsim::node {

inline constexpr const char* kMetricsContentType = "text/plain; version=0.0.4; charset=utf-8";

// Formats labels as they appear between the braces. Values are escaped.
std::string labels(std::initializer_list<std::pair<std::string_view, std::string_view>> pairs);

class Exposition {
 public:
  // A name that ends in "_total" is a counter, any other a gauge. `help` is one line.
  void add(const std::string& name, std::string_view help, std::string_view labelled,
           const std::string& number);
  template <std::integral Number>
  void add(const std::string& name, std::string_view help, std::string_view labelled,
           Number number) {
    add(name, help, labelled, std::to_string(number));
  }
  std::string text() const;

 private:
  std::map<std::string, std::string> families_;
};

}  // namespace failsim::node
