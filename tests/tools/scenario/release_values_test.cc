// The defaults of a Windows Server release also take effect in the profile `fast`.

#include <string>

#include <gtest/gtest.h>

#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

class ReleaseValues : public testing::Test {
 protected:
  static void expect_after(const std::string& steps, const char* expected) {
    const std::string yaml = std::string("failsim: 2\nnodes: 3\nleader: node-3\nrecovery: 0s\n") +
                             "steps:\n- do: group create shop --owner node-1\n"
                             "- do: resource add disk --group shop --type \"Physical Disk\"\n"
                             "- do: group online shop\n- pause: 1s\n" +
                             steps + "- expect: " + expected + "\n";
    const Reading reading = read_yaml(yaml);
    ASSERT_TRUE(reading.scenario) << yaml;
    for (const invariants::Violation& found : run_virtual(*reading.scenario).violations) {
      ADD_FAILURE() << found.label << ": " << found.text;
    }
  }
};

TEST_F(ReleaseValues, ADiskFailsOverAtItsSecondFailure) {
  const std::string failure = "- do: resource fail disk\n- pause: 3s\n";
  expect_after(failure + "- expect: group(shop).owner == node-1\n" + failure,
               "group(shop).owner != node-1");
}

TEST_F(ReleaseValues, TheLargestPollIntervalMeansOneMinute) {
  expect_after(
      "- do: property set resource/disk RestartAction 0\n"
      "- do: property set resource/disk IsAlivePollInterval 4294967295\n"
      "- do: property set resource/disk IsAliveAnswer 1\n"
      "- pause: 50s\n- expect: resource(disk).state == Online\n- pause: 15s\n",
      "resource(disk).state == Failed");
}

TEST_F(ReleaseValues, AJoiningNodeTakesOnlyItsShareOfTheVolumes) {
  expect_after(
      "- do: volume add fast\n- do: volume move fast --to node-1\n- pause: 2s\n"
      "- do: node kill node-2\n- pause: 3s\n- do: node start node-2\n- pause: 5s\n"
      "- expect: property(volume/fast/OwnerNode).value == node-1\n",
      "property(volume/Volume1/OwnerNode).value == node-2");
}

}  // namespace
}  // namespace failsim::scenario
