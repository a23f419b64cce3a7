#include "tools/analysis/sweep/report/chart.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/report/html.h"

namespace failsim::cli::sweep::html {
namespace {

constexpr int kChartWidth = 1000;

// Requests take milliseconds and reboots take minutes. So that both are visible, the distance
// between two neighbouring edges of bars grows with the cube root of the time between them.
class TimeAxis {
 public:
  explicit TimeAxis(const Chart& chart)
      : first_(chart.began_ns), last_(std::max(chart.observed_ns, first_ + 1)) {
    for (const std::int64_t time : {first_, chart.ended_ns, last_}) add(time);
    for (const Lane& lane : chart.lanes) {
      for (const Bar& bar : lane.bars) {
        add(bar.from_ns);
        add(bar.until_ns);
      }
    }
    std::int64_t previous = first_;
    for (auto& [time, place] : places_) {
      length_ += std::cbrt(static_cast<double>(time - previous));
      place = length_;
      previous = time;
    }
  }

  std::int64_t clipped(std::int64_t time) const { return std::clamp(time, first_, last_); }
  // Takes the time of an edge, and returns a position from 0 to kChartWidth.
  int position(std::int64_t time) const {
    return static_cast<int>(places_.at(clipped(time)) / length_ * kChartWidth);
  }

  std::vector<std::int64_t> ticks() const {
    constexpr int kLabelWidth = 100;
    std::vector<std::int64_t> ticks = {first_};
    for (const auto& [time, place] : places_) {
      const int at = position(time);
      if (at >= position(ticks.back()) + kLabelWidth && at <= kChartWidth - kLabelWidth * 2 / 3)
        ticks.push_back(time);
    }
    return ticks;
  }

 private:
  void add(std::int64_t time) { places_.try_emplace(clipped(time)); }

  std::int64_t first_;
  std::int64_t last_;
  std::map<std::int64_t, double> places_;
  double length_ = 0;
};

std::string percent(int position) {
  return std::to_string(position / 10) + "." + std::to_string(position % 10) + "%";
}

std::string track_markup(const Lane& lane, const TimeAxis& axis, std::int64_t began_ns) {
  constexpr int kNarrowestLabel = 30;
  constexpr int kNarrowestBar = 4;
  std::string bars;
  std::map<std::string, std::pair<int, int>> latest;  // This is the latest bar of each style.
  for (const Bar& bar : lane.bars) {
    if (bar.until_ns < began_ns) continue;
    const int left = axis.position(bar.from_ns);
    const int right = std::max(left, axis.position(bar.until_ns));
    // A bar that another one covers would only make the page larger.
    std::pair<int, int>& cover = latest[bar.style];
    if (left >= cover.first && right < cover.second) continue;
    cover = {left, std::max(right, left + kNarrowestBar)};
    const std::int64_t from = axis.clipped(bar.from_ns);
    const Duration length = axis.clipped(bar.until_ns) - from;
    const std::string tooltip = (bar.tooltip.empty() ? bar.label : bar.tooltip) + ", at " +
                                offset_text(from - began_ns) +
                                (length <= 0 ? "" : " for " + incident::span_text(length));
    const std::string label =
        right - left < kNarrowestLabel ? "" : text_element("span", "", bar.label);
    bars +=
        element("span", bar.style, label,
                attribute("style", "left:" + percent(left) + ";width:" + percent(right - left)) +
                    attribute("title", tooltip));
  }
  return element("div", "track", bars);
}

}  // namespace

std::string chart_markup(const Chart& chart) {
  const TimeAxis axis(chart);
  const auto left_at = [&axis](std::int64_t time) {
    return attribute("style", "left:" + percent(axis.position(time)));
  };
  std::string ticks = element("span", "after", "", left_at(chart.ended_ns));
  for (const std::int64_t time : axis.ticks())
    ticks += element("span", "", offset_text(time - chart.began_ns), left_at(time));
  std::string body =
      element("div", "axis", ticks) + element("div", "lane small", "minutes:seconds");
  std::string group;
  for (const Lane& lane : chart.lanes) {
    if (lane.group != group) body += text_element("b", "", lane.group);
    group = lane.group;
    body += element("div", lane.is_blamed ? "lane blamed" : "lane",
                    element("span", "", escaped(lane.label),
                            attribute("title", lane.tooltip.empty() ? lane.label : lane.tooltip)) +
                        track_markup(lane, axis, chart.began_ns)) +
            "\n";
  }
  return element("div", "panel", element("div", "chart", body));
}

std::string offset_text(std::int64_t offset_ns) {
  const auto two_digits = [](std::int64_t number) {
    return std::to_string(100 + number).substr(1);
  };
  const std::int64_t hundredths = std::abs(offset_ns) / (kSecond / 100);
  const std::int64_t minutes = hundredths / 6000;
  return (offset_ns < 0 && hundredths != 0 ? "-" : "") +
         (minutes < 60 ? std::to_string(minutes)
                       : std::to_string(minutes / 60) + ":" + two_digits(minutes % 60)) +
         ":" + two_digits(hundredths / 100 % 60) + "." + two_digits(hundredths % 100);
}

}  // namespace failsim::cli::sweep::html
