#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/rolling/night_phrases.h"
#include "tools/analysis/whatif/trial/drawn_cluster.h"
#include "tools/analysis/whatif/trial/played.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

constexpr const char* kNightVms = R"(profile: 2022
witness: share
vms:
  a: {owner: A, memory: 4GiB, dirty-rate: 0B/s}
  b: {owner: B, memory: 4GiB, dirty-rate: 0B/s}
  c: {owner: C, memory: 4GiB, dirty-rate: 0B/s}
)";

// Returns the milliseconds that the migration of an idle VM takes if its memory needs `seconds`.
constexpr std::int64_t migration_of(std::int64_t seconds) {
  return (kCoordinationTime + seconds * kSecond + kHandoverTime) / kMillisecond;
}

NightAnswer night_for(const std::string& text, Question question = {}) {
  const ClusterFile file = cluster_of(text);
  if (question.only.empty()) question.only = {"node"};
  Result<NightAnswer> answer = night_answer_to(question, {file.state, file.names});
  if (!answer) throw std::runtime_error(answer.error().message);
  return answer.take();
}

// Returns the exposures during the patch of the first node, one in each line.
std::string first_exposures(const Night& night) {
  std::string text;
  for (const Exposure& one : night.exposures) {
    if (one.patch != 0) continue;
    text += one.failure.of.at(0) + " " + clock_of(one.start) + "-" + clock_of(one.end) + " " +
            (one.has_quorum ? one.down.at(0).rule : "quorum") +
            (one.is_new ? "\n" : " as before\n");
  }
  return text;
}

