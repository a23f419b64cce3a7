#include "cluster/fault/answer.h"

#include <cassert>
#include <string>

#include "cluster/base/units.h"
#include "cluster/vm/task_result.h"

namespace failsim::fault {
namespace {

constexpr std::string_view kOperationPoint = "operation.";
// No error of Win32: the event by which Hyper-V tells it.
constexpr std::uint64_t kLiveMigrationFailed = 21502;

std::string meaning_of_scripted(Code code) {
  if (static_cast<std::uint64_t>(code) == kLiveMigrationFailed)
    return " The live migration failed.";
  for (const DeclaredError& error : declared_errors()) {
    if (error.code == code) return " " + std::string(error.meaning);
  }
  return "";
}

}  // namespace

bool is_answer(const Kind& kind) {
  return kind.effect == Effect::kArm && find_parameter(kind, "terms") == nullptr;
}

bool is_scripted_migration_failure(const Order& order) {
  return is_answer(*order.kind) && order.on.from.names == std::vector<std::string>{"migrate"} &&
         static_cast<std::uint64_t>(order.value("error")) == kLiveMigrationFailed;
}

std::string injected_failure_message(std::string_view word) {
  return "An injected fault failed the live migration" +
         (word == kFailWord ? "" : " with " + std::string(word)) + ".";
}

TransferReport failed_report(TransferReport ready, std::string_view word) {
  ready.status = pb::TRANSFER_FAILED;
  ready.task_result = static_cast<std::uint32_t>(VMTaskResult::kUnexpectedError);
  ready.error = injected_failure_message(word);
  return ready;
}

std::optional<Error> answer_refused(const Order& order) {
  if (!is_answer(*order.kind)) return std::nullopt;
  if (order.on.from.names.size() != 1) {
    return Error{Code::kInvalidParameter, "The fault answer takes a single operation.",
                 "Inject one fault for each operation."};
  }
  if (order.value("error") != 0 || order.value("delay") != 0) return std::nullopt;
  return Error{Code::kInvalidParameter, "The fault answer needs an error or a delay.",
               "Write it like: answer migrate error=21502"};
}

PointId point_of_operation(std::size_t operation) {
  assert(operation < kMostOperations);
  return static_cast<PointId>(point_names().size() + operation);
}

std::optional<PointId> find_operation_point(std::string_view name) {
  if (!name.starts_with(kOperationPoint)) return std::nullopt;
  const auto number = parse_count(name.substr(kOperationPoint.size()), 0, kMostOperations - 1);
  return number ? std::optional(point_of_operation(number.value())) : std::nullopt;
}

PointId point_of(const Order& failpoint) {
  return find_point(failpoint.on.from.names.front()).value();
}

Order failpoint_of(const Order& answer, std::size_t operation) {
  Order armed = answer;
  armed.on.from.names = {is_scripted_migration_failure(answer)
                             ? std::string(kFailPoint)
                             : std::string(kOperationPoint) + std::to_string(operation)};
  armed.lease = answer.value("delay");
  if (answer.value("skip") != 0) {
    armed.terms.emplace_back().times = static_cast<std::uint32_t>(answer.value("skip"));
  }
  Term& term = armed.terms.emplace_back();
  term.times = static_cast<std::uint32_t>(answer.value("count"));
  term.action = Term::Action::kReturn;
  term.word = std::to_string(answer.value("error"));
  return armed;
}

std::optional<Error> scripted_error(const Term& term, std::string_view operation,
                                    std::uint64_t fault) {
  const auto number = parse_count(term.word, 1, UINT32_MAX);
  if (!number) return std::nullopt;
  const auto code = static_cast<Code>(number.value());
  const std::string id = std::to_string(fault);
  return Error{code,
               "Fault " + id + " refuses " + std::string(operation) + " with " + term.word + "." +
                   meaning_of_scripted(code),
               "Heal it with: failsim fault heal " + id};
}

}  // namespace failsim::fault
