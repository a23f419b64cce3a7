#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

boost::json::value json_with_assumptions(const Answer& answer) {
  std::ostringstream out;
  write_json(answer, out);
  return cli::parse_json(out.str()).value();
}

TEST(Assumptions, FollowTheFileAndTheOptions) {
  const std::string text = three_nodes(
      "settings: {MigrationLinkSpeed: 2147483648}\nvms: {v: {owner: A, memory: 8GiB, BootTime: "
      "1min}}");
  const Answer plain = answer_for(text, {.drain = "A"});
  const boost::json::value usual = json_with_assumptions(plain).at("assumptions");
  EXPECT_EQ(usual.at("profile").at("value"), "fast");
  EXPECT_EQ(usual.at("witness").at("value"), "none");
  EXPECT_EQ(usual.at("longest_boot_ms").at("value"), 60'000);
  EXPECT_EQ(usual.at("link_bytes_per_second").at("value"), 2 * kGibibyte);
  EXPECT_EQ(plain.as_it_is.outcomes.at(0).recovery / kMillisecond, 4020);

  const Answer other = answer_for(text, {.lose = {"A"},
                                         .link_bytes_per_second = 4 * kGibibyte,
                                         .profile = "Windows Server 2019",
                                         .witness = "Cloud Witness"});
  const boost::json::value chosen = json_with_assumptions(other).at("assumptions");
  EXPECT_EQ(chosen.at("profile").at("value"), "2019");
  EXPECT_EQ(chosen.at("witness").at("value"), "cloud");
  EXPECT_EQ(chosen.at("link_bytes_per_second").at("value"), 4 * kGibibyte);
  EXPECT_EQ(other.as_it_is.outcomes.at(0).recovery / kSecond, 20 + 240 + 60);
  EXPECT_EQ(result_for(text, {.profile = "2020"}).error().message,
            "--profile: There is no profile \"2020\".");
  EXPECT_EQ(result_for(text, {.witness = "usb"}).error().message,
            "--witness: \"usb\" is not known.");
}

TEST(Assumptions, LeaveMemoryForWindowsUnlessTheFileSaysHowMuch) {
  const std::string text =
      "failsim-cluster: 1\nprofile: 2022\nwitness: share\n"
      "nodes: {A: {memory: 64GiB}, B: {memory: 64GiB}}\n"
      "vms: {a: {owner: A, memory: 32GiB}, b: {owner: B, memory: 32GiB}}\n";
  const Answer assumed = answer_for(text, {.require = {"node"}});
  EXPECT_FALSE(assumed.requirement.value().is_met());
  EXPECT_EQ(json_with_assumptions(assumed).at_pointer("/assumptions/reserved_bytes/value"),
            4 * kGibibyte);
  const std::string given = text + "settings: {RootMemoryReserved: 4294967295}\n";
  EXPECT_TRUE(answer_for(given, {.require = {"node"}}).requirement.value().is_met());
}

TEST(Assumptions, CountAVmWithTheMemoryThatItHasGrownTo) {
  const std::string text = three_nodes(
      "vms: {a: {owner: A, memory: 1GiB, grown-to: 8GiB}, b: {owner: B, memory: 4GiB}, "
      "c: {owner: C, memory: 4GiB}}");
  const Answer answer = answer_for(text, {.lose = {"A"}});
  EXPECT_EQ(answer.as_it_is.outcomes.at(0).lacking_bytes, 8 * kGibibyte);
  EXPECT_EQ(json_with_assumptions(answer).at_pointer("/assumptions/grown_vms/value"), 1);
}

TEST(Assumptions, GiveSavesAndBootsTheTimesOfWindows) {
  const Answer answer = answer_for(
      three_nodes("profile: 2022\nvms: {v: {owner: A, memory: 4GiB, DefaultMoveType: 1}}"),
      {.drain = "A"});
  EXPECT_EQ(answer.as_it_is.outcomes.at(0).recovery / kSecond, 2 * 4096 / 200);
  EXPECT_EQ(json_with_assumptions(answer).at_pointer("/assumptions/longest_boot_ms/value"), 10'000);
}

TEST(Assumptions, DoNotReplaceTheSizeOfAMissingVm) {
  const ClusterFile file = cluster_of(three_nodes(
      "groups: {big: {owner: B}}\n"
      "warnings: ['The VM of a role was not found, so the role takes no memory: big']"));
  const Subject subject{.state = file.state, .names = file.names, .described = file.described};
  const Answer answer = answer_to({.require = {"node"}}, subject).take();
  EXPECT_FALSE(answer.requirement.value().is_met());
  EXPECT_NE(as_text(answer).find("NO VERDICT: a VM of unknown size"), std::string::npos);
  EXPECT_FALSE(night_answer_to({}, subject).ok());
}

TEST(Assumptions, NameWhatIsIgnoredInEveryFormat) {
  const ClusterFile file =
      cluster_of(three_nodes("settings: {AddEvictDelay: 1}\nvms: {v: {owner: A, memory: 1GiB, "
                             "Priority: High, VirtualNumaCount: 2}}"));
  const Subject subject{
      .state = file.state, .names = file.names, .ignored_columns = {{"v.csv", {"CPUs", "Notes"}}}};
  const Answer plain = answer_to({}, subject).take();
  const NightAnswer night = night_answer_to({}, subject).take();
  for (const std::string& output :
       {as_text(plain), as_page(plain), as_text(night), as_page(night)}) {
    for (const char* part : {"a link of 1 GiB/s", "columns of v.csv are ignored: CPUs, Notes.",
                             "settings are ignored: AddEvictDelay, VirtualNumaCount."}) {
      EXPECT_NE(output.find(part), std::string::npos) << part << output;
    }
  }
  const boost::json::value ignored = json_with_assumptions(plain).at("ignored");
  EXPECT_EQ(ignored.at("columns").at(1).at("name"), "Notes");
  EXPECT_EQ(ignored.at("settings").at(0), "AddEvictDelay");
}

}  // namespace
}  // namespace failsim::whatif
