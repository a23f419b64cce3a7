#include "tools/analysis/whatif/question.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/value_words.h"
#include "cluster/request/words.h"
#include "cluster/state/migration_costs.h"
#include "tools/analysis/whatif/impairments.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/keys.h"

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

// Returns an error if the case loses a network that is only a default.
std::optional<Error> undescribed_loss(const Case& one, const DescribedParts& described) {
  if (one.interfaces.empty() || described.networks) return std::nullopt;
  return bad_question("The input describes no networks, so their loss cannot be analyzed.",
                      "List them in a cluster file, as in networks: [LAN, Cluster].");
}

class Inquiry {
 public:
  Inquiry(const Question& question, const Subject& subject)
      : question_(question), subject_(subject) {}

  Result<Answer> answer();
  Result<NightAnswer> night_answer();

 private:
  bool is_named() const { return !question_.lose.empty() || !question_.drain.empty(); }
  Result<Case> named_in(const Forecast& cluster) const {
    return named_case(cluster.state(), cluster.names(), question_.lose, question_.drain);
  }
  std::optional<Error> read_kinds();
  std::optional<Error> check_night_options() const;
  std::uint64_t link_speed() const;
  // Returns the cluster without and with the changes. Both have the profile and the witness.
  Result<std::pair<Forecast, Forecast>> forecasts() const;
  Assumptions assumptions_of(const Forecast& cluster) const;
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
    if (auto error = undescribed_loss(named.value(), subject_.described)) return error;
    const std::string kind(name(named.value().kind));
    if (required_.empty() || std::ranges::count(required_, named.value().kind) != 0) return {};
    return bad_question("--require: the case that is named is of the kind " + kind + ".",
                        "Write --require " + kind + ".");
  }
  for (const CaseKind kind : all_case_kinds()) {
    const std::string word(name(kind));
    if (!has_word(question_.only, word) && !has_word(question_.require, word)) continue;
    for (const Case& one : cases_of(cluster.state(), cluster.names(), kind)) {
      if (auto error = undescribed_loss(one, subject_.described)) return error;
    }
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
  for (Case& one : cases_of(cluster.state(), cluster.names(), kinds)) {
    if (!undescribed_loss(one, subject_.described)) cases.push_back(std::move(one));
  }
  return cases;
}

Scope Inquiry::scope_of(const Forecast& cluster, const Kinds& usual) const {
  if (is_named()) return {{named_in(cluster).value().kind}, named_in(cluster).take()};
  Kinds kinds = !required_.empty() ? required_ : !only_.empty() ? only_ : usual;
  // Without its networks, the verdict is not about every single failure, so it names what it
  // covers.
  if (!subject_.described.networks && std::ranges::count(kinds, CaseKind::kNetwork) != 0)
    std::erase_if(kinds, [&](CaseKind kind) { return cases_in(cluster, {kind}).empty(); });
  return {std::move(kinds), std::nullopt};
}

Requirement Inquiry::requirement_of(const Forecast& cluster, const Prediction& known) const {
  Requirement requirement{scope_of(cluster, {}), {}};
  if (!subject_.has_quorum) return {requirement.scope, cases_in(cluster, required_), true};
  std::vector<Case> others;
  for (const Case& one : cases_in(cluster, required_)) {
    if (!known.is_final_for(one)) {
      others.push_back(one);
    } else {
      requirement.check(*known.outcome_like(one));
    }
  }
  if (others.empty()) return requirement;
  for (const Outcome& outcome : cluster.prediction(others).outcomes) {
    requirement.check(outcome);
  }
  return requirement;
}

std::uint64_t Inquiry::link_speed() const {
  if (question_.link_bytes_per_second != 0) return question_.link_bytes_per_second;
  const std::uint64_t own = migration_link_speed(subject_.state);
  return own != 0 ? own : kUsualLinkBytesPerSecond;
}

