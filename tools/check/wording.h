// Words of what is told to people.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/base/time.h"

namespace failsim::history {

// "1 seed", "2 seeds".
inline std::string counted(std::uint64_t count, std::string_view thing) {
  return std::to_string(count) + " " + std::string(thing) + (count == 1 ? "" : "s");
}

// "12.345 s".
inline std::string in_seconds(Duration duration) {
  const std::string milliseconds = std::to_string(duration / kMillisecond % 1000);
  return std::to_string(duration / kSecond) + "." + std::string(3 - milliseconds.size(), '0') +
         milliseconds + " s";
}

// "00c0ffee00c0ffee": a hash, as it is compared by eye.
inline std::string hexadecimal(std::uint64_t number) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text(16, '0');
  for (std::size_t place = text.size(); place-- > 0; number /= 16)
    text[place] = kDigits[number % 16];
  return text;
}

}  // namespace failsim::history
