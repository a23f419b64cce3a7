#include "tools/failsim/plant.h"

#include <iostream>

#include "cluster/mistakes.h"

namespace failsim::cli {

Argument plant_option() {
  return option("--plant", "NAME",
                "Enable this planted bug (only in builds of the preset 'planted')");
}

#ifdef FAILSIM_PLANTED_MISTAKES

std::string plant_of(const Arguments& arguments) {
  const std::string plant = arguments.text("--plant");
  if (!plant.empty() && !mistake_named(plant)) {
    fail_usage("There is no planted bug called '" + plant + "'.",
               "See: failsim simulate --plant list");
  }
  return plant;
}

bool listed_mistakes(const Arguments& arguments) {
  if (arguments.text("--plant") != "list") return false;
  for (const PlantedMistake& row : planted_mistakes()) {
    std::cout << row.name << "\n  " << row.what << "\n  breaks: " << row.rule
              << "\n  expected: " << row.caught_by << '\n';
  }
  return true;
}

#else

std::string plant_of(const Arguments& arguments) {
  if (arguments.text("--plant").empty()) return "";
  fail_usage("This build of failsim contains no planted bugs.",
             "Build the preset 'planted' to use them.");
}

bool listed_mistakes(const Arguments&) {
  return false;
}

#endif

}  // namespace failsim::cli
