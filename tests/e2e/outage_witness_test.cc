// Lets every kind of fault strike a VM, and compares the downtime in all views. On real processes,
// it also compares the outages with the guest's journal. The simulation keeps no times in its
// journal, so tests/tools/scenario/incident/trial_test.cc does that for the same cases.
#include <cmath>
#include <set>

#include "cluster/fault/effect_traits.h"
#include "storage/volume_files.h"
#include "tests/e2e/running_cluster.h"
#include "tests/fault_crossing.h"

namespace failsim::test {
namespace {

// These are Unix times in milliseconds.
struct Span {
  double from;
  double to;
};

double shared_time(const std::vector<Span>& spans, const Span& with) {
  double sum = 0;
  for (const Span& one : spans)
    sum += std::max(0.0, std::min(one.to, with.to) - std::max(one.from, with.from));
  return sum;
}

double figure_in(const json::value& row, std::string_view key) {
  return row.at(key).to_number<double>();
}

class OutageWitness : public ClusterTest, public testing::WithParamInterface<const fault::Kind*> {
 protected:
  OutageWitness() { missed_heartbeats_ = 8; }

  void strike_in_every_situation(const std::string& backend) {
    const bool needs_five = fault::loses_synced_writes(GetParam()->effect);
    up("--on " + backend + " --set MigrationSetupTime=200 --set QuarantineThreshold=100" +
       (needs_five ? " --nodes 5" : ""));
    object("vm create web --modelled --memory 32MiB --dirty-rate 1MiB/s --owner node-1 --start");
    ASSERT_EQ(run("property set group/web FailoverThreshold 100").exit, 0);
    ASSERT_EQ(
        run({"property", "set", "resource/Virtual Machine web", "RestartThreshold", "100"}).exit,
        0);
    for (const Situation& situation : kSituations) {
      SCOPED_TRACE(crossing_fault(*GetParam(), situation) + " " + std::string(situation.during));
      ASSERT_NO_FATAL_FAILURE(strike(situation));
      compare_views();
    }
  }

  void strike(const Situation& situation) {
    const std::string fault = crossing_fault(*GetParam(), situation);
    Outcome struck;
    // Links reconnect with a back-off, so the previous fault can take a node down after its end.
    ASSERT_TRUE(poll_until_true([&] {
      const std::string target = owner("web") == "node-1" ? "node-2" : "node-1";
      struck = situation.during.empty()
                   ? run("fault inject " + fault)
                   : run({"migrate", "web", "--to", target, "--bandwidth", "64MiB/s", "--no-wait",
                          "--fault", fault, "--during", std::string(situation.during)});
      return (struck.out + struck.err).find("ERROR_NODE_NOT_AVAILABLE") == std::string::npos;
    })) << struck.out + struck.err;
    ASSERT_EQ(struck.exit, 0) << struck.out << struck.err;
    if (description().is_virtual) {
      object("time run 6s");
    } else {
      ASSERT_TRUE(poll_until_true([this] { return !has_lasting_fault(); }));
    }
    ASSERT_EQ(run("fault heal --all").exit, 0);
    await("count(node(*).state != Up) == 0 and vm(web).executing and vm(web).state == Running");
    if (!situation.during.empty())
      await("migration(web).state in [NoMigration, Failure, Canceled]");
    await("vm(web).downtime >= 0s");  // Its owner has reported all pauses.
  }

  // A failpoint may start a fault of its own, which lasts until it is healed.
  bool has_lasting_fault() {
    return std::ranges::any_of(array("fault list"), [](const json::value& fault) {
      return fault.at("kind").as_string() == GetParam()->name;
    });
  }

  void await(const std::string& condition) {
    const Outcome outcome = run({"wait", condition, "--timeout", "90s"});
    ASSERT_EQ(outcome.exit, 0) << condition << outcome.out << outcome.err;
  }

  double downtime_in_metrics() {
    const std::string prefix = "\nfailsim_vm_downtime_seconds{name=\"web\"} ";
    const std::string body = client().ask(3, "/metrics", std::chrono::seconds(30)).body;
    const std::size_t at = body.find(prefix);
    return at == std::string::npos ? -1 : 1000 * std::stod(body.substr(at + prefix.size()));
  }

  std::vector<Span> outages_in_account(bool with_estimates) {
    std::vector<Span> spans;
    const json::object account = object("explain incident");
    for (const json::value& incident : account.at("incidents").as_array()) {
      for (const json::value& one : incident.at("affected").as_array()) {
        if (one.at("kind") == "Disconnected" || (one.at("is_estimate") == true && !with_estimates))
          continue;
        const double from = figure_in(incident, "start_ms") + figure_in(one, "offset_ms");
        spans.push_back({from, from + figure_in(one, "duration_ms")});
      }
    }
    return spans;
  }

