// Joins arrays at compile time.
#pragma once

#include <array>
#include <cstddef>
#include <ranges>
#include <span>

namespace failsim {

template <typename First, typename... Others>
constexpr auto joined(const First& first, const Others&... others) {
  using Item = std::ranges::range_value_t<First>;
  std::array<Item, decltype(std::span(first))::extent + (decltype(std::span(others))::extent + ...)>
      all{};
  std::size_t next = 0;
  for (const std::span<const Item> part :
       {std::span<const Item>(first), std::span<const Item>(others)...}) {
    for (const Item& item : part) all[next++] = item;
  }
  return all;
}

}  // namespace failsim
