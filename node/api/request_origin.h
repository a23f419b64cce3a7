// The place in a PowerShell script that has caused a request. A fault sweep shows it in findings.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace failsim::node {

// A command that runs for a cmdlet gets the value of its header Request-Origin in this variable.
inline constexpr const char* kOriginVariable = "FAILSIM_ORIGIN";
inline constexpr std::size_t kLongestOrigin = 2000;

struct RequestOrigin {
  bool operator==(const RequestOrigin&) const = default;

  std::string script;  // It is empty for code that is not in a file.
  std::uint32_t line = 0;
  std::string cmdlet;  // It is empty if the script only uses a property.
};

// Parses "LINE CMDLET SCRIPT", in which both names are percent-encoded.
std::optional<RequestOrigin> parse_request_origin(std::string_view text);

}  // namespace failsim::node
