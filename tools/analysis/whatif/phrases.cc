#include "tools/analysis/whatif/phrases.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>

#include "cluster/request/words.h"
#include "tools/check/wording.h"

namespace failsim::whatif {
namespace {

using history::counted;

bool is_nowhere(const GroupOutcome& affected) {
  return affected.kind == GroupOutcome::Kind::kDown || affected.kind == GroupOutcome::Kind::kStuck;
}

std::size_t moved(const Outcome& outcome) {
  return outcome.count(GroupOutcome::Kind::kRestarts) + outcome.count(GroupOutcome::Kind::kMoves);
}

std::string rules_of(const Outcome& outcome, GroupOutcome::Kind kind) {
  std::set<std::string_view> rules;
  for (const GroupOutcome& affected : outcome.groups) {
    if (affected.kind == kind) rules.insert(affected.rule);
  }
  return list_of({rules.begin(), rules.end()});
}

std::string answer_of(const std::map<Verdict, std::size_t>& counts, std::size_t cases) {
  constexpr std::string_view kWhat[] = {"", "anti-affinity is violated",
                                        "the node cannot be drained", "some VMs stay down",
                                        "the whole cluster stops"};
  std::string answer;
  for (auto one = counts.rbegin(); one != counts.rend() && one->first != Verdict::kFine; ++one) {
    answer += (answer.empty() ? "" : "; ") + std::string(kWhat[static_cast<int>(one->first)]);
    if (one->second == cases) continue;
    answer += " in " + std::to_string(one->second) + " of " + std::to_string(cases) + " cases";
  }
  return answer;
}

// Returns where or how a group ends, such as "on HV01" or "down". `affected` may be null.
std::string end_of(const Prediction& prediction, const std::string& group,
                   const GroupOutcome* affected) {
  if (affected != nullptr && is_nowhere(*affected)) return std::string(name(affected->kind));
  const pb::Vm* row = prediction.state.group(group);
  if (row == nullptr) return "removed";
  if (!runs(prediction.state, *row)) return is_wanted(prediction.state, *row) ? "down" : "off";
  return "on " + prediction.names.nodes.at(affected == nullptr ? row->owner() : affected->to);
}

// Lists the groups that end differently. Those that run in only one of the clusters come first.
std::string ends_that_differ(const Prediction& before, const Outcome& was, const Prediction& after,
                             const Outcome& is) {
  if (was.has_quorum != is.has_quorum) return "-";
  std::map<std::string, std::array<const GroupOutcome*, 2>> affected;
  for (const GroupOutcome& one : was.groups) affected[one.group][0] = &one;
  for (const GroupOutcome& one : is.groups) affected[one.group][1] = &one;
  std::vector<std::string> told;
  std::vector<std::string> elsewhere;
  for (const auto& [group, sides] : affected) {
    const std::string former = end_of(before, group, sides[0]);
    const std::string end = end_of(after, group, sides[1]);
    if (former == end) continue;
    const bool runs_in_both = former.starts_with("on ") && end.starts_with("on ");
    (runs_in_both ? elsewhere : told).emplace_back(group).append(" ").append(end);
  }
  told.insert(told.end(), elsewhere.begin(), elsewhere.end());
  constexpr std::size_t kNamed = 3;
  const std::size_t more = told.size() - std::min(told.size(), kNamed);
  told.resize(told.size() - more);
  if (more > 0) told.push_back("and " + std::to_string(more) + " more");
  return told.empty() ? "-" : list_of({told.begin(), told.end()});
}

// Returns "a, b and c".
std::string enumerated(const std::vector<std::string>& words, const char* last_separator) {
  std::string text;
  for (std::size_t i = 0; i < words.size(); ++i) {
    text += (i == 0 ? "" : i + 1 == words.size() ? last_separator : ", ") + words[i];
  }
  return text;
}

// Returns the object of "to survive".
std::string phrase_of(const Scope& scope) {
  if (scope.named) return "this case";
  if (std::ranges::equal(scope.kinds, kSingleFailures)) return "every single failure";
  constexpr const char* kPhrases[] = {
      "the loss of any node",           "the loss of any two nodes",
      "the loss of any site",           "the loss of any network",
      "the drain of any node",          "the loss of the witness",
      "the loss of any volume",         "the loss of any network interface",
      "the loss of any virtual switch", "the loss of any node during a drain",
      "any named set of losses"};
  std::vector<std::string> phrases;
  phrases.reserve(scope.kinds.size());
  for (const CaseKind kind : scope.kinds) phrases.emplace_back(kPhrases[static_cast<int>(kind)]);
  return enumerated(phrases, " and ");
}

std::string titles_of(const std::vector<Case>& cases) {
  constexpr std::size_t kNamed = 3;
  std::string text;
  for (std::size_t i = 0; i < std::min(cases.size(), kNamed); ++i) {
    text += (i == 0 ? "if " : ", if ") + title_of(cases[i]);
  }
  if (cases.size() <= kNamed) return text;
  return text + ", and in " + counted(cases.size() - kNamed, "more case");
}

}  // namespace

std::string about(Duration time) {
  const Duration seconds = std::max<Duration>(1, (time + kSecond / 2) / kSecond);
  if (time == 0) return "-";
  if (seconds < 120) return std::to_string(seconds) + " s";
  if (const Duration minutes = (seconds + 30) / 60; minutes >= 120) {
    return std::to_string(minutes / 60) + " h " + std::to_string(minutes % 60) + " min";
  }
  const std::string rest = seconds % 60 == 0 ? "" : " " + std::to_string(seconds % 60) + " s";
  return std::to_string(seconds / 60) + " min" + rest;
}

Verdict verdict_of(const Outcome& outcome) {
  if (!outcome.has_quorum) return Verdict::kNoQuorum;
  if (outcome.down() > 0) return Verdict::kDown;
  if (!outcome.is_survived()) return Verdict::kStuck;
  const bool is_crowded =
      std::any_of(outcome.groups.begin(), outcome.groups.end(),
                  [](const GroupOutcome& affected) { return !affected.rule.empty(); });
  return is_crowded ? Verdict::kCrowded : Verdict::kFine;
}

bool is_worse(const Outcome* one, const Outcome* other) {
  const auto rank = [](const Outcome& of) {
    return std::tuple(!of.stays_survived(), verdict_of(of), of.down());
  };
  return rank(*one) > rank(*other);
}

std::string_view name(Verdict verdict) {
  constexpr std::string_view kNames[] = {"fine", "crowded", "stuck", "down", "no-quorum"};
  return kNames[static_cast<std::size_t>(verdict)];
}

std::string_view name(GroupOutcome::Kind kind) {
  constexpr std::string_view kNames[] = {"restarts", "moves", "stays-off", "down", "stuck"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::string summary_of(const Prediction& prediction) {
  const ClusterState& state = prediction.state;
  std::uint64_t bytes = 0;
  std::uint64_t used_bytes = 0;
  std::string absent;
  for (const auto& [id, node] : state.nodes()) {
    bytes += node->memory_bytes();
    used_bytes += state.memory_in_use(id);
    if (node->state() == pb::NODE_UP && !node->paused()) continue;
    absent += "; " + prediction.names.nodes.at(id) +
              (node->state() == pb::NODE_UP ? " is paused" : " is Down");
  }
  const std::size_t others = state.groups_without_vm().size();
  const NodeId witness = state.cluster().witness();
  const char* const kind = witness == kShareWitness ? "a file share" : "a disk";
  return counted(state.nodes().size(), "node") + ", " + counted(state.vms().size(), "VM") + ", " +
         (others == 0 ? "" : counted(others, "other group") + ", ") + show_size(used_bytes) +
         " of " + show_size(bytes) + " in use, " + (witness == kNoNode ? "no" : kind) + " witness" +
         absent;
}

std::string_view question_of(CaseKind kind) {
  constexpr std::string_view kQuestions[] = {
      "One node is lost",      "Two nodes are lost at once",    "A site is lost",
      "A network is lost",     "A node is drained and stopped", "The witness is lost",
      "A volume is lost",      "A network interface is lost",   "A virtual switch is lost",
      "A loss during a drain", "Several are lost at once"};
  return kQuestions[static_cast<std::size_t>(kind)];
}

std::string changes_of(const std::vector<std::string>& changes) {
  return list_of({changes.begin(), changes.end()});
}

std::string title_of(const Case& one) {
  if (one.kind == CaseKind::kDrain) return one.of.front() + " is drained";
  if (one.kind == CaseKind::kWitness) return "the witness is lost";
  if (one.of.size() > 1) {
    const bool drains = one.drained != kNoNode;
    const std::vector<std::string> lost(one.of.begin() + (drains ? 1 : 0), one.of.end());
    return enumerated(lost, " and ") + (lost.size() == 1 ? " is lost" : " are lost") +
           (drains ? " while " + one.of.front() + " is drained" : "");
  }
  const bool says_kind = one.kind == CaseKind::kNode || one.of.front().starts_with(name(one.kind));
  return (says_kind ? "" : std::string(name(one.kind)) + " ") + one.of.front() + " is lost";
}

std::string result_of(const Outcome& outcome) {
  const bool is_drain = outcome.of.kind == CaseKind::kDrain;
  switch (verdict_of(outcome)) {
    case Verdict::kNoQuorum:
      return is_drain ? "no quorum once it is stopped" : "no quorum: everything stops";
    case Verdict::kDown:
      return std::to_string(outcome.down()) +
             " down: " + rules_of(outcome, GroupOutcome::Kind::kDown);
    case Verdict::kStuck:
      if (!outcome.refusal.empty()) return "the drain is refused: " + outcome.refusal;
      return std::to_string(outcome.count(GroupOutcome::Kind::kStuck)) +
             " cannot leave: " + rules_of(outcome, GroupOutcome::Kind::kStuck);
    case Verdict::kCrowded:
    case Verdict::kFine:
      break;
  }
  if (outcome.after_balancing)
    return "survived now; after load balancing, " + result_of(*outcome.after_balancing);
  const std::string result = outcome.already_down == 0 ? "everything runs"
                                                       : std::to_string(outcome.already_down) +
                                                             " already down; the rest runs";
  return verdict_of(outcome) == Verdict::kFine ? result
                                               : result + ", but anti-affinity is violated";
}

std::vector<Tally> tallies_of(const Prediction& prediction) {
  std::vector<Tally> tallies;
  for (const CaseKind kind : all_case_kinds()) {
    std::map<Verdict, std::size_t> counts;
    std::size_t cases = 0;
    std::size_t undone = 0;
    Duration longest = 0;
    for (const Outcome& outcome : prediction.outcomes) {
      if (outcome.of.kind != kind) continue;
      ++counts[verdict_of(outcome)];
      ++cases;
      if (outcome.after_balancing) ++undone;
      longest = std::max(longest, outcome.recovery);
    }
    if (cases == 0) continue;
    Tally tally{std::string(question_of(kind)), answer_of(counts, cases), counts.rbegin()->first};
    if (undone != 0) {
      tally.answer += (tally.answer.empty() ? "survived now" : "") +
                      ("; after load balancing, not survived in " +
                       counted(undone, tally.worst > Verdict::kCrowded ? "more case" : "case"));
      tally.worst = std::max(tally.worst, Verdict::kStuck);
    } else if (tally.worst == Verdict::kFine) {
      const bool is_healthy = prediction.outcomes.front().already_down == 0;
      const char* const after = kind == CaseKind::kDrain ? "the drain completes"
                                : is_healthy             ? "everything runs again"
                                                         : "what runs now runs again";
      tally.answer = longest != 0 ? after + (" within " + about(longest))
                     : is_healthy ? "nothing stops"
                                  : "nothing more stops";
    }
    tallies.push_back(std::move(tally));
  }
  return tallies;
}

std::string_view name(Means means) {
  constexpr std::string_view kNames[] = {"settings", "memory", "host"};
  return kNames[static_cast<std::size_t>(means)];
}

std::string_view heading_of(const Choice& alternative) {
  constexpr std::string_view kHeadings[] = {
      "Or instead, with other settings:", "Or instead, with more memory:",
      "Or instead, with more hosts:"};
  return kHeadings[static_cast<std::size_t>(alternative.means())];
}

std::vector<std::string> caveats_of(const Prediction& prediction) {
  constexpr std::size_t kListed = 10;
  const std::vector<std::string>& all = prediction.impairments;
  std::vector<std::string> caveats;
  for (std::size_t i = 0; i < std::min(all.size(), kListed); ++i)
    caveats.push_back("Already impaired: " + all[i]);
  if (all.size() > kListed)
    caveats.push_back("--output json lists " + counted(all.size() - kListed, "more impairment") +
                      ".");
  if (prediction.has_unchecked_cases) {
    caveats.emplace_back(
        "VM load balancing will move VMs. To check pairs and drains after that, too, use --only "
        "pair,drain.");
  }
  return caveats;
}

std::string sentence_of(const Requirement& requirement) {
  const std::string goal = phrase_of(requirement.scope);
  if (requirement.failed.empty() && !requirement.doubt.empty()) {
    return "NO VERDICT: " + std::string(requirement.doubt) +
           " may keep the cluster from surviving " + goal + ".";
  }
  if (requirement.failed.empty()) {
    const std::size_t down = requirement.already_down;
    return "PASS: the cluster survives " + goal +
           (down == 0 ? "." : ", but has " + counted(down, "group") + " down already.");
  }
  return "FAIL: the cluster has to survive " + goal +
         (requirement.fails_now ? ", but does not "
                                : ", but after VM load balancing it will not ") +
         titles_of(requirement.failed) + ".";
}

std::string sentence_of(const Scope& scope, const Advice& advice) {
  const std::string goal = phrase_of(scope);
  if (!advice.choices.empty()) {
    return "To survive " + goal + (advice.unsolved.empty() ? ":" : ", where that is possible:");
  }
  if (advice.is_abandoned) {
    return "The search for advice on " + goal + " reached its limit, which --advise raises.";
  }
  if (advice.unsolved.empty() && advice.awaits_repairs) return "To survive " + goal + ", wait.";
  if (advice.unsolved.empty()) return "No change is needed to survive " + goal + ".";
  return "There is no advice on how to survive " + goal + ".";
}

std::string sentence_of(const Scope& scope, const Headroom& headroom) {
  const std::string size = " of " + show_size(headroom.vm_bytes);
  const std::string free = " The free memory would take " + std::to_string(headroom.fitting) + ".";
  if (!headroom.is_survived_now) {
    return "Headroom: no more VMs" + size + ", because the cluster does not survive " +
           phrase_of(scope) + " now." + free;
  }
  return "Headroom: the cluster survives " + phrase_of(scope) + " with " +
         (headroom.survived == kMostHeadroom ? "at least " : "") +
         counted(headroom.survived, "more VM") + size + "." + free;
}

std::vector<std::string> limits_of(const Advice& advice) {
  std::vector<std::string> limits;
  if (!advice.unsolved.empty()) {
    limits.push_back("No change was found that helps " + titles_of(advice.unsolved) + ".");
  }
  if (std::ranges::count(advice.unsolved, CaseKind::kNetwork, &Case::kind) != 0) {
    limits.emplace_back(
        "No role survives the loss of its client network, so that network needs redundant "
        "hardware.");
  }
  if (advice.awaits_repairs) limits.emplace_back("The storage repairs have to end first.");
  if (!std::ranges::all_of(advice.choices, &Choice::is_minimal)) {
    limits.emplace_back(
        "These changes work, but some may be unnecessary: the search reached its limit, which "
        "--advise raises.");
  }
  return limits;
}

Cells cells_of(const Outcome& outcome) {
  const bool stands_still = !outcome.has_quorum && outcome.of.kind != CaseKind::kDrain;
  return {title_of(outcome.of),
          std::to_string(outcome.votes_left) + " of " + std::to_string(outcome.votes),
          stands_still ? "-" : std::to_string(moved(outcome)),
          about(outcome.recovery),
          stands_still ? "-" : show_size(outcome.spare_bytes),
          result_of(outcome)};
}

Cells cells_of(const GroupOutcome& affected, const Names& names) {
  return {affected.group,
          std::string(name(affected.kind)),
          names.nodes.at(affected.from),
          is_nowhere(affected) ? "-" : names.nodes.at(affected.to),
          about(affected.after),
          affected.rule.empty()
              ? "-"
              : affected.rule + ": " + affected.reason +
                    (affected.returns_later ? "; it returns within an hour" : "")};
}

bool differ(const Outcome& one, const Outcome& other) {
  const auto is_same = [](const GroupOutcome& a, const GroupOutcome& b) {
    return a.group == b.group && a.kind == b.kind && a.to == b.to && a.rule == b.rule;
  };
  return result_of(one) != result_of(other) || about(one.recovery) != about(other.recovery) ||
         !std::equal(one.groups.begin(), one.groups.end(), other.groups.begin(), other.groups.end(),
                     is_same);
}

std::vector<Cells> differences_of(const Prediction& before, const Prediction& after) {
  const auto told = [](const Outcome& one) {
    return result_of(one) + (one.recovery == 0 ? "" : " (" + about(one.recovery) + ")");
  };
  std::vector<Cells> rows;
  for (const Outcome& is : after.outcomes) {
    const Outcome* was = before.outcome_like(is.of);
    if (was == nullptr) {
      rows.push_back({title_of(is.of), "-", told(is), "-"});
    } else if (differ(*was, is)) {
      rows.push_back(
          {title_of(is.of), told(*was), told(is), ends_that_differ(before, *was, after, is)});
    }
  }
  return rows;
}

}  // namespace failsim::whatif