Result<std::pair<Forecast, Forecast>> Inquiry::forecasts() const {
  ClusterState state = subject_.state;
  if (question_.profile) {
    const Result<std::string> profile = profile_called(*question_.profile);
    if (!profile)
      return bad_question("--profile: " + profile.error().message, profile.error().next);
    state.put_property(ObjectKind::kCluster, "", "Profile", Value::sz(profile.value()));
  }
  if (question_.link_bytes_per_second != 0)
    state.erase_property(ObjectKind::kCluster, "", "MigrationLinkSpeed");
  Forecast as_it_is(state, subject_.names, link_speed());
  if (question_.witness) {
    const Result<pb::Request> request = witness_request(*question_.witness);
    const std::optional<Error> refused =
        request ? as_it_is.change("cluster witness " + quoted_word(*question_.witness))
                : request.error();
    if (refused) return bad_question("--witness: " + refused->message, refused->next);
  }
  Forecast cluster = as_it_is;
  for (const std::string& change : question_.changes) {
    if (const std::optional<Error> refused = cluster.change(change)) {
      return bad_question("--change \"" + shortened(change) + "\": " + refused->message,
                          refused->next);
    }
  }
  if (const std::optional<Error> error = check_cases(cluster)) return *error;
  return std::pair(std::move(as_it_is), std::move(cluster));
}

Assumptions Inquiry::assumptions_of(const Forecast& cluster) const {
  std::vector<Assumption> made = assumptions_about(cluster.state(), link_speed());
  const auto grown = std::ranges::count_if(
      subject_.state.vms(), [](const auto& vm) { return vm.second->grown_bytes() != 0; });
  if (grown != 0) {
    made.push_back({"grown_vms", grown,
                    "A VM that has grown beyond its startup memory restarts only on a node that "
                    "has room for all of it."});
  }
  return {std::move(made), subject_.ignored_columns,
          ignored_settings_of({&subject_.state, &cluster.state()})};
}

