// The text that Prometheus reads, format 0.0.4. Samples may come in any order: those of one name
// are kept together, as the format demands.
#pragma once

#include <concepts>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace failsim::node {

inline constexpr const char* kMetricsContentType = "text/plain; version=0.0.4; charset=utf-8";

// As they stand between the braces. Values are any text.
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
