// check: the invariants, over what was recorded of a run or of a cluster.
#include <algorithm>
#include <chrono>
#include <fstream>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/processes/recording/retelling.h"
#include "tools/check/history.h"
#include "tools/check/judge.h"
#include "tools/check/report/run_recorder.h"
#include "tools/check/verdict.h"
#include "tools/check/wording.h"
#include "tools/cli/run_result.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// What was looked at: the history of a run, or what the processes of a cluster have recorded.
struct Looked {
  history::RunIdentity run;
  std::uint64_t facts = 0;
  std::optional<std::size_t> recorded;  // violations that the run itself had found
  bool is_torn = false;
  std::string known_until;  // a sentence, if not everything is known; then nothing is conclusive
  std::vector<invariants::Violation> violations;
  std::map<std::string, std::uint64_t> evaluations;
  std::size_t excused = 0;  // findings under an assumption that was broken
};

// The judge, and what the run itself had found.
struct SecondLook : history::Sink {
  void take(Time now, const history::Fact& fact) override {
    judge.take(now, fact);
    if (std::holds_alternative<history::Violated>(fact)) ++recorded;
  }

  history::Judge judge;
  std::size_t recorded = 0;
};

Looked look_at_history(const fs::path& file) {
  std::ifstream in(file);
  if (!in) {
    fail(Code::kNotFound, "There is no history at '" + file.string() + "'.",
         "Give the directory of a run (for example runs/latest), its history.jsonl, or the "
         "directory of a cluster that was started with --record.");
  }
  SecondLook look;
  const Result<history::HistoryEnd> end = history::read_history(in, look);
  if (!end) fail(end.error());
  return {end.value().run,
          end.value().facts,
          look.recorded,
          end.value().is_torn,
          "",
          look.judge.findings().violations(),
          look.judge.findings().evaluations(),
          look.judge.broken_assumptions().violations().size()};
}

// Hands on what it gets, and counts.
class Counting : public history::Sink {
 public:
  explicit Counting(history::Sink* next) : next_(next) {}
  void take(Time now, const history::Fact& fact) override {
    ++facts_;
    if (next_ != nullptr) next_->take(now, fact);
  }
  std::uint64_t facts() const { return facts_; }

 private:
  history::Sink* const next_;
  std::uint64_t facts_ = 0;
};

Looked look_at_cluster(const ClusterDirectory& directory, const RecordedCluster& cluster,
                       history::Sink* sink) {
  Counting counting(sink);
  Retelling retelling(cluster, {}, &counting);
  retelling.tell_until(cluster.known_until);
  const invariants::Findings& findings = retelling.checker().findings();
  Looked looked;
  looked.run = {cluster.description.name, "failsim check " + shell_word(directory.path().string()),
                "processes"};
  looked.facts = counting.facts();
  looked.violations = findings.violations();
  looked.evaluations = findings.evaluations();
  looked.excused = retelling.checker().broken_assumptions().size();
  if (cluster.known_until_why.empty()) return looked;
  looked.known_until = "The recordings are complete only up to " +
                       history::in_seconds(retelling.now()) + ": " + cluster.known_until_why;
  return looked;
}

void write_cluster_report(Context& context, const ClusterDirectory& directory,
                          const RecordedCluster& cluster, const Looked& looked,
                          const std::string& runs) {
  history::RunRecorder::About about;
  about.run = looked.run;
  about.options = json::serialize(json::object{{"world", "processes"},
                                               {"cluster", cluster.description.name},
                                               {"directory", directory.path().string()},
                                               {"nodes", cluster.description.nodes}});
  auto created =
      history::RunRecorder::create(runs, std::chrono::system_clock::now(), std::move(about));
  if (!created) fail(created.error());
  const std::unique_ptr<history::RunRecorder> recorder = created.take();
  look_at_cluster(directory, cluster, recorder.get());
  try {
    if (const auto error = add_evidence(*recorder, cluster_evidence(directory))) fail(*error);
  } catch (const Failure& failure) {
    context.output().message("Warning: The report does not explain incidents. " + failure.error.message);
  }
  const auto page = recorder->finish(looked.violations, looked.evaluations);
  if (!page) fail(page.error());
  context.output().message("The report is " + page.value().string() + ": open it in a browser.");
}

std::uint64_t times(const Looked& looked, std::string_view rule) {
  const auto found = looked.evaluations.find(std::string(rule));
  return found == looked.evaluations.end() ? 0 : found->second;
}

json::array table_of_rules(const Looked& looked) {
  json::array rows;
  for (const history::Rule& rule : history::rules()) {
    const auto violated =
        std::ranges::count(looked.violations, rule.label, &invariants::Violation::label);
    rows.push_back({{"rule", rule.label},
                    {"evaluated", times(looked, rule.label)},
                    {"violated", violated},
                    {"says", rule.text}});
  }
  return rows;
}

std::vector<std::string_view> never_evaluated(const Looked& looked) {
  std::vector<std::string_view> labels;
  for (const history::Rule& rule : history::rules()) {
    if (times(looked, rule.label) == 0) labels.push_back(rule.label);
  }
  return labels;
}