Result<Answer> Inquiry::answer() {
  if (const std::optional<Error> error = read_kinds()) return *error;
  const Result<std::pair<Forecast, Forecast>> both = forecasts();
  if (!both) return both.error();
  const auto& [as_it_is, cluster] = both.value();
  const Kinds shown = only_.empty() ? Kinds(std::begin(kCaseKinds), std::end(kCaseKinds)) : only_;
  const bool is_overview = !is_named() && only_.empty() && !question_.advise;
  const auto depth = is_overview ? Forecast::Depth::kOverview : Forecast::Depth::kFull;
  Answer answer{as_it_is.prediction(cases_in(as_it_is, shown), depth), question_.changes};
  answer.warnings = subject_.warnings;
  // Volumes are analyzed only on request. An export omits Volume1 if that is the only volume.
  const bool loses_volume = is_named() ? !named_in(cluster).value().volumes.empty()
                                       : std::ranges::count(shown, CaseKind::kVolume) != 0 ||
                                             std::ranges::count(required_, CaseKind::kVolume) != 0;
  if (loses_volume && !subject_.described.volumes) {
    answer.warnings.emplace_back(
        "The input lists no volumes, so all VMs are assumed to share one.");
  }
  answer.assumptions = assumptions_of(cluster);
  warn_of_stopped_groups(as_it_is.state(), cluster.state(), answer.warnings);
  if (!question_.changes.empty())
    answer.changed = cluster.prediction(cases_in(cluster, shown), depth);
  if (!required_.empty()) {
    answer.requirement = requirement_of(cluster, answer.latest());
    if (subject_.has_hidden_faults) answer.requirement->doubt = "an active fault";
    if (!subject_.described.vm_sizes) answer.requirement->doubt = "a VM of unknown size";
  }
  if (subject_.has_quorum && (question_.advise || !required_.empty() || is_overview)) {
    const Scope scope = scope_of(cluster, {std::begin(kSingleFailures), std::end(kSingleFailures)});
    const Goal goal = [&](const Forecast& one) { return cases_in(one, scope.kinds); };
    const bool is_met = answer.requirement && answer.requirement->failed.empty();
    const std::uint64_t effort = question_.advise ? kGreatEffort : kUsualEffort;
    answer.advice = {scope, is_met ? Advice() : advise(cluster, goal, effort, &answer.latest())};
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

std::optional<Error> Inquiry::check_night_options() const {
  if (is_named() || question_.advise || question_.headroom_bytes != 0) {
    return bad_question(
        "--rolling cannot be combined with --lose, --drain, --advise or --headroom.",
        "Ask for those without --rolling.");
  }
  for (const CaseKind kind : {CaseKind::kDrain, CaseKind::kDrainLoss}) {
    if (std::ranges::count(only_, kind) + std::ranges::count(required_, kind) == 0) continue;
    return bad_question(
        "--rolling drains every node, so " + std::string(name(kind)) + " is not a further failure.",
        "Choose a kind of loss, such as node.");
  }
  if (!subject_.described.vm_sizes) {
    return Error{Code::kInvalidData,
                 "A patch night has no verdict while the size of a VM is unknown.",
                 "Add the VM to the file, and remove the file's warning about it."};
  }
  if (subject_.has_quorum && subject_.has_hidden_faults) {
    return Error{Code::kInvalidState, "A patch night has no verdict while a fault is active.",
                 "Heal it with 'failsim fault heal --all', or leave it out: failsim export | "
                 "failsim whatif - --rolling"};
  }
  if (subject_.has_quorum) return std::nullopt;
  return Error{Code::kNoQuorum, "The cluster has no quorum, so no node can be drained.",
               "See: failsim explain quorum"};
}

Result<NightAnswer> Inquiry::night_answer() {
  if (const std::optional<Error> error = read_kinds()) return *error;
  if (const std::optional<Error> error = check_night_options()) return *error;
  const Result<std::pair<Forecast, Forecast>> both = forecasts();
  if (!both) return both.error();
  const auto& [as_it_is, cluster] = both.value();
  if (nodes_to_patch(cluster).empty()) {
    return bad_question("--rolling: every node is Down or paused.",
                        "Resume a node with --change \"node/NAME state up\".");
  }
  const auto kinds_in = [this](const Forecast& one) {
    const Kinds shown =
        only_.empty() ? Kinds(std::begin(kSingleFailures), std::end(kSingleFailures)) : only_;
    Kinds kinds = all_case_kinds();
    std::erase_if(kinds, [&](CaseKind kind) {
      return std::ranges::count(shown, kind) + std::ranges::count(required_, kind) == 0 ||
             cases_in(one, {kind}).empty();
    });
    return kinds;
  };
  const auto reboot_time = [this](const Forecast& one) {
    return question_.reboot_time != 0 ? question_.reboot_time : usual_reboot_time(one.state());
  };
  const auto play = [&](const Forecast& one) {
    return play_night(one, reboot_time(one), kinds_in(one));
  };
  NightAnswer answer{play(cluster), kinds_in(cluster), question_.changes};
  if (!question_.changes.empty() && !nodes_to_patch(as_it_is).empty())
    answer.without_changes = play(as_it_is);
  if (!required_.empty()) answer.requirement = requirement_during(answer.night, required_);
  answer.warnings = impairments_of(cluster.dry_run(), cluster.names()).sentences;
  answer.warnings.insert(answer.warnings.end(), subject_.warnings.begin(), subject_.warnings.end());
  warn_of_stopped_groups(as_it_is.state(), cluster.state(), answer.warnings);
  answer.assumptions = assumptions_of(cluster);
  const std::vector<Assumption> own =
      assumptions_about_night(cluster.state(), reboot_time(cluster));
  answer.assumptions.made.insert(answer.assumptions.made.begin(), own.begin(), own.end());
  return answer;
}

}  // namespace

Result<Answer> answer_to(const Question& question, const Subject& subject) {
  return Inquiry(question, subject).answer();
}

Result<NightAnswer> night_answer_to(const Question& question, const Subject& subject) {
  return Inquiry(question, subject).night_answer();
}

}  // namespace failsim::whatif
