#include "tools/dev/benchmark/page.h"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iomanip>
#include <sstream>
#include <thread>

#include "tools/cli/pages/pages.h"
#include "tools/dev/benchmark/page_figures.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

constexpr char kMachine[] = "machine";

std::string processor_model() {
  std::ifstream file("/proc/cpuinfo");
  for (std::string line; std::getline(file, line);) {
    const std::size_t colon = line.find(": ");
    if (line.starts_with("model name") && colon != std::string::npos) return line.substr(colon + 2);
  }
  return "unknown model";
}

// Returns three significant digits, or a whole number with separators for thousands.
std::string rounded(double value) {
  if (value < 100) return (std::ostringstream() << std::setprecision(3) << value).str();
  std::string digits = std::to_string(std::llround(value));
  for (std::size_t end = digits.size(); end > 3; end -= 3) digits.insert(end - 3, ",");
  return digits;
}

// A result repeats a figure for each of its peers. Returns an empty string if it lacks the figure.
std::string result_text(const PageFigure& figure, const std::vector<Row>& rows) {
  std::string text;
  for (const Row& row : rows) {
    if (row.bench != figure.bench || row.of != figure.of || row.metric != figure.metric) continue;
    text = rounded(row.value) + " " + row.unit;
    if (row.runs.size() > 1) {
      text += " (" + rounded(minimum(row.runs)) + " to " + rounded(maximum(row.runs)) + ")";
    }
    if (figure.peer.empty() || !row.peer || row.peer->value == 0) continue;
    if (row.peer->name.starts_with(figure.peer)) {
      return text + ", " + rounded(row.value / row.peer->value) + " times that of " +
             row.peer->name;
    }
  }
  return text;
}

}  // namespace

void report_machine(Report& report) {
  report.begin(kMachine);
  report.add(processor_model(), "processors", std::thread::hardware_concurrency(), "cores");
}

PageTables page_tables(const std::vector<Row>& rows) {
  PageTables tables;
  const auto machine = std::ranges::find(rows, kMachine, &Row::bench);
  if (machine == rows.end()) {
    tables.missing.emplace_back("the machine, which only 'tools/bench all' records");
  } else {
    tables.markdown = "The figures come from one run on " + rounded(machine->value) + " cores (" +
                      machine->of + "). Parentheses give the range of the repetitions.\n";
  }
  for (const PageSection& section : kPageSections) {
    std::string lines;
    for (const PageFigure& figure : section.figures) {
      const std::string result = result_text(figure, rows);
      if (result.empty()) {
        tables.missing.push_back(figure.bench + ": " + figure.of + ": " + figure.metric);
      } else {
        lines += cli::page_row({figure.description, result, cli::in_code(figure.bench)});
      }
    }
    if (lines.empty()) continue;
    tables.markdown += "\n## " + section.heading + "\n\n" +
                       cli::page_head({"measurement", "result", "benchmark"}) + lines;
  }
  return tables;
}

}  // namespace failsim::bench
