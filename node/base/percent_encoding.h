// Percent-encoding (RFC 3986), for URLs and for the entries that records keep in properties.
// This file is pure.
#pragma once

#include <string>
#include <string_view>

#include <boost/algorithm/hex.hpp>

#include "cluster/base/unicode.h"

namespace failsim::node {

// Encodes every byte but the unreserved characters, like EscapeDataString of .NET.
inline std::string percent_encode(std::string_view text) {
  constexpr std::string_view kUnreserved = "abcdefghijklmnopqrstuvwxyz0123456789-._~";
  std::string result;
  for (const char c : text) {
    const bool is_plain = kUnreserved.find(ascii_lower(c)) != std::string_view::npos;
    result += is_plain ? std::string(1, c) : "%" + boost::algorithm::hex(std::string(1, c));
  }
  return result;
}

}  // namespace failsim::node
