// Breaks and suspends migrations of real processes. The outcome is compared with the manual, and
// the reported downtime with the gaps between the guest's writes to its disk.
#include <boost/algorithm/string.hpp>

#include "storage/breakpoint_file.h"
#include "storage/observations.h"
#include "tests/e2e/running_cluster.h"
#include "tests/file_content.h"
#include "tools/backend/client/tasks.h"

namespace failsim::test {
namespace {

struct PhaseOfManual {
  const char* option;  // for --during
  const char* column;  // in migration-outcomes.md
};
constexpr PhaseOfManual kPhasesOfManual[] = {
    {"setup", "Setup"}, {"transfer", "rounds"}, {"move", "blackout"}};

// Returns a cell of the manual's tables, such as "`restart` or `target`".
std::string documented_outcomes(const std::string& table, const std::string& row,
                                const std::string& column) {
  const std::string page = content_of(FAILSIM_SOURCE_DIR "/docs/reference/migration-outcomes.md");
  const auto cells_of = [&](const std::string& start) {
    const std::size_t at = page.find("\n| " + start, page.find("## " + table)) + 1;
    std::vector<std::string> cells;
    boost::split(cells, page.substr(at, page.find('\n', at) - at), [](char c) { return c == '|'; });
    return cells;
  };
  const std::vector<std::string> heads = cells_of("| requested");
  return cells_of(row + " |")
      .at(static_cast<std::size_t>(std::ranges::find(heads, " " + column + " ") - heads.begin()));
}

class BrokenMigration : public ClusterTest {
 protected:
  // `leads` is the role that the leader has in the migration: "source", "target" or neither.
  void prepare(const std::string& leads = "") {
    up("--record");
    std::vector<std::string> others = {"node-1", "node-2", "node-3"};
    const std::string leading = leader();
    std::erase(others, leading);
    source_ = leads == "source" ? leading : others[0];
    target_ = leads == "target" ? leading : others[1];
    object("vm create web --memory 32MiB --working-set 4MiB --start --owner " + source_);
    wait_for_counter_above("web", 2);
  }

  Outcome migrate(const std::string& fault, const std::string& moment) {
    return run({"migrate", "web", "--to", target_, "--fault", fault, "--during", moment});
  }

  // The guest writes every 10 ms. This adds up by how much the gaps above `shortest` exceed that.
  std::int64_t guest_gap_ms(Duration shortest) const {
    Duration sum = 0;
    Time previous = 0;
    const auto take = [&](const pb::Observation& seen) {
      if (seen.volume_wrote().counter() == 0) return;
      const Duration gap = previous == 0 ? 0 : seen.at_ns() - previous;
      if (gap > shortest) sum += gap - (10 * kMillisecond);
      previous = seen.at_ns();
    };
    for (const auto& file : cli::fs::directory_iterator(cluster().volume())) {
      if (file.path().extension() != kObservationsExtension) continue;
      EXPECT_FALSE(read_observations(file.path().string(), take).has_value());
    }
    EXPECT_NE(previous, 0) << "The volume has recorded no write.";
    return sum / kMillisecond;
  }

  // An estimate may begin up to one heartbeat interval early.
  void expect_true_downtime(bool can_be_measured) {
    constexpr std::int64_t kToleranceMs = 100;
    constexpr std::int64_t kHeartbeatMs = 250;
    json::object migration;
    EXPECT_TRUE(poll_until_true([&] {
      migration = object("migrate show web");
      return !flag_in(migration, "is_vm_down") &&
             !(can_be_measured && flag_in(migration, "is_downtime_estimate"));
    }));
    wait_for_counter_above("web", counter("web"));
    const auto reported = static_cast<std::int64_t>(number_in(migration, "downtime_ms"));
    const std::int64_t seen = guest_gap_ms(40 * kMillisecond);
    const bool is_estimate = flag_in(migration, "is_downtime_estimate");
    std::cout << "downtime: " << reported << (is_estimate ? " ms estimated, " : " ms measured, ")
              << seen << " ms seen\n";
    // A busy machine delays the guest briefly and often. Those delays are no outage.
    EXPECT_GE(reported, guest_gap_ms(kToleranceMs * kMillisecond) - kToleranceMs);
    EXPECT_LE(reported, seen + kToleranceMs + (is_estimate ? kHeartbeatMs : 0));
  }

