// Tests the line that repeats a run of a sweep.
#include "tests/e2e/sweep_fixture.h"
#include "tools/analysis/sweep/replay/fingerprint.h"

namespace failsim::test {
namespace {

class SweepReplay : public FaultSweep {
 protected:
  // Sweeps a program that counts its runs, and whose pause depends on the environment.
  void record(const std::string& argument = "") {
    cli::replace_file(base_ / "lab.yaml", "failsim-cluster: 1\nnodes: {A: {memory: 1GiB}}\n");
    cli::replace_file(base_ / "job.sh",
                      "printf . >> count; printf %s \"$1\" > argument; sleep ${PAUSE:-5}\nfailsim "
                      "group create g; true\n");
    const Outcome sweep =
        shell("failsim fault sweep --on virtual --import lab.yaml --only 1:refused -- sh job.sh " +
              argument + " | sed -n 's/^ *again: //p'");
    line_ = sweep.out;
    ASSERT_PRED2(includes_text, line_, "--baseline runs/") << sweep.err;
  }

  // Returns all output of the pasted line.
  std::string replay(const std::string& before, std::size_t expected_runs) const {
    const Outcome outcome = shell("rm count argument; " + before + "; " + line_);
    EXPECT_EQ(outcome.exit, 1) << outcome.out << outcome.err;
    EXPECT_EQ(cli::read_file(base_ / "count").value().size(), expected_runs);
    return outcome.out + outcome.err;
  }

