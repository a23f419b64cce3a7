// The hardware and the checkpoints of a VM are plain YAML in a cluster file. The JSON that release
// 0.5.0 exported in their place still imports.
#include <gtest/gtest.h>

#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/base/files.h"

namespace failsim::whatif {
namespace {

std::string file_with_vm(const std::string& fields) {
  return three_nodes("vms: {web: {owner: A, memory: 1GiB, " + fields + "}}");
}

std::string first_problem_of(const std::string& text) {
  const ClusterReading reading = read_cluster_file(text);
  return reading.problems.empty() ? "" : reading.problems.front().text;
}

TEST(HardwareYaml, AnExportWithJsonImportsAndIsExportedWithoutIt) {
  const ClusterFile old = cluster_of(
      cli::read_file(FAILSIM_SOURCE_DIR "/tests/tools/analysis/whatif/export-0.5.0.yaml").value());
  const pb::Hardware& hardware = *old.state.hardware().at("web");
  EXPECT_EQ(hardware.settings().options().processor_count(), 4U);
  ASSERT_EQ(hardware.checkpoints_size(), 1);
  EXPECT_EQ(hardware.checkpoints(0).settings().options().notes(), R"(a "b" \c)");

  const std::string text = to_cluster_file(old.state, old.names);
  EXPECT_NE(text.find("Hardware: {ProcessorCount: 4"), std::string::npos) << text;
  EXPECT_NE(text.find("Hardware: {ProcessorCount: 2"), std::string::npos) << text;
  EXPECT_EQ(text.find("\"{"), std::string::npos) << text;
  EXPECT_EQ(cluster_of(text).state.hardware().at("web")->DebugString(), hardware.DebugString());
}

TEST(HardwareYaml, CombinesWithTheKeysForDisks) {
  const ClusterFile file = cluster_of(
      file_with_vm(R"(Hardware: {ProcessorCount: 2, Notes: "7", DynamicMemoryEnabled: True}, )"
                   R"(disks: ['D:\a.vhdx'])"));
  const pb::VmSettings& settings = file.state.hardware().at("web")->settings();
  EXPECT_EQ(settings.options().processor_count(), 2U);
  EXPECT_EQ(settings.options().notes(), "7");
  EXPECT_EQ(settings.options().dynamic_memory(), pb::SETTING_ON);
  EXPECT_EQ(settings.drives().rbegin()->path(), R"(D:\a.vhdx)");
}

TEST(HardwareYaml, RefusesInvalidMappings) {
  std::string repeated = "Hardware: {Data: [&a0 [x, x, x, x, x, x, x, x, x, x]";
  for (int level = 1; level < 7; ++level) {
    repeated += ", &a" + std::to_string(level) + " [";
    for (int i = 0; i < 30; ++i) repeated += "*a" + std::to_string(level - 1) + ", ";
    repeated += "x]";
  }
  const std::pair<std::string, const char*> cases[] = {
      {"Hardware: {Processors: 2}", "'Processors' is unknown"},
      {"Hardware: {ProcessorCount: two}", "ProcessorCount is not a whole number"},
      {"Hardware: {Notes: a, Notes: b}", "twice"},
      {"Checkpoints: &self {All: [*self]}", "nested too deeply"},
      {repeated + "]}", "aliases"}};
  for (const auto& [fields, expected] : cases) {
    const std::string problem = first_problem_of(file_with_vm(fields));
    EXPECT_NE(problem.find(expected), std::string::npos) << fields << ": " << problem;
  }
}

}  // namespace
}  // namespace failsim::whatif
