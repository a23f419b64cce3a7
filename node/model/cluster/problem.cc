// Problems: the result of the diagnosis (cluster/diagnosis/diagnosis.h).
#include <utility>

#include "cluster/diagnosis/diagnosis.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

const diagnosis::Reason& reason_row(const Object& one) {
  return reason_of(one.problem->reason);
}

Value troubled_object(const Object& one) {
  const diagnosis::Subject subject = reason_row(one).subject;
  if (subject == diagnosis::Subject::kCluster) return name(subject);
  return std::string(name(subject)) + "/" + one.problem->name;
}

constexpr Property kProblemProperties[] = {
    {{.json = "id"}, kText, "The reason code and the name, as in `vm-stranded:web`.", key_of},
    {{.json = "object"},
     kText,
     "The object that has the problem, as in `vm/web`.",
     troubled_object},
    {{.json = "kind"},
     kText,
     "The kind of that object.",
     [](const Object& one) -> Value { return name(reason_row(one).subject); }},
    {{.json = "name"},
     kText,
     "The name of that object.",
     [](const Object& one) -> Value { return one.problem->name; }},
    {{.json = "group"},
     or_null(kText),
     "The group of a VM or a resource, or the group itself.",
     [](const Object& one) -> Value { return null_if_empty(one.problem->group); }},
    {{.json = "severity"},
     kText,
     "`critical`, `warning` or `info`.",
     [](const Object& one) -> Value { return name(reason_row(one).severity); }},
    {{.json = "reason"},
     kText,
     "The reason code.",
     [](const Object& one) -> Value { return reason_row(one).code; }},
    {{.json = "label"},
     kText,
     "The words that a list adds to the state of the object.",
     [](const Object& one) -> Value { return reason_row(one).label; }},
    {{.json = "summary"},
     kText,
     "A sentence that says what is wrong.",
     [](const Object& one) -> Value { return summary_of(reason_row(one), one.problem->name); }},
    {{.json = "cause"},
     kText,
     "Why the object has the problem.",
     [](const Object& one) -> Value { return one.problem->cause; }},
    {{.json = "since"},
     or_null(kTime),
     "When the problem began, if an outage or a stored event shows that.",
     [](const Object& one) -> Value { return null_if_zero(one.problem->since_ns); }},
    {{.json = "next"},
     kText,
     "A command to run next.",
     [](const Object& one) -> Value { return next_step(reason_row(one), one.problem->name); }},
    {{.json = "fault_type"},
     or_null(kText),
     "The end of the FaultType, if `Get-HealthFault` reports the problem.",
     [](const Object& one) -> Value { return null_if_empty(reason_row(one).fault_type); }},
    {{.json = "fault_severity"},
     or_null(kText),
     "The PerceivedSeverity of that fault.",
     [](const Object& one) -> Value { return null_if_empty(reason_row(one).fault_severity); }},
};
constexpr std::string_view kProblemColumns[] = {"severity", "object", "reason", "since", "cause"};

Objects list_problems(const Snapshot& snapshot) {
  Objects problems;
  for (diagnosis::Problem& problem : diagnosis::diagnose(
           snapshot.state,
           {snapshot.clock_ns, snapshot.view, snapshot.live, problems_of(programs_in(snapshot))})) {
    problems.emplace_back(problem_object(std::move(problem))).snapshot = &snapshot;
  }
  return problems;
}

}  // namespace

// The getters need no snapshot, so that a client can describe the problems that it finds itself.
Object problem_object(diagnosis::Problem problem) {
  std::string key = std::string(reason_of(problem.reason).code) + ":" + problem.name;
  return {.type = &kProblem,
          .key = std::move(key),
          .problem = std::make_shared<const diagnosis::Problem>(std::move(problem))};
}

const Class kProblem = {
    .name = "problem",
    .schema = "Problem",
    .path = "/v1/problems",
    .help = "Something that is wrong now. The most serious problems come first.",
    .list = list_problems,
    .properties = kProblemProperties,
    .columns = kProblemColumns,
    .needs_quorum = false,
    .comparison = kNotCompared,
};

}  // namespace failsim::model
