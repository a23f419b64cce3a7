#include "tools/launcher/release_profile.h"

#include "cluster/unicode.h"
#include "tools/client/errors.h"

namespace failsim::cli {
namespace {

struct Profile {
  const char* release;
  std::vector<std::string> properties;
};

// Isolation, quarantine and balancing came with 2016.
const std::vector<Profile>& profiles() {
  static const std::vector<std::string> kResilient = {
      "ResiliencyLevel=2",       "ResiliencyDefaultPeriod=240", "QuarantineThreshold=3",
      "QuarantineDuration=7200", "AutoBalancerMode=2",          "DynamicQuorum=1"};
  const auto since_2016 = [](const char* threshold) {
    std::vector<std::string> all = kResilient;
    all.insert(all.begin(), {"SameSubnetDelay=1000", threshold});
    return all;
  };
  static const std::vector<Profile> kProfiles = {
      {"2012R2",
       {"SameSubnetDelay=1000", "SameSubnetThreshold=10", "AutoBalancerMode=0", "DynamicQuorum=1"}},
      {"2016", since_2016("SameSubnetThreshold=10")},
      {"2019", since_2016("SameSubnetThreshold=20")},
      {"2022", since_2016("SameSubnetThreshold=20")},
  };
  return kProfiles;
}

}  // namespace

std::vector<std::string> properties_of_release(const std::string& release) {
  std::string typed = failsim::folded(release);
  std::erase(typed, ' ');
  for (const Profile& profile : profiles()) {
    if (typed != failsim::folded(profile.release)) continue;
    std::vector<std::string> properties = profile.properties;
    properties.emplace_back("ClusSvcRegroupPruningTimeout=5");  // of every release
    return properties;
  }
  fail_usage("--profile: there is no profile '" + release + "'.",
             "Choose 2012R2, 2016, 2019 or 2022.");
}

}  // namespace failsim::cli
