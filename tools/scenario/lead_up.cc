#include "tools/scenario/lead_up.h"

#include <algorithm>

#include "cluster/event/sentence.h"
#include "tools/check/wording.h"

namespace failsim::scenario {

void LeadUp::add(Duration at, const Effect& effect) {
  if (const auto* done = std::get_if<Do>(&effect)) {
    entries_.push_back({at, "do: " + action_text(done->action)});
  } else if (const auto* inject = std::get_if<Inject>(&effect)) {
    entries_.push_back({at, "fault: " + fault::to_text(inject->order)});
  } else if (const auto* heal = std::get_if<Heal>(&effect)) {
    entries_.push_back({at, "heal: " + (heal->label.empty() ? "all" : heal->label)});
  }
}

void LeadUp::add(Duration at, const pb::EventRecord& event, const ClusterNames& names) {
  entries_.push_back({at, failsim::sentence_of(event, names.node(event.node()))});
}

std::vector<std::string> LeadUp::until(Duration failed_at) const {
  std::vector<Entry> sorted = entries_;
  std::erase_if(sorted,
                [failed_at](const Entry& entry) { return entry.at < 0 || entry.at > failed_at; });
  std::ranges::stable_sort(sorted, {}, &Entry::at);
  std::vector<std::string> lines;
  for (std::size_t i = sorted.size() - std::min(sorted.size(), kLeadUpLines); i < sorted.size();
       ++i) {
    lines.push_back(history::in_seconds(sorted[i].at) + "  " + sorted[i].text);
  }
  return lines;
}

}  // namespace failsim::scenario
