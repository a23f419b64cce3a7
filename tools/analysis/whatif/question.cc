#include "tools/analysis/whatif/question.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/value_words.h"
#include "cluster/request/words.h"
#include "tools/backend/cluster_file/dry_run.h"

namespace failsim::whatif {
namespace {

using Kinds = std::vector<CaseKind>;

Error bad_question(std::string why, std::string next) {
  return {Code::kInvalidParameter, std::move(why), std::move(next)};
}

Result<Kinds> kinds_called(const std::string& option, const std::vector<std::string>& typed) {
  std::vector<std::string_view> known = {"single"};
  for (const CaseKind kind : all_case_kinds()) known.push_back(name(kind));
  std::vector<std::string> words;
  for (const std::string& list : typed) {
    for (const std::string& word : split_names(list + ",")) {
      words.push_back(folded(word));
      if (std::ranges::count(known, words.back()) != 0) continue;
      return bad_question(option + ": there are no cases of \"" + shortened(word) + "\".",
                          did_you_mean(word, known, "Choose " + list_of(known) + "."));
    }
  }
  Kinds kinds = all_case_kinds();
  std::erase_if(kinds, [&words](CaseKind kind) {
    const bool is_single = std::ranges::count(kSingleFailures, kind) != 0;
    return std::ranges::count(words, name(kind)) == 0 &&
           !(is_single && std::ranges::count(words, "single") != 0);
  });
  return kinds;
}

bool has_word(const std::vector<std::string>& lists, const std::string& word) {
  return std::ranges::any_of(lists, [&word](const std::string& list) {
    return std::ranges::count(split_names(folded(list)), word) != 0;
  });
}

// A case counts only the groups that it stops, so these groups would otherwise go unnoticed.
void warn_of_stopped_groups(const ClusterState& before, const ClusterState& after,
                            std::vector<std::string>& warnings) {
  for (const pb::Vm* was : before.groups()) {
    const pb::Vm* now = after.group(was->name());
    if (now == nullptr || now->is_core() || !runs(before, *was) || runs(after, *now)) continue;
    warnings.push_back("The changes stop " + was->name() +
                       " before anything fails. No case counts it as down.");
  }
}

class Inquiry {
 public:
  Inquiry(const Question& question, const Subject& subject)
      : question_(question), subject_(subject) {}

  Result<Answer> answer();

 private:
  bool is_named() const { return !question_.lose.empty() || !question_.drain.empty(); }
  Result<Case> named_in(const Forecast& cluster) const {
    return named_case(cluster.state(), cluster.names(), question_.lose, question_.drain);
  }
  std::optional<Error> read_kinds();
  std::optional<Error> check_cases(const Forecast& cluster) const;
  // Returns the named case, or else all cases of these kinds.
  std::vector<Case> cases_in(const Forecast& cluster, const Kinds& kinds) const;
  Scope scope_of(const Forecast& cluster, const Kinds& usual) const;
  Requirement requirement_of(const Forecast& cluster, const Prediction& known) const;

