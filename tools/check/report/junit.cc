#include <algorithm>
#include <set>

#include "tools/base/junit.h"
#include "tools/check/judge.h"
#include "tools/check/report/account.h"

namespace failsim::history {
namespace {

JunitCase test_case(const Account& account, const std::string& label, std::string_view text) {
  JunitCase result{account.run.title, label + (text.empty() ? "" : ": " + std::string(text))};
  for (const invariants::Violation& violation : account.violations) {
    if (violation.label != label) continue;
    result.problems.push_back({"failure", violation.text, account.run.replay});
  }
  if (result.problems.empty() && !account.evaluations.contains(label)) {
    result.problems.push_back({"skipped", "never evaluated"});
  }
  return result;
}

}  // namespace

std::string junit_of(const Account& account) {
  std::vector<JunitCase> cases;
  std::set<std::string> failed;
  for (const invariants::Violation& violation : account.violations) failed.insert(violation.label);
  for (const Rule& rule : rules()) {
    const std::string label(rule.label);
    failed.erase(label);
    cases.push_back(test_case(account, label, rule.text));
  }
  // What a scenario asked for itself.
  for (const std::string& label : failed) cases.push_back(test_case(account, label, ""));
  return junit_document(account.run.title, cases);
}

}  // namespace failsim::history