  std::string line_;
};

TEST_F(SweepReplay, NeedsNoBaselineAndComparesTheRequests) {
  record("\"a\tb'\\\\ ä\x01!\n\"");
  EXPECT_PRED2(includes_text, replay("true", 1), "the same requests at the same times");
  EXPECT_EQ(cli::read_file(base_ / "argument"), "a\tb'\\ ä\x01!\n");
  const std::string later = replay("export PAUSE=7", 1);
  EXPECT_PRED2(includes_text, later, "entry 1 was `+5.0");
  EXPECT_PRED2(includes_text, later, "is now `+7.0");
}

// Before each run, the endpoint must forget each Request-Id, and that it has switched to node-2.
TEST_F(SweepReplay, RepeatsAProgramThatUsesTheControlEndpoint) {
  const std::string script = R"sh(
    node=${FAILSIM_URLS%%,*}
    post() {
      curl -fsS -X POST -H "Authorization: Bearer $(cat "$FAILSIM_TOKEN_FILE")" \
        -H "Request-Id: test:$1" "${node%.*}.253:${node##*:}/v1/nodes/$2"
    }
    post 1 node-3/pause && post 2 node-1/kill && post 3 node-3/resume && post 4 node-1/start)sh";
  const std::string name = "resumeNode/node-3:answer-lost";
  EXPECT_EQ(
      verdicts({"--on", "virtual", "--only", name, "--only", name}, script + "; true", 1).size(),
      1U);
  EXPECT_EQ(first_run().at("exact_time"), true);
  const std::string log = report_file("run-1.requests.json");
  EXPECT_PRED2(includes_text, log, "node-1  POST /v1/nodes/node-3/pause");
  EXPECT_PRED2(includes_text, log, "killNode/node-1");
  EXPECT_EQ(report_file("run-2.requests.json"), log);
}

TEST_F(SweepReplay, SaysWhyItRunsANewBaseline) {
  record();
  EXPECT_PRED2(includes_text, replay("echo >> job.sh", 3), "job.sh has changed");
  EXPECT_PRED2(includes_text, replay("sed -i s/1G/2G/ lab.yaml", 3),
               "imported cluster has changed");
  line_.insert(line_.find(" -- "), " --profile 2022");
  EXPECT_PRED2(includes_text, replay("true", 3), "options or arguments have changed");
  EXPECT_PRED2(includes_text, replay("truncate -s 99 runs/*/baseline.json", 3), "is damaged");
  EXPECT_PRED2(includes_text, replay("rm -r runs", 3), "does not exist");
}

TEST_F(SweepReplay, ShowsNoPasswordAndRefusesItsPlaceholder) {
  cli::replace_file(base_ / "job.sh", R"sh(
    printf 'Site: '; read site; echo "The site is $site."
    printf 'BMC password: '; read password; echo "$password $(cat "$FAILSIM_TOKEN_FILE")"
    cp "$FAILSIM_TOKEN_FILE" token
    read -r unlabelled
    failsim group create g; failsim property set group/g Description "$password"; true)sh");
  const Outcome sweep = shell(
      "failsim fault sweep --on virtual -n 1 --only 1:refused --answer Site=Berlin "
      "--answer 'BMC=Tr0ub<&>\"4dor' --answer unlabelled1 --answer Never=unused1 --answer Sure=Y "
      "-- sh job.sh --password argument1 >printed 2>&1; sed -n 's/^ *again: //p' printed");
  ASSERT_PRED2(includes_text, sweep.out,
               "--answer Site=Berlin --answer BMC=__REDACTED__ --answer __REDACTED__ "
               "--answer __REDACTED__ --answer Sure=Y ")
      << cli::read_file(base_ / "printed").value();
  EXPECT_PRED2(includes_text, report_file("baseline.txt"), "BMC password: ************* ****");
  EXPECT_PRED2(includes_text, report_file("baseline.html"), "__REDACTED__");
  const Outcome search = shell(
      "grep -rl -e Tr0ub -e unlabelled1 -e unused1 -e argument1 -f token printed runs/latest/");
  EXPECT_EQ(search.exit, 1) << search.out << search.err;

  const Outcome pasted = shell(sweep.out);
  EXPECT_EQ(pasted.exit, 64);
  EXPECT_PRED2(includes_text, pasted.err, "Replace the placeholder");
}

TEST_F(SweepReplay, KeepsItsBaselineUnlessAShownAnswerHasChanged) {
  cli::replace_file(base_ / "job.sh",
                    "printf . >> count; printf Site:; read site; echo $site; printf Password:; "
                    "read password; failsim group create g; true");
  line_ = shell(
              "failsim fault sweep --on virtual -n 1 --only 1:refused --answer Berlin --answer "
              "swordfish -- sh job.sh | sed -n 's/^ *again: //p' | sed s/__REDACTED__/swordfish/")
              .out;
  EXPECT_PRED2(includes_text, replay("true", 1), "--answer Berlin --answer __REDACTED__ ");
  line_.replace(line_.find("Berlin"), 6, "Paris");
  EXPECT_PRED2(includes_text, replay("true", 3), "the answers have changed");
}

TEST(Secrets, MasksASecretThatArrivesInPieces) {
  cli::sweep::Secrets secrets;
  secrets.add("swordfish");
  std::string output = "It is sword";
  EXPECT_EQ(secrets.mask(output), 6U);
  output += "fish.";
  EXPECT_EQ(secrets.mask(output, 11), output.size());
  EXPECT_EQ(output, "It is *********.");
}

TEST(Secrets, LeavesTheWordsAndNumbersOfAResultIntact) {
  cli::sweep::Secrets secrets;
  for (const char* secret : {"pass", "complete", "1700000000"}) secrets.add(secret);
  const std::string result = R"({"verdict":"pass","ended":"complete","time":1700000000123})";
  EXPECT_EQ(secrets.redacted_text(result), result);
}

TEST_F(SweepReplay, NoticesChangesInAScriptsFolderButNotNewLogs) {
  cli::sweep::Options options;
  options.script.emplace().file = base_ / "job.ps1";
  options.runs = base_ / "runs";
  ASSERT_EQ(shell("mkdir data runs; echo 1 | tee job.ps1 data/hosts.csv runs/old; touch log").exit,
            0);
  const auto change_by = [&](const std::string& command) {
    const json::object before = fingerprint_of(options);
    EXPECT_EQ(shell(command).exit, 0);
    return cli::sweep::what_has_changed(before, fingerprint_of(options)).value_or("nothing");
  };
  EXPECT_EQ(change_by("echo 2 | tee log new.json runs/old"), "nothing");
  EXPECT_PRED2(includes_text, change_by("echo 2 > data/hosts.csv"), "data/hosts.csv has changed");
  EXPECT_PRED2(includes_text, change_by("touch Tools.PSM1"), "Tools.PSM1 is new");
  EXPECT_PRED2(includes_text, change_by("rm -r data"), "hosts.csv is gone");
}

}  // namespace

}  // namespace failsim::test