TEST(PatchNight, TakesTheMigrationsAndTheReboots) {
  const NightAnswer answer = night_for(three_nodes(kNightVms));
  EXPECT_TRUE(answer.has_passed());
  EXPECT_EQ(answer.night.total / kMillisecond, 3 * (2 * migration_of(4) + 180'000));
  EXPECT_EQ(answer.night.live_migrations, 6U);
  EXPECT_TRUE(answer.night.interruptions.empty());
  EXPECT_TRUE(answer.night.displaced.empty());
  const Question slow{.link_bytes_per_second = kGibibyte / 4, .reboot_time = 600 * kSecond};
  EXPECT_EQ(night_for(three_nodes(kNightVms), slow).night.total / kMillisecond,
            3 * (2 * migration_of(16) + 600'000));
}

TEST(PatchNight, ListsAVmThatDoesNotConvergeWithItsPause) {
  const std::string busy = replaced(kNightVms, "A, memory: 4GiB, dirty-rate: 0B/s",
                                    "A, memory: 4GiB, dirty-rate: 64GiB/s, working-set: 2GiB");
  const NightAnswer answer = night_for(three_nodes(busy));
  EXPECT_TRUE(answer.has_passed());
  ASSERT_EQ(answer.night.interruptions.size(), 2U) << "It is drained, and it fails back.";
  const Interruption& first = answer.night.interruptions.front();
  EXPECT_EQ(first.group + " " + first.rule, "a not converging");
  EXPECT_EQ(about(first.end.value() - first.start), "2 s");

  const Night slow = night_for(three_nodes(busy), {.link_bytes_per_second = kGibibyte / 8}).night;
  EXPECT_EQ(slow.failure.value().cause, "drain");
  EXPECT_EQ(slow.interruptions.at(0).reason,
            "its live migration pauses it for 10 s and then fails, because it exceeds "
            "MigrationMoveTimeout in Move, where the last pages need 16 s");
}

TEST(PatchNight, NamesAntiAffineGroupsThatEndOnOneNodeWithoutNeed) {
  const auto night_with_b_on = [](const std::string& node) {
    return night_for(
        three_nodes("vms:\n  a: {owner: A, memory: 1GiB, AntiAffinityClassNames: [db]}\n"
                    "  b: {owner: " +
                    node +
                    ", memory: 1GiB, AntiAffinityClassNames: [db]}\n"
                    "  c: {owner: C, memory: 1GiB, AntiAffinityClassNames: [db]}\n"));
  };
  for (const auto& [node, used] : {std::pair("A", 2U), std::pair("B", 3U)}) {
    const Night night = night_with_b_on(node).night;
    std::set<NodeId> owners;
    for (const auto& [name, vm] : night.end_state.vms()) owners.insert(vm->owner());
    ASSERT_EQ(owners.size(), used) << node;
    EXPECT_EQ(night.crowded.size(), 3 - owners.size()) << node;
    EXPECT_EQ(tallies_of(night).back().worst == Verdict::kCrowded, owners.size() < 3) << node;
  }
}

TEST(PatchNight, SaysWhichDirtyRateItAssumes) {
  const auto assumption = [](const std::string& vms) {
    const NightAnswer answer = night_for(three_nodes(vms));
    return *std::ranges::find(answer.assumptions.made, "vms_with_default_dirty_rate",
                              &Assumption::name);
  };
  EXPECT_EQ(assumption(kNightVms).value, 0);
  const Assumption assumed = assumption("vms: {a: {owner: A, memory: 4GiB}}");
  EXPECT_EQ(assumed.value, 1);
  EXPECT_NE(assumed.sentence.find("20 MiB/s within 32 MiB"), std::string::npos) << assumed.sentence;
}

TEST(PatchNight, FindsWhenOneMoreFailureIsNotSurvived) {
  const Night night = night_for(three_nodes(kNightVms)).night;
  EXPECT_EQ(first_exposures(night), "B 0:00:00-0:03:04 memory\nC 0:00:00-0:03:04 memory\n");
  const std::string roomy = replaced(three_nodes(kNightVms), "10GiB", "20GiB");
  EXPECT_TRUE(night_for(roomy, {.require = {"node"}}).has_passed());
  const NightAnswer bare = night_for(roomy, {.require = {"node"}, .witness = "none"});
  EXPECT_EQ(first_exposures(bare.night), "B 0:00:04-0:03:04 quorum\n");
  EXPECT_EQ(time_at_risk(bare.night), kSecond * 3 * 180);
  EXPECT_EQ(sentence_of(bare),
            "FAIL: the cluster has to survive the loss of any node, but does not if B is lost, if "
            "A is lost.");
}

TEST(PatchNight, SkippedMomentsOfALargeClusterLengthenTheRisk) {
  std::string text = three_nodes(replaced(kNightVms, "4GiB", "2GiB"));
  for (const char* vm : {"d", "e", "f", "g", "h"})
    text += std::string("  ") + vm + ": {owner: A, memory: 1GiB}\n";
  const Night exact = night_for(text).night;
  for (int vm = 0; vm < 150; ++vm)
    text +=
        "  off" + std::to_string(vm) + ": {owner: C, memory: 1GiB, state: off, clustered: false}\n";
  const Night sampled = night_for(text).night;
  ASSERT_FALSE(exact.exposures.empty());
  for (const Exposure& one : exact.exposures) {
    EXPECT_TRUE(std::ranges::any_of(sampled.exposures,
                                    [&one](const Exposure& wider) {
                                      return wider.failure.is_like(one.failure) &&
                                             wider.start <= one.start && wider.end >= one.end;
                                    }))
        << first_exposures(exact) << first_exposures(sampled);
  }
}

TEST(PatchNight, ListsEachInterruptionWithItsCause) {
  const Night night = night_for(three_nodes(R"(witness: share
profile: 2022
volumes: {Volume1: {Speed: 512}}
vms:
  quick: {owner: A, memory: 2GiB, DefaultMoveType: 1}
  local: {owner: B, memory: 1GiB, clustered: false}
groups: {shop: {owner: C, resources: {site: {OnlineTime: 5s}}}}
)"))
                          .night;
  std::string text;
  for (const Interruption& one : night.interruptions) {
    text += one.group + " " + about(one.end.value() - one.start) + " " + one.rule +
            (one.has_restarted ? " restarts\n" : "\n");
  }
  EXPECT_EQ(text,
            "quick 8 s DefaultMoveType\nquick 8 s DefaultMoveType\nlocal 3 min 4 s not "
            "clustered\nshop 5 s role restarts\nshop 5 s role restarts\n");
  EXPECT_EQ(time_at_risk(night), 0);
  EXPECT_FALSE(night.exposures.at(0).is_new);
}

TEST(PatchNight, FailsWithTheGroupThatCannotLeave) {
  for (const auto& [setting, rule] : {std::pair("memory: 8GiB", "memory"),
                                      {"memory: 4GiB, PossibleOwners: B", "PossibleOwners"},
                                      {"memory: 4GiB, images: 'D:\\a.iso'", "local file"}}) {
    const NightAnswer answer = night_for(
        three_nodes(replaced(kNightVms, "B, memory: 4GiB", std::string("B, ") + setting)));
    EXPECT_EQ(sentence_of(answer), "FAIL: B cannot be drained, because 1 group cannot leave it.");
    EXPECT_EQ(answer.night.failure.value().groups.at(0).rule, rule);
    EXPECT_EQ(answer.night.total / kMillisecond, 2 * migration_of(4) + 180'000);
  }
}

TEST(PatchNight, FailsIfARebootCostsQuorumOrAVolume) {
  const std::string pair = "failsim-cluster: 1\nnodes: {A: {memory: 1GiB}, B: {memory: 1GiB}}";
  EXPECT_EQ(night_for(pair).night.failure.value().cause, "quorum");
  EXPECT_TRUE(night_for(pair, {.witness = "share"}).has_passed());
  EXPECT_TRUE(night_for(pair, {.profile = "2019"}).has_passed());
  EXPECT_EQ(sentence_of(night_for(three_nodes("volumes: {V: {UnreachableFrom: [A, C]}}"))),
            "FAIL: the reboot of B takes volume V offline, because no other node can reach it.");
  const std::string simple = "settings: {S2DEnabled: 1}\nvolumes: {V: {Resiliency: Simple}}";
  EXPECT_EQ(night_for(three_nodes(simple)).night.failure.value().cause, "volume");
}

TEST(PatchNight, FailsIfAVmDoesNotStartWithItsNode) {
  const Night night = night_for(three_nodes(R"(vms:
  v: {owner: A, memory: 1GiB, clustered: false, Hardware: '{"AutomaticStartAction": "Nothing"}'})"))
                          .night;
  EXPECT_EQ(night.failure.value().groups.at(0).rule, "AutomaticStartAction");
  EXPECT_FALSE(night.interruptions.at(0).end);
  EXPECT_EQ(clock_of(night.total), "0:09:00");
}

TEST(PatchNight, PassesOnlyIfEverythingInARandomClusterRunsAgain) {
  std::set<bool> verdicts;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    RandomClusterShape shape = small_shape(seed);
    shape.has_dependencies = seed % 2 == 0;
    shape.percent_in_use = 45;
    const std::string text = drawn_cluster(seed, shape);
    const Night night = night_for(text).night;
    verdicts.insert(night.failure.has_value());
    EXPECT_LT(night.total, 12 * kHour) << seed;
    if (night.failure) continue;
    for (const auto& [group, node] : places_in(cluster_of(text).state)) {
      EXPECT_TRUE(runs(night.end_state, *night.end_state.group(group))) << seed << " " << group;
    }
  }
  EXPECT_EQ(verdicts.size(), 2U);
}

TEST(PatchNight, IsAtRiskUntilARepairHasEnded) {
  const Night night = night_for(three_nodes(R"(witness: share
profile: 2022
settings: {S2DEnabled: 1, S2DRepairTime: 600}
volumes: {Volume1: {Resiliency: TwoWayMirror}}
vms: {c: {owner: C, memory: 1GiB}})"),
                                {.reboot_time = 300 * kSecond})
                          .night;
  ASSERT_FALSE(night.failure) << night.failure->sentence;
  EXPECT_EQ(clock_of(night.patches.at(1).start), "0:25:00");
  EXPECT_EQ(first_exposures(night), "B 0:00:00-0:25:00 volume\nC 0:00:00-0:25:00 volume\n");
}

TEST(PatchNight, LeavesOutANodeThatIsDown) {
  const std::string text =
      replaced(three_nodes("witness: share\nprofile: 2022\n"), "C: {", "C: {state: down, ");
  EXPECT_TRUE(sentence_of(night_for(text)).starts_with("PASS: 2 of 3 nodes can be patched"));
  EXPECT_NE(sentence_of(night_for(text + "settings: {S2DEnabled: 1}")).find("degraded condition"),
            std::string::npos);
}

TEST(PatchNight, ShowsWhatAChangeAchievesInEveryFormat) {
  const std::string text = replaced(replaced(three_nodes(kNightVms), "4GiB", "6GiB"), "A", "<A>");
  const NightAnswer answer = night_for(text, {.changes = {"add node/D"}});
  std::ostringstream out;
  write_json(answer, out);
  const boost::json::value all = cli::parse_json(out.str()).value();
  EXPECT_EQ(all.at("passed"), true);
  EXPECT_EQ(all.at("rolling").at("total_ms"), std::int64_t{4} * 180'000 + 6 * migration_of(6));
  EXPECT_EQ(all.at("rolling").at("exposures").at(0).at("down").at(0).at("rule"), "memory");
  EXPECT_EQ(all.at("rolling_without_changes").at("failure").at("node"), "<A>");
  EXPECT_EQ(all.at("assumptions").at("reboot_ms").at("value"), 180'000);
  EXPECT_NE(as_text(answer).find("takes 12 min 36 s, with 6 live migrations"), std::string::npos);
  EXPECT_NE(as_page(answer).find("0:00:06 to 0:03:06: reboot"), std::string::npos);
  EXPECT_EQ(as_page(answer).find("<A>"), std::string::npos);
}

TEST(PatchNight, AgreesWithTheFullSimulation) {
  const std::string text = replaced(three_nodes(R"(profile: 2022
witness: share
settings: {S2DEnabled: 1, S2DRepairTime: 40}
volumes: {Volume1: {Speed: 1024}}
vms:
  a1: {owner: A, memory: 32GiB}
  a2: {owner: A, memory: 32GiB}
  b: {owner: B, memory: 16GiB}
  quick: {owner: C, memory: 8GiB, DefaultMoveType: 1}
)"),
                                    "10GiB", "128GiB");
  const Night night = night_for(text, {.reboot_time = 60 * kSecond}).night;
  SimulatedCluster cluster(cluster_of(text), 1);
  const SimulatedCluster::Played played = cluster.play_night({1, 2, 3}, 60 * kSecond);
  EXPECT_EQ(places_in(night.end_state), played.places);
  EXPECT_LT(std::abs(night.total - played.recovery), played.recovery / 20) << night.total;
  const auto outages = cluster.interruptions();
  ASSERT_EQ(outages.size(), 1U);
  ASSERT_EQ(outages.at("quick").size(), night.interruptions.size());
  for (std::size_t i = 0; i < night.interruptions.size(); ++i) {
    const Interruption& predicted = night.interruptions[i];
    const pb::Outage& found = outages.at(predicted.group)[i];
    EXPECT_LT(
        std::abs(predicted.end.value() - predicted.start - (found.end_ns() - found.start_ns())),
        kSecond);
    EXPECT_EQ(predicted.has_restarted, found.restarted());
  }
}

}  // namespace
}  // namespace failsim::whatif
