// Turns the result of `tools/bench all` into the tables of docs/reference/performance.md.
#pragma once

#include <string>
#include <vector>

#include "tools/dev/benchmark/report.h"

namespace failsim::bench {

struct PageTables {
  std::string markdown;
  std::vector<std::string> missing;  // The page needs these figures, but the result lacks them.
};

// Adds a row that describes this machine, because a result may be formatted on another one.
void report_machine(Report& report);
PageTables page_tables(const std::vector<Row>& rows);

}  // namespace failsim::bench
