// The defaults that `ValuesLikeWindows` shows also take effect, and only with that property.

#include <string>

#include <gtest/gtest.h>

#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

class ReleaseValues : public testing::TestWithParam<bool> {
 protected:
  static void expect_after(const std::string& steps, const char* with, const char* without) {
    const std::string yaml = std::string("failsim: 2\nnodes: 3\nleader: node-3\nrecovery: 0s\n") +
                             (GetParam() ? "settings: {ValuesLikeWindows: 1}\n" : "") +
                             "steps:\n- do: group create shop --owner node-1\n"
                             "- do: resource add disk --group shop --type \"Physical Disk\"\n"
                             "- do: group online shop\n- pause: 1s\n" +
                             steps + "- expect: " + (GetParam() ? with : without) + "\n";
    const Reading reading = read_yaml(yaml);
    ASSERT_TRUE(reading.scenario) << yaml;
    for (const invariants::Violation& found : run_virtual(*reading.scenario).violations) {
      ADD_FAILURE() << found.label << ": " << found.text;
    }
  }
};

TEST_P(ReleaseValues, ADiskFailsOverAtItsSecondFailure) {
  const std::string failure = "- do: resource fail disk\n- pause: 3s\n";
  expect_after(failure + "- expect: group(shop).owner == node-1\n" + failure,
               "group(shop).owner != node-1", "group(shop).owner == node-1");
}

TEST_P(ReleaseValues, TheLargestPollIntervalMeansOneMinute) {
  expect_after(
      "- do: property set resource/disk RestartAction 0\n"
      "- do: property set resource/disk IsAlivePollInterval 4294967295\n"
      "- do: property set resource/disk IsAliveAnswer 1\n"
      "- pause: 50s\n- expect: resource(disk).state == Online\n- pause: 15s\n",
      "resource(disk).state == Failed", "resource(disk).state == Online");
}

TEST_P(ReleaseValues, AJoiningNodeTakesOnlyItsShareOfTheVolumes) {
  expect_after(
      "- do: property set cluster CsvBalancer 1\n"
      "- do: volume add fast\n- do: volume move fast --to node-1\n- pause: 2s\n"
      "- do: node kill node-2\n- pause: 3s\n- do: node start node-2\n- pause: 5s\n"
      "- expect: property(volume/fast/OwnerNode).value == node-1\n",
      "property(volume/Volume1/OwnerNode).value == node-2",
      "property(volume/Volume1/OwnerNode).value == node-1");
}

INSTANTIATE_TEST_SUITE_P(LikeWindows, ReleaseValues, testing::Bool());

}  // namespace
}  // namespace failsim::scenario
