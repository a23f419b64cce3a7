#include "tools/cli/plant.h"

#include <iostream>

#include "cluster/base/mistakes.h"

namespace failsim::cli {

Argument plant_option() {
  return option("--plant", "NAME",
                "Enable this planted bug (only in the test program `failsim-planted`)");
}

std::string plant_of(const Arguments& arguments) {
  const std::string plant = arguments.text("--plant");
  if (!plant.empty() && planted_mistakes().empty()) {
    fail_usage("This program cannot plant bugs.",
               "Use failsim-planted, which is built with the tests.");
  }
  if (!plant.empty() && !Mistakes::named(plant)) {
    fail_usage("There is no planted bug called '" + plant + "'.",
               "See: failsim simulate --plant list");
  }
  return plant;
}

bool listed_planted_bugs(const Arguments& arguments) {
  if (arguments.text("--plant") != "list" || planted_mistakes().empty()) return false;
  for (const PlantedMistake& row : planted_mistakes()) {
    std::cout << row.name << "\n  " << row.what << "\n  breaks: " << row.rule
              << "\n  expected: " << row.caught_by << '\n';
  }
  return true;
}

}  // namespace failsim::cli
