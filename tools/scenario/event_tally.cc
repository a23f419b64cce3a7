#include "tools/scenario/event_tally.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/event/event_table.h"
#include "cluster/request/words.h"
#include "cluster/state/core_groups.h"
#include "cluster/windows_log/catalog.h"

namespace failsim::scenario {
namespace {

std::string_view without_padding(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  const bool is_quoted =
      text.size() >= 2 && (text.front() == '"' || text.front() == '\'') && text.back() == text[0];
  return is_quoted ? text.substr(1, text.size() - 2) : text;
}

bool is_quorum_id(std::uint64_t id) {
  return id == kQuorumLost || id == kDatabaseOutdated || id == kCannotForm ||
         id == kResourceHostEnded || id == kSelfQuarantined;
}

}  // namespace

Result<EventSelector> parse_event_selector(std::string_view text) {
  const std::size_t comma = text.find(',');
  const std::string_view name = without_padding(text.substr(0, comma));
  EventSelector selector;
  if (comma != std::string_view::npos) selector.object = without_padding(text.substr(comma + 1));
  const std::string list = "List the events with: failsim help --markdown events";
  if (const auto id = parse_count(name, 1, std::numeric_limits<std::uint64_t>::max())) {
    selector.id = id.value();
    const auto found = std::ranges::find(windows_events(), selector.id, &WindowsEvent::id);
    if (found == windows_events().end()) {
      return Error{Code::kInvalidParameter,
                   "failsim writes no event with the ID " + shortened(name) + ".", list};
    }
    if (found->writer != WindowsEvent::Writer::kLocal || is_quorum_id(selector.id)) return selector;
    return Error{Code::kInvalidParameter,
                 "A scenario cannot observe the event " + shortened(name) +
                     ", which a process writes as it exits.",
                 "Use node(NODE).running instead."};
  }
  selector.kind = name;
  if (find_event_kind(name) != nullptr) return selector;
  std::vector<std::string_view> known;
  for (const EventKind& kind : event_kinds()) known.push_back(kind.name);
  return Error{Code::kInvalidParameter, "There is no kind of event \"" + shortened(name) + "\".",
               did_you_mean(name, known, list)};
}

bool is_quorum_event(const std::string& selector) {
  return is_quorum_id(parse_event_selector(selector).value().id);
}

bool may_be_local_event(const std::string& selector) {
  return is_quorum_event(selector) || parse_event_selector(selector).value().id == kNodeRemoved;
}

bool EventTally::Event::matches(const EventSelector& selector) const {
  const bool is_of_kind =
      selector.id == 0 ? selector.kind == kind : std::ranges::count(ids, selector.id) != 0;
  if (selector.object.empty()) return is_of_kind && !is_core_object(object);
  return is_of_kind && (selector.object == object || object.ends_with("/" + selector.object));
}

void EventTally::add(std::string kind, std::vector<std::uint64_t> ids, std::string object,
                     bool is_late_removal) {
  if (is_event(kind, "node-state")) {
    const auto lost = lost_without_quorum_.extract(object.substr(object.find('/') + 1));
    if (!lost.empty() && (!lost.mapped() || is_late_removal)) std::erase(ids, kNodeRemoved);
  }
  events_.push_back({std::move(kind), std::move(ids), std::move(object)});
}

void EventTally::add_local(std::uint64_t id, const std::string& node,
                           const std::vector<std::string>& data) {
  if (id == kNodeRemoved) {
    lost_peers_.emplace(node, data.at(0));
  } else {
    add("", {id}, "node/" + node);
  }
}

void EventTally::count_lost_nodes(bool has_quorum, const NodeTest& is_up,
                                  const NodeTest& has_leader) {
  for (auto& [node, has_returned] : lost_without_quorum_)
    has_returned = has_returned || has_leader(node);
  std::erase_if(lost_peers_,
                [&](const auto& lost) { return !is_up(lost.first) || has_leader(lost.first); });
  if (has_quorum) return;
  for (const auto& [node, peer] : std::exchange(lost_peers_, {})) {
    if (!is_up(peer)) continue;
    bool& has_returned = lost_without_quorum_.try_emplace(peer, true).first->second;
    if (std::exchange(has_returned, false)) add("", {kNodeRemoved}, "node/" + peer);
  }
}

std::string EventTally::look(const std::string& selector, std::string_view field) const {
  const auto [entry, is_new] = counts_.try_emplace(selector);
  Count& count = entry->second;
  if (is_new) count.selector = parse_event_selector(selector).take();
  for (; count.read < events_.size(); ++count.read) {
    if (events_[count.read].matches(count.selector)) ++count.matches;
  }
  if (field == "count") return std::to_string(count.matches);
  return count.matches > 0 ? "true" : "false";
}

}  // namespace failsim::scenario