  // A late report can change an outage between two reads, so the views are read until they rest.
  void compare_views() {
    json::array outages;
    double in_account = 0;
    double in_metrics = 0;
    std::vector<std::pair<double, double>> migrations;
    ASSERT_TRUE(poll_until_true([&] {
      outages = array("object list outage");
      in_account = shared_time(outages_in_account(true), {0, INFINITY});
      in_metrics = downtime_in_metrics();
      migrations.clear();
      for (const json::value& job : array("object list migration")) {
        const std::string id = std::to_string(number_in(job.as_object(), "job_id"));
        migrations.emplace_back(figure_in(job, "downtime_ms"),
                                figure_in(object("explain migration " + id), "downtime_ms"));
      }
      return outages == array("object list outage");
    }));
    double listed = 0;
    for (const json::value& outage : outages) listed += figure_in(outage, "duration_ms");
    const auto rounding = static_cast<double>(outages.size());
    // A VM keeps only its latest outages, whereas the metric counts all.
    if (outages.size() < 16) {
      EXPECT_NEAR(in_account, listed, rounding) << outages;
      EXPECT_NEAR(in_metrics, listed, rounding) << outages;
      for (const auto& [shown, explained] : migrations) EXPECT_NEAR(shown, explained, 2) << outages;
    }
    const auto total = static_cast<std::int64_t>(in_metrics);
    await("vm(web).downtime >= " + std::to_string(total) + "ms and vm(web).downtime < " +
          std::to_string(total + 100) + "ms");
  }

  // Returns the times between two writes of the guest, if they are longer than `shortest`.
  std::vector<Span> gaps_in_journal(double shortest) {
    const auto journals = VolumeFiles::read_journals(cluster().volume().string());
    std::vector<Span> gaps;
    double last = INFINITY;
    for (const pb::JournalRecord& record : journals.value().at("web")) {
      if (!record.has_progress()) continue;
      const double time = static_cast<double>(record.progress().time_ns()) / kMillisecond;
      if (time - last > shortest) gaps.push_back({last, time});
      last = time;
    }
    return gaps;
  }
};

TEST_P(OutageWitness, AllViewsAgreeInVirtualTime) {
  strike_in_every_situation("virtual");
}

class DeepOutageWitness : public OutageWitness {};

TEST_P(DeepOutageWitness, AllViewsAgreeWithTheJournal) {
  constexpr double kThreshold = 2000;
  constexpr double kTolerance = 250;  // Several such tests share two cores.
  strike_in_every_situation("processes");
  const std::vector<Span> reported = outages_in_account(true);
  // A wait below the threshold may follow a pause.
  const double hidden = GetParam()->place == fault::Place::kVolume ? kThreshold : 0;
  for (const Span& gap : gaps_in_journal(kThreshold + kTolerance)) {
    EXPECT_LE(gap.to - gap.from - shared_time(reported, gap), kTolerance + hidden)
        << "A gap is missing.";
  }
  const std::vector<Span> gaps = gaps_in_journal(20);
  for (const Span& outage : outages_in_account(false)) {
    EXPECT_LE(outage.to - outage.from - shared_time(gaps, outage), kTolerance)
        << "The guest wrote during an outage.";
  }
}

std::vector<const fault::Kind*> kinds_on(bool processes) {
  std::vector<const fault::Kind*> found = kinds_without_program();
  std::erase_if(found, [=](auto* kind) { return processes && !kind->in_processes.is_performed; });
  return found;
}

std::string name_of_kind(const testing::TestParamInfo<const fault::Kind*>& info) {
  std::string name(info.param->name);
  std::ranges::replace(name, '-', '_');
  return name;
}

// The quick run has the first kind of each place, and the deep run has the others.
std::vector<const fault::Kind*> virtual_kinds(bool quick) {
  std::set<fault::Place> places;
  std::vector<const fault::Kind*> chosen;
  for (const fault::Kind* kind : kinds_on(false)) {
    if (places.insert(kind->place).second == quick) chosen.push_back(kind);
  }
  return chosen;
}

INSTANTIATE_TEST_SUITE_P(EachPlace, OutageWitness, testing::ValuesIn(virtual_kinds(true)),
                         name_of_kind);
INSTANTIATE_TEST_SUITE_P(DeepOtherKinds, OutageWitness, testing::ValuesIn(virtual_kinds(false)),
                         name_of_kind);
INSTANTIATE_TEST_SUITE_P(DeepEveryKind, DeepOutageWitness, testing::ValuesIn(kinds_on(true)),
                         name_of_kind);

}  // namespace
}  // namespace failsim::test
