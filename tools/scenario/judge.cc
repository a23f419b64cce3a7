#include "tools/scenario/judge.h"

#include "cluster/base/units.h"
#include "tools/scenario/condition_count.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {
namespace {

std::string shown(Duration duration) {
  return show_duration_ms(static_cast<std::uint64_t>(duration / kMillisecond));
}

// ": vm(web).state is Paused", of every field that was asked.
std::string shown(const Condition& condition, const Look& look) {
  std::string text;
  for (const Operand* asked : operands_of(condition)) {
    if (wildcard_kind(*asked)) continue;
    text += text.empty() ? ": " : ", ";
    text += to_text(*asked) + " is " + value_of(*asked, look).value_or("unknown");
    if (asked->subject != "node" || asked->field != "state") continue;
    const auto status = parse_unsigned(look("node", asked->object, "status").value_or(""));
    for (const auto& [name, bit] : status_bits(ObjectKind::kNode)) {
      const bool is_state = status_bit_of_state(asked->subject, asked->field, name) != 0;
      if (is_state && (status.value_or(0) & bit) != 0) text += " and " + name;
    }
  }
  return text;
}

}  // namespace

std::optional<Complaint> judge(const Do& done, Code code, const std::string& message,
                               const std::string& now) {
  const std::string answer = code_name(code) + (message.empty() ? "" : " (" + message + ")");
  if (code == Code::kNoMatch && done.code != code_name(code)) return Complaint{"inject", message};
  if (done.answer == Do::Answer::kAny) return std::nullopt;
  if (done.answer == Do::Answer::kAccepted && code != Code::kOk) {
    const bool is_late = code == Code::kNotReady || code == Code::kNoQuorum ||
                         code == Code::kTimeout || code == Code::kConnectionRefused;
    return Complaint{is_late ? "expect" : "answer",
                     "`" + to_text(done.action) + "` should have been accepted, but returned " +
                         answer + " at " + now + "."};
  }
  const bool is_as_asked = done.answer == Do::Answer::kAccepted ||
                           (done.code.empty() ? code != Code::kOk : code_name(code) == done.code);
  if (is_as_asked) return std::nullopt;
  return Complaint{"answer", "`" + to_text(done.action) + "` should have been refused" +
                                 (done.code.empty() ? "" : " with " + done.code) +
                                 ", but returned " + answer + " at " + now + "."};
}

Complaint too_late(const Expect& expect, const std::string& now, const Look& look) {
  const std::string time =
      expect.within == 0 ? "does not hold" : "did not become true within " + shown(expect.within);
  return {"expect", to_text(expect.condition) + " " + time + ", at " + now +
                        shown(expect.condition, look) + "."};
}

Complaint broken(const Hold& hold, const std::string& now, const Look& look) {
  return {"hold", to_text(hold.condition) + " no longer holds at " + now +
                      shown(hold.condition, look) + "."};
}

Complaint never_came(const Condition& when, Duration within, const std::string& now,
                     const Look& look) {
  return {"trigger", "The trigger " + to_text(when) + " did not fire within " + shown(within) +
                         ", at " + now + shown(when, look) + "."};
}

Complaint hit_nothing(const Inject& inject) {
  const bool is_point = inject.order.kind->place == fault::Place::kPoint;
  return {"inject", "The fault " + fault::to_text(inject.order) + " hit nothing: " +
                        (is_point ? "no migration reached that point"
                                  : "its node did not attempt the operation") +
                        " before the fault or the last step ended."};
}

std::optional<Complaint> judge_idle(const Reaction& reaction) {
  if (!std::holds_alternative<Inject>(reaction.effect)) return std::nullopt;
  return Complaint{"inject",
                   "The fault of this reaction was not injected before the last step "
                   "ended. Its trigger is " +
                       to_text(reaction.when) + "."};
}

}  // namespace failsim::scenario