  // Returns the manual's word for the exit code, and checks that the VM agrees with it.
  std::string outcome_of(int exit, std::uint64_t boot) {
    const std::map<int, std::string> words = {
        {0, "target"}, {20, "canceled"}, {21, "source"}, {22, "restart"}};
    EXPECT_EQ(boot_id("web") != boot, exit == 22);
    if (exit != 22) {
      EXPECT_EQ(owner("web"), exit == 0 ? target_ : source_);
    }
    return words.contains(exit) ? words.at(exit) : "exit " + std::to_string(exit);
  }

  std::string source_;
  std::string target_;
};

TEST_F(BrokenMigration, IsToldLineByLine) {
  prepare();
  const Outcome told = run_program({FAILSIM_PROGRAM, "--dir", directory_.string(), "migrate", "web",
                                    "--to", target_, "--fault", "kill target"});
  EXPECT_EQ(told.exit, 21) << told.err;
  EXPECT_TRUE(told.out.starts_with("web: Setup\nweb: Data Transfer   " + target_ + " killed at 5"))
      << told.out;
  EXPECT_NE(told.out.find("\nweb: Failure         " + target_ + " stopped responding. web "),
            std::string::npos)
      << told.out;
  EXPECT_GT(number_in(object("migrate show web"), "sent_bytes_per_second"), 0U);
}

TEST_F(BrokenMigration, ReportsAFrozenSourceAsDowntime) {
  prepare();
  EXPECT_EQ(migrate("freeze source for=1s", "transfer").exit, 0);
  EXPECT_TRUE(poll_until_true(
      [this] { return number_in(object("migrate show web"), "downtime_ms") >= 900; }));
}

TEST_F(BrokenMigration, FailsIfTheFaultNeverStrikes) {
  prepare();
  for (const char* fault : {"kil target", "kill node-9", "clock-jump target by=1s"}) {
    EXPECT_NE(migrate(fault, "move").exit, 0) << fault;
  }
  EXPECT_TRUE(array("migrate list").empty()) << "A fault that is refused starts no migration.";
  object("fault inject guest-fail " + target_ + " step=prepare");
  const Outcome missed = migrate("kill source", "move");
  EXPECT_EQ(missed.exit, 1);
  EXPECT_NE(missed.err.find("never struck"), std::string::npos) << missed.err;
  EXPECT_EQ(run("migrate web --to " + target_).exit, 0)
      << "The fault does not wait for the next one.";
}

TEST_F(BrokenMigration, IsSuspendedInEveryView) {
  up();
  object("vm create suspend --modelled --memory 64MiB --owner node-1 --start");
  const std::string job =
      cli::plain_in(object("migrate suspend --to node-2 --bandwidth 64KiB/s --no-wait"), "job_id");
  EXPECT_EQ(text_in(object("migrate suspend suspend"), "status"), "Suspended");
  for (const char* view : {"status", "migrate list", "migrate show suspend", "vm list",
                           "vm show suspend", "task list", "job list"}) {
    EXPECT_NE(run_text(view).out.find("Suspended"), std::string::npos) << view;
  }
  EXPECT_NE(run_text("migrate suspend suspend").err.find("'failsim migrate resume suspend'"),
            std::string::npos);
  EXPECT_EQ(text_in(object("migrate resume suspend"), "status"), "Data Transfer");
  EXPECT_GT(number_in(object("migrate show suspend"), "total_ms"), 0U);
  for (const auto& [request, state] :
       {std::pair(" Suspend", "Suspended"), {" Start", "Running"}, {" Terminate", "Terminated"}}) {
    EXPECT_EQ(enum_name_in(object("job request-state-change " + job + request), "job_state"),
              state);
  }
  for (const std::string list : {"migrate list", "task list", "job list"}) {
    EXPECT_EQ(array(list + " --state Canceled").size(), 1U) << list;
  }
  EXPECT_EQ(array("migrate list --state Cancelled").size(), 1U);
}

TEST_F(BrokenMigration, HasTheFixedCostsOfItsForecast) {
  up();
  object("vm create web --modelled --memory 256MiB --dirty-rate 0 --owner node-1 --start");
  EXPECT_NEAR(static_cast<double>(number_in(
                  object("migrate web --to node-2 --dry-run --bandwidth 100Gbps"), "total_ms")),
              250, 25);
  EXPECT_GE(number_in(object("migrate web --to node-2 --bandwidth 100Gbps"), "total_ms"), 250U);
  object("property set cluster MigrationSetupTime 400");
  object("property set cluster MigrationLinkSpeed 536870912");
  EXPECT_NEAR(
      static_cast<double>(number_in(object("migrate web --to node-1 --dry-run"), "total_ms")), 900,
      25);
  EXPECT_GE(number_in(object("migrate web --to node-1"), "total_ms"), 850U);
}

// The parameters are the phase, the kind of fault, and its target. "leader is source" and "leader
// is target" aim at a leader that has this role, too.
class MigrationFaults
    : public BrokenMigration,
      public testing::WithParamInterface<std::tuple<int, std::string, std::string>> {
 protected:
  MigrationFaults() { missed_heartbeats_ = 6; }
};

TEST_P(MigrationFaults, EndAsDocumentedWithTheirTrueDowntime) {
  const auto& [number, kind, victim] = GetParam();
  const std::string role = victim.substr(victim.rfind(' ') + 1);
  const bool is_apart = role == victim;
  prepare(is_apart ? "" : role);
  const std::uint64_t boot = boot_id("web");
  const Outcome ended = migrate(
      kind + " " + (is_apart ? role : "leader") + (kind == "power-off" ? " evidence=silent" : ""),
      kPhasesOfManual[number].option);
  array("fault heal --all");
  expect_true_downtime(role != "source" || kind == "freeze" || kind == "isolate");
  const std::string outcome = "`" + outcome_of(ended.exit, boot) + "`";
  const std::string documented =
      documented_outcomes(is_apart ? "leader apart" : victim, "the " + role + " is lost",
                          kPhasesOfManual[number].column);
  EXPECT_NE(documented.find(outcome), std::string::npos)
      << outcome << " is not" << documented << ended.err;
}

INSTANTIATE_TEST_SUITE_P(Deep, MigrationFaults,
                         testing::Combine(testing::Range(0, 3),
                                          testing::Values("kill", "freeze", "isolate", "power-off"),
                                          testing::Values("source", "target", "leader",
                                                          "leader is source", "leader is target")));

// The parameters are the phase, and true for a cancel or false for a suspend.
class MigrationRequests : public BrokenMigration,
                          public testing::WithParamInterface<std::tuple<int, bool>> {};

TEST_P(MigrationRequests, EndAsDocumentedWithTheirTrueDowntime) {
  const auto& [number, cancels] = GetParam();
  prepare();
  const std::uint64_t boot = boot_id("web");
  auto breakpoint =
      BreakpointFile::create(directory_.string(), text_in(vm("web"), "vm_id"),
                             fault::parse_breakpoint(kPhasesOfManual[number].option).value())
          .take();
  const std::string job = cli::plain_in(object("migrate web --no-wait --to " + target_), "job_id");
  ASSERT_TRUE(poll_until_true([&breakpoint] { return breakpoint->hit().has_value(); }));
  std::uint64_t code = 0;
  try {
    const json::value answer =
        cancels ? client().write("POST", "/v1/vms/web/cancel-migration")
                : client().write("POST", "/v1/jobs/" + job + "/request-state-change",
                                 {{"requested_state", "Suspend"}, {"no_wait", true}});
    code = enum_value_in(answer.as_object(), "return_value"_opt);
  } catch (const cli::Failure& failure) {
    code = static_cast<std::uint64_t>(failure.error.code);
  }
  breakpoint.reset();
  if (code == 4096) {
    EXPECT_TRUE(until([this] { return text_in(vm("web"), "migration_status") == "Suspended"; }));
    code = static_cast<std::uint64_t>(run("migrate resume web").exit);
  }
  const int exit = run("migrate watch web").exit;
  expect_true_downtime(true);
  const std::string outcome = "`" + outcome_of(exit, boot) + " " + std::to_string(code) + "`";
  const std::string documented = documented_outcomes(
      "leader apart", cancels ? "cancel" : "job suspend, start", kPhasesOfManual[number].column);
  EXPECT_NE(documented.find(outcome), std::string::npos) << outcome << " is not" << documented;
}

INSTANTIATE_TEST_SUITE_P(Deep, MigrationRequests,
                         testing::Combine(testing::Range(0, 3), testing::Bool()));

}  // namespace
}  // namespace failsim::test