// A scenario has to bring about what it is to show. People need not break their cluster for a clean
// bill: of what never happened there is nothing to say.
history::Verdict verdict(const Looked& looked) {
  const history::Verdict worst = history::verdict_of(looked.violations);
  if (worst != history::Verdict::kPass) return worst;
  const bool was_lived = looked.run.world == "processes" && !looked.evaluations.empty();
  return (was_lived || never_evaluated(looked).empty()) && looked.known_until.empty()
             ? history::Verdict::kPass
             : history::Verdict::kInconclusive;
}

// "inconclusive: L5, S8 were never put to the test; ".
std::string verdict_text(const Looked& looked) {
  const history::Verdict found = verdict(looked);
  std::string text = std::string(name(found)) + ": ";
  if (found != history::Verdict::kInconclusive) return text;
  if (!looked.known_until.empty()) text += "the recordings are incomplete; ";
  const std::vector<std::string_view> unseen = never_evaluated(looked);
  if (unseen.empty()) return text;
  return text + list_of(unseen) + (unseen.size() == 1 ? " was" : " were") + " never exercised; ";
}

void tell_what_is_odd(Output& output, const Looked& looked) {
  if (looked.is_torn) {
    output.message(
        "The last line of the history is incomplete: the run was interrupted while writing it.");
  }
  if (!looked.known_until.empty()) output.message(looked.known_until);
  if (looked.excused > 0) {
    output.message("Not counted: " + counted(looked.excused, "finding") +
                   ". Clock drift exceeded what leases tolerate, or quorum was forced on an "
                   "outdated database.");
  }
  const std::vector<std::string_view> unseen = never_evaluated(looked);
  if (verdict(looked) == history::Verdict::kPass && !unseen.empty()) {
    output.message("Invariants that were never exercised: " + list_of(unseen) + ".");
  }
  if (looked.recorded && *looked.recorded != looked.violations.size()) {
    output.message("The original run found " + counted(*looked.recorded, "violation") +
                   ": it was checked against different invariants, or its history is incomplete.");
  }
}

void show_verdict(Context& context, const Looked& looked) {
  const json::array rules = table_of_rules(looked);
  json::array violations;
  for (const invariants::Violation& violation : looked.violations) {
    violations.push_back(json::object{
        {"rule", violation.label}, {"time_ns", violation.at}, {"text", violation.text}});
  }
  if (context.json()) {
    context.output().data(
        json::object{{"title", looked.run.title},
                     {"world", looked.run.world},
                     {"replay", looked.run.replay},
                     {"verdict", json::string(name(verdict(looked)))},
                     {"facts", looked.facts},
                     {"torn", looked.is_torn},
                     {"known_until", looked.known_until},
                     {"recorded_violations",
                      looked.recorded ? json::value(*looked.recorded) : json::value(nullptr)},
                     {"violations", std::move(violations)},
                     {"rules", rules}});
    return;
  }
  context.output().table_of(rules, {"rule", "evaluated", "violated", "says"});
  for (const invariants::Violation& violation : looked.violations) {
    context.output().line(history::violation_line(violation));
  }
  tell_what_is_odd(context.output(), looked);
  context.output().line(
      verdict_text(looked) + looked.run.title + ", " + counted(looked.facts, "fact") + ", " +
      counted(looked.violations.size(), "violation") + "; replay: " + looked.run.replay);
}

int check_recordings(Context& context, const Arguments& arguments) {
  const fs::path given = arguments.text("RUN");
  const ClusterDirectory directory(given);
  Looked looked;
  if (fs::exists(directory.cluster_file())) {
    const RecordedCluster cluster = read_recorded_cluster(directory);
    looked = look_at_cluster(directory, cluster, nullptr);
    const std::string runs = arguments.text("--report");
    if (arguments.given("--report")) {
      write_cluster_report(context, directory, cluster, looked, runs.empty() ? "runs" : runs);
    }
  } else {
    looked = look_at_history(fs::is_directory(given) ? given / "history.jsonl" : given);
    if (arguments.given("--report")) {
      fail_usage(
          "--report applies only to the directory of a cluster. This run already has a report.",
          "Open " + (given / "report.html").string() + ".");
    }
  }
  show_verdict(context, looked);
  return static_cast<int>(verdict(looked));
}

}  // namespace

std::vector<Verb> check_verbs() {
  return {{"check",
           "Check a run or a recorded cluster against the invariants",
           {positional("RUN",
                       "The run to check, given as its directory or history file. You can also "
                       "give the directory of a cluster that was started with `--record`"),
            optional_option("--report", "DIR",
                            "When checking a cluster, write a report into the folder `runs`, or "
                            "into the folder given as `--report=DIR`")},
           "  failsim check runs/latest\n"
           "  failsim check runs/latest/history.jsonl --output json\n"
           "  failsim check c1 --report\n",
           check_recordings}};
}

}  // namespace failsim::cli
