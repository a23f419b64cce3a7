// The fixture of the tests that start `failsim fault sweep` or `failsim run`.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {

class FaultSweep : public ClusterTest {
 protected:
  std::vector<std::string> sweep_words(const std::vector<std::string>& options,
                                       const std::string& script) const {
    cli::make_directories(base_ / "tmp");
    std::vector<std::string> words =
        split("/usr/bin/env TMPDIR=" + (base_ / "tmp").string() +
              " " FAILSIM_PROGRAM " fault sweep -o json --profile fast --for 200ms --report " +
              (base_ / "runs").string());
    words.insert(words.end(), options.begin(), options.end());
    words.insert(words.end(), {"--", "sh", "-c", script});
    return words;
  }

  // Returns "CASE VERDICT CHECK" for each run.
  std::set<std::string> verdicts(const std::vector<std::string>& options, const std::string& script,
                                 int exit) {
    const Outcome outcome = run_program(sweep_words(options, script));
    EXPECT_EQ(outcome.exit, exit) << outcome.err << outcome.out;
    EXPECT_TRUE(cli::fs::is_empty(base_ / "tmp"));
    result_ = cli::parse_object(outcome.out).value_or(json::object());
    std::set<std::string> found;
    for (const json::value& run : cli::array_in(result_, "runs")) {
      const json::object& row = run.as_object();
      EXPECT_TRUE(cli::fs::exists(text_in(row, "page")));
      found.insert(text_in(row, "case") + " " + text_in(row, "verdict") + " " +
                   cli::plain_in(row, "check"));
    }
    return found;
  }

  void expect_bad_input(const std::vector<std::string>& options, const std::string& script,
                        int exit, const std::string& sentence) {
    const Outcome outcome = run_program(sweep_words(options, script));
    EXPECT_EQ(outcome.exit, exit) << outcome.err;
    EXPECT_NE(outcome.err.find(sentence), std::string::npos) << outcome.err;
    EXPECT_TRUE(cli::fs::is_empty(base_ / "tmp"));
  }

  // Runs a shell command in the test's directory, with failsim on the PATH.
  Outcome shell(const std::string& line) const {
    return run_program({"/bin/bash", "-c", R"(cd "$0" && PATH="${1%/*}:$PATH" && eval "$2")",
                        base_.string(), FAILSIM_PROGRAM, line});
  }

  std::string report_file(const std::string& name) const {
    return cli::read_file(base_ / "runs/latest" / name).value();
  }

  const json::value& first_run() const { return result_.at("runs").at(0); }

  json::object result_;
};

using Verdicts = std::set<std::string>;
inline constexpr const char* kPauseAndResume =
    "failsim node pause node-2 && failsim node resume node-2";

inline bool includes_text(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace failsim::test
