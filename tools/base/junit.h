// Writes test results as JUnit XML, which CI systems read. This file is pure.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "node/base/markup.h"

namespace failsim {

struct JunitCase {
  struct Problem {
    std::string element;  // "failure", "error" or "skipped"
    std::string message;
    std::string text = {};
  };

  std::string class_name;
  std::string name;
  std::string seconds = {};            // This may be empty.
  std::vector<Problem> problems = {};  // A case without any has passed.
};

// `output` is what the whole suite has printed.
inline std::string junit_document(const std::string& suite, const std::vector<JunitCase>& cases,
                                  const std::string& output = {}) {
  const auto attribute = [](const std::string& name, const std::string& value) {
    return " " + name + "=\"" + as_markup(value) + "\"";
  };
  const auto count = [&cases](const std::string& element) {
    return std::to_string(std::ranges::count_if(cases, [&element](const JunitCase& one) {
      return !one.problems.empty() && one.problems.front().element == element;
    }));
  };
  std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  <testsuite" +
                    attribute("name", suite) + attribute("tests", std::to_string(cases.size())) +
                    attribute("failures", count("failure")) + attribute("errors", count("error")) +
                    attribute("skipped", count("skipped")) + ">\n";
  for (const JunitCase& one : cases) {
    xml += "    <testcase" + attribute("classname", one.class_name) + attribute("name", one.name) +
           (one.seconds.empty() ? "" : attribute("time", one.seconds)) + ">\n";
    for (const JunitCase::Problem& problem : one.problems) {
      xml += "      <" + problem.element + attribute("message", problem.message) + ">" +
             as_markup(problem.text) + "</" + problem.element + ">\n";
    }
    xml += "    </testcase>\n";
  }
  if (!output.empty()) xml += "    <system-out>" + as_markup(output) + "</system-out>\n";
  return xml + "  </testsuite>\n</testsuites>\n";
}

}  // namespace failsim