  const Question& question_;
  const Subject& subject_;
  Kinds only_;
  Kinds required_;
};

std::optional<Error> Inquiry::read_kinds() {
  if (is_named() && !question_.only.empty()) {
    return bad_question("--only cannot be combined with --lose or --drain.", "Leave it out.");
  }
  Result<Kinds> only = kinds_called("--only", question_.only);
  if (!only) return only.error();
  Result<Kinds> required = kinds_called("--require", question_.require);
  if (!required) return required.error();
  only_ = only.take();
  required_ = required.take();
  return std::nullopt;
}

// A requirement without a case would always be met, and a nightly job would never notice.
std::optional<Error> Inquiry::check_cases(const Forecast& cluster) const {
  if (is_named()) {
    const Result<Case> named = named_in(cluster);
    if (!named) return named.error();
    const std::string kind(name(named.value().kind));
    if (required_.empty() || std::ranges::count(required_, named.value().kind) != 0) return {};
    return bad_question("--require: the case that is named is of the kind " + kind + ".",
                        "Write --require " + kind + ".");
  }
  for (const auto& [option, kinds] : {std::pair("--only", only_), {"--require", required_}}) {
    if (kinds.empty() || !cases_in(cluster, kinds).empty()) continue;
    return bad_question(std::string(option) + ": this cluster has no such case.", "Leave it out.");
  }
  for (const CaseKind kind : required_) {
    const std::string word(name(kind));
    if (!has_word(question_.require, word) || !cases_in(cluster, Kinds{kind}).empty()) continue;
    return bad_question("--require: this cluster has no case of the kind " + word + ".",
                        "Leave that kind out.");
  }
  return std::nullopt;
}

std::vector<Case> Inquiry::cases_in(const Forecast& cluster, const Kinds& kinds) const {
  std::vector<Case> cases;
  if (is_named()) {
    if (Result<Case> named = named_in(cluster)) cases.push_back(named.take());
    return cases;
  }
  for (const CaseKind kind : kinds) {
    if (kind == CaseKind::kNetwork && !subject_.has_known_networks) continue;
    for (Case& one : cases_of(cluster.state(), cluster.names(), kind)) {
      cases.push_back(std::move(one));
    }
  }
  return cases;
}

Scope Inquiry::scope_of(const Forecast& cluster, const Kinds& usual) const {
  if (is_named()) return {{named_in(cluster).value().kind}, named_in(cluster).take()};
  return {!required_.empty() ? required_ : !only_.empty() ? only_ : usual, std::nullopt};
}

Requirement Inquiry::requirement_of(const Forecast& cluster, const Prediction& known) const {
  Requirement requirement{scope_of(cluster, {}), {}};
  std::vector<Case> others;
  for (const Case& one : cases_in(cluster, required_)) {
    const Outcome* outcome = known.outcome_like(one);
    if (outcome == nullptr) others.push_back(one);
    if (outcome != nullptr && !outcome->is_survived()) requirement.failed.push_back(one);
  }
  for (const Outcome& outcome : cluster.prediction(others).outcomes) {
    if (!outcome.is_survived()) requirement.failed.push_back(outcome.of);
  }
  return requirement;
}

Result<Answer> Inquiry::answer() {
  if (const std::optional<Error> error = read_kinds()) return *error;
  const Forecast as_it_is(subject_.state, subject_.names, question_.link_bytes_per_second);
  Forecast cluster = as_it_is;
  for (const std::string& change : question_.changes) {
    if (const std::optional<Error> refused = cluster.change(change)) {
      return bad_question("--change \"" + shortened(change) + "\": " + refused->message,
                          refused->next);
    }
  }
  if (const std::optional<Error> error = check_cases(cluster)) return *error;
  const Kinds shown = only_.empty() ? Kinds(std::begin(kCaseKinds), std::end(kCaseKinds)) : only_;
  Answer answer{as_it_is.prediction(cases_in(as_it_is, shown)), question_.changes};
  answer.warnings = subject_.warnings;
  warn_of_stopped_groups(as_it_is.state(), cluster.state(), answer.warnings);
  if (!question_.changes.empty()) answer.changed = cluster.prediction(cases_in(cluster, shown));
  if (!required_.empty()) {
    answer.requirement =
        requirement_of(cluster, answer.changed ? *answer.changed : answer.as_it_is);
  }
  if (question_.advise || !required_.empty() || (!is_named() && only_.empty())) {
    const Scope scope = scope_of(cluster, {std::begin(kSingleFailures), std::end(kSingleFailures)});
    const Goal goal = [&](const Forecast& one) { return cases_in(one, scope.kinds); };
    const bool is_met = answer.requirement && answer.requirement->failed.empty();
    const std::uint64_t effort = question_.advise ? kGreatEffort : kUsualEffort;
    answer.advice = {scope, is_met ? Advice() : advise(cluster, goal, effort)};
  }
  if (question_.headroom_bytes != 0) {
    const Scope scope = scope_of(cluster, {CaseKind::kNode});
    Result<Headroom> headroom =
        headroom_of(cluster, cases_in(cluster, scope.kinds), question_.headroom_bytes);
    if (!headroom) return bad_question("--headroom: " + headroom.error().message, "");
    answer.headroom = {scope, headroom.take()};
  }
  return answer;
}

}  // namespace

Result<Answer> answer_to(const Question& question, const Subject& subject) {
  return Inquiry(question, subject).answer();
}

}  // namespace failsim::whatif
