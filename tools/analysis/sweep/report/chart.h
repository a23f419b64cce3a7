// Draws lanes of bars on one time axis.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace failsim::cli::sweep::html {

struct Bar {
  std::int64_t from_ns = 0;
  std::int64_t until_ns = 0;
  std::string style;
  std::string label = {};    // It is written inside the bar.
  std::string tooltip = {};  // The label is used if it is empty.
};

struct Lane {
  std::string group;  // Neighbouring lanes share this heading.
  std::string label;
  std::vector<Bar> bars = {};
  std::string tooltip = {};
  bool is_blamed = false;
};

// Bars are clipped to the interval from `began_ns` to `observed_ns`.
struct Chart {
  std::int64_t began_ns = 0;
  std::int64_t ended_ns = 0;  // The program ended at this time.
  std::int64_t observed_ns = 0;
  std::vector<Lane> lanes = {};
};

std::string chart_markup(const Chart& chart);

// Returns a time since the start of a run, such as "3:07.25" or "1:03:07.25".
std::string offset_text(std::int64_t offset_ns);

}  // namespace failsim::cli::sweep::html
