#include "tools/analysis/whatif/rolling/night_phrases.h"

#include <algorithm>
#include <array>
#include <set>

#include "cluster/request/words.h"
#include "tools/base/readable.h"
#include "tools/check/wording.h"

namespace failsim::whatif {
namespace {

std::string length_in_words(Duration time) {
  return time < kSecond ? "under 1 s" : about(time);
}

// Returns what is lost, such as "HV02, network LAN".
std::string losses_in(const std::vector<const Exposure*>& exposures) {
  constexpr std::size_t kNamed = 7;
  std::set<std::string, decltype(&is_before)> losses(&is_before);
  for (const Exposure* one : exposures) {
    const std::string title = title_of(one->failure);
    losses.insert(
        title.substr(0, title.rfind(title.ends_with(" is lost") ? " is lost" : " are lost")));
  }
  return cli::first_names({losses.begin(), losses.end()}, kNamed);
}

std::string worst_in(const RiskWindow& window) {
  const Exposure& worst =
      *std::ranges::max(window.exposures, {}, [](const Exposure* one) { return one->down.size(); });
  if (!worst.has_quorum) return "no quorum: everything stops";
  std::vector<std::string> groups;
  std::set<std::string_view> rules;
  for (const GroupOutcome& one : worst.down) {
    groups.push_back(one.group);
    rules.insert(one.rule);
  }
  return std::to_string(groups.size()) + " down (" + list_of({rules.begin(), rules.end()}) +
         "): " + cli::first_names(groups, 3);
}

std::string length_in_words(const Interruption& one) {
  return one.end ? length_in_words(*one.end - one.start) : "stays down";
}

Tally interruption_tally(const Night& night) {
  Tally tally{"Interrupted", "nothing"};
  if (night.failure && night.failure->cause == "quorum")
    return {tally.question, "everything", Verdict::kNoQuorum};
  std::set<std::string_view> groups;
  Duration longest = 0;
  for (const Interruption& one : night.interruptions) {
    groups.insert(one.group);
    longest = std::max(longest, one.end ? *one.end - one.start : kNever);
  }
  if (groups.empty()) return tally;
  tally.answer = history::counted(groups.size(), "group");
  if (longest != kNever)
    tally.answer += (longest < kSecond ? ", for " : ", for up to ") + length_in_words(longest);
  tally.worst = longest == kNever ? Verdict::kDown : Verdict::kStuck;
  return tally;
}

Tally risk_tally(const Night& night) {
  const std::string question = "One more failure";
  if (const Duration at_risk = time_at_risk(night); at_risk != 0)
    return {question, "not survived for " + length_in_words(at_risk), Verdict::kDown};
  if (night.failure) return {question, "no added risk until the night fails", Verdict::kStuck};
  if (!night.exposures.empty())
    return {question, "no worse than before the night", Verdict::kStuck};
  return {question, "survived throughout"};
}

NightTable patch_table(const Night& night) {
  NightTable table{"The nodes, in their order",
                   {"Node", "Begins", "Groups", "Drain", "Reboot", "Failback", "Repair"},
                   {}};
  for (const NodePatch& patch : night.patches) {
    Cells row = {patch.node, clock_of(patch.start), std::to_string(patch.groups)};
    const std::size_t first_phase = row.size();
    row.resize(table.headings.size(), "-");
    for (const NightPhase& phase : patch.phases)
      row[first_phase + static_cast<std::size_t>(phase.kind)] = about(phase.end - phase.start);
    table.rows.push_back(std::move(row));
  }
  return table;
}

}  // namespace

std::string_view name(NightPhase::Kind kind) {
  constexpr std::string_view kNames[] = {"drain", "reboot", "failback", "repair"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::string clock_of(Duration time) {
  const Duration seconds = (time + kSecond / 2) / kSecond;
  const auto two_digits = [](Duration part) {
    return (part < 10 ? ":0" : ":") + std::to_string(part);
  };
  return std::to_string(seconds / 3600) + two_digits(seconds / 60 % 60) + two_digits(seconds % 60);
}

std::vector<RiskWindow> risk_windows_of(const Night& night) {
  std::vector<RiskWindow> windows;
  std::array<std::optional<std::size_t>, 2> newest;
  for (const Exposure& one : night.exposures) {
    if (!one.is_new) continue;
    std::optional<std::size_t>& last = newest[one.has_quorum ? 1 : 0];
    if (!last || windows[*last].end < one.start ||
        windows[*last].exposures.front()->patch != one.patch) {
      last = windows.size();
      windows.push_back({one.start, one.end, {}});
    }
    windows[*last].end = std::max(windows[*last].end, one.end);
    windows[*last].exposures.push_back(&one);
  }
  return windows;
}

Duration time_at_risk(const Night& night) {
  Duration sum = 0;
  Duration counted_until = 0;
  for (const Exposure& one : night.exposures) {
    if (!one.is_new || one.end <= counted_until) continue;
    sum += one.end - std::max(one.start, counted_until);
    counted_until = one.end;
  }
  return sum;
}

std::string sentence_of(const NightAnswer& answer) {
  const Night& night = answer.night;
  if (night.failure) return "FAIL: " + night.failure->sentence;
  if (!answer.has_passed()) return sentence_of(*answer.requirement);
  const std::size_t patched = night.patches.size();
  return "PASS: " + (patched == night.nodes ? "all " : std::to_string(patched) + " of ") +
         std::to_string(night.nodes) + " nodes can be patched" +
         (night.exposures.empty() ? "." : ", if nothing else fails meanwhile.");
}

std::vector<Tally> tallies_of(const Night& night) {
  Tally total{"Patch night", "takes " + about(night.total) + ", with " +
                                 history::counted(night.live_migrations, "live migration")};
  if (night.failure) {
    total.answer =
        "fails " +
        (night.failure->cause == "group" ? "at its end" : "at " + night.patches.back().node) +
        (night.total < kSecond ? "" : ", after " + about(night.total));
    total.worst = Verdict::kNoQuorum;
  }
  std::vector<Tally> tallies = {total, interruption_tally(night), risk_tally(night)};
  if (!night.failure && !night.crowded.empty()) {
    tallies.push_back({"Anti-affinity",
                       "violated at the end by " + history::counted(night.crowded.size(), "group"),
                       Verdict::kCrowded});
  }
  return tallies;
}

std::vector<std::string> remarks_on(const NightAnswer& answer) {
  const Night& night = answer.night;
  std::vector<std::string_view> kinds;
  kinds.reserve(answer.kinds.size());
  for (const CaseKind kind : answer.kinds) kinds.push_back(name(kind));
  std::vector<std::string> remarks = {
      "These kinds of further failures were tried: " + list_of(kinds) + "."};
  std::vector<const Exposure*> standing;
  for (const Exposure& one : night.exposures) {
    if (!one.is_new) standing.push_back(&one);
  }
  if (!standing.empty()) {
    remarks.push_back("Even before the night, the cluster does not survive the loss of: " +
                      losses_in(standing) + ". Run whatif without --rolling for details.");
  }
  if (!night.failure && night.patches.size() < night.nodes)
    remarks.emplace_back("Nodes that are Down or paused are not patched.");
  if (!night.failure && !night.displaced.empty()) {
    remarks.push_back("These groups end on another node than they began on: " +
                      cli::first_names(night.displaced, 5) + ".");
  }
  for (std::size_t i = 0; !night.failure && i < std::min<std::size_t>(night.crowded.size(), 5); ++i)
    remarks.push_back(night.crowded[i]);
  return remarks;
}

std::vector<NightTable> tables_of(const Night& night) {
  NightTable causes{"Why the night fails", {"Group", "Why"}, {}};
  for (const GroupOutcome& one : night.failure.value_or(NightFailure()).groups)
    causes.rows.push_back({one.group, one.rule + ": " + one.reason});
  NightTable stops{"Interruptions", {"Group", "At", "For", "Restarts", "Why"}, {}};
  for (const Interruption& one : night.interruptions) {
    const char* const restarts = one.has_restarted ? "yes" : "no";
    stops.rows.push_back({one.group, clock_of(one.start), length_in_words(one),
                          one.end ? restarts : "-", one.rule + ": " + one.reason});
  }
  NightTable risks{"When one more failure is not survived",
                   {"From", "To", "Patching", "Loss of any of", "At worst"},
                   {}};
  for (const RiskWindow& one : risk_windows_of(night)) {
    risks.rows.push_back({clock_of(one.start), clock_of(one.end),
                          night.patches.at(one.exposures.front()->patch).node,
                          losses_in(one.exposures), worst_in(one)});
  }
  std::vector<NightTable> tables = {causes, patch_table(night), stops, risks};
  std::erase_if(tables, [](const NightTable& table) { return table.rows.empty(); });
  return tables;
}

std::string description_of(const RiskWindow& window) {
  return "loss of any of " + losses_in(window.exposures) + "; " + worst_in(window);
}

std::string description_of(const Interruption& interruption) {
  return length_in_words(interruption) + "; " + interruption.reason;
}

}  // namespace failsim::whatif
