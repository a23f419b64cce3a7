// Joins arrays at compile time.
#pragma once

#include <array>
#include <cstddef>
#include <ranges>
#include <span>
#include <utility>

namespace failsim {

template <typename First, typename... Others>
constexpr auto joined(const First& first, const Others&... others) {
  using Item = std::ranges::range_value_t<First>;
  constexpr std::size_t kCount =
      decltype(std::span(first))::extent + (decltype(std::span(others))::extent + ...);
  const std::span<const Item> parts[] = {first, others...};
  const auto item = [&parts](std::size_t index) {
    const std::span<const Item>* part = parts;
    for (; index >= part->size(); ++part) index -= part->size();
    return (*part)[index];
  };
  return [&item]<std::size_t... kIndex>(std::index_sequence<kIndex...>) {
    return std::array<Item, kCount>{item(kIndex)...};
  }
  (std::make_index_sequence<kCount>());
}

}  // namespace failsim
