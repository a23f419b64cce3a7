// Lists the benchmarks, and selects those that a command line names.
#pragma once

#include <string>
#include <vector>

#include "tools/dev/benchmark/bench.h"

namespace failsim::bench {

// Which command line runs a benchmark that it does not name.
enum class Chosen { kUsually, kByAll, kByName };

struct Bench {
  std::string name;
  std::string help;
  Chosen chosen = Chosen::kUsually;
  void (*run)(const Options& options, Report& report) = nullptr;
};

// Returns the names and descriptions, for the help.
std::string list_of_benches();
// Returns an error message, or an empty string if the name is `all` or that of a benchmark.
std::string check_name(const std::string& name);
std::vector<Bench> chosen(const std::vector<std::string>& names);

}  // namespace failsim::bench
