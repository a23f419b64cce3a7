#include "tools/dev/benchmark/statistics.h"

#include <algorithm>
#include <cassert>
#include <cmath>

namespace failsim::bench {

double percentile(std::vector<double> values, double percent) {
  assert(!values.empty());
  std::sort(values.begin(), values.end());
  const double rank = std::ceil(percent / 100 * static_cast<double>(values.size()));
  const auto place = static_cast<std::size_t>(std::max(rank, 1.0));
  return values[std::min(place, values.size()) - 1];
}

double maximum(const std::vector<double>& values) {
  assert(!values.empty());
  return *std::max_element(values.begin(), values.end());
}

double minimum(const std::vector<double>& values) {
  assert(!values.empty());
  return *std::min_element(values.begin(), values.end());
}

double spread(const std::vector<double>& values) {
  const double middle = median(values);
  return middle == 0 ? 0 : (maximum(values) - minimum(values)) / std::abs(middle);
}

double fitted_exponent(const std::vector<double>& sizes, const std::vector<double>& costs) {
  assert(sizes.size() == costs.size() && sizes.size() >= 2);
  double mean = 0;
  for (const double size : sizes) mean += std::log(size) / static_cast<double>(sizes.size());
  double together = 0;
  double of_sizes = 0;
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    const double apart = std::log(sizes[i]) - mean;
    together += apart * std::log(costs[i]);
    of_sizes += apart * apart;
  }
  return together / of_sizes;
}

}  // namespace failsim::bench
