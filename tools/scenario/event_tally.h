// Counts cluster events for conditions such as `event(1135, node-2).count`. Each runner adds the
// events that occur after the cluster is ready.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::scenario {

// The text between the parentheses of event(): a kind or a Windows event ID, and optionally the
// object of the event.
struct EventSelector {
  std::string kind;      // empty if `id` is given
  std::uint64_t id = 0;  // 0 if `kind` is given
  std::string object;    // "node/node-2" or "node-2"; empty for any object
};

// Returns kInvalidParameter if no event has that kind or ID.
Result<EventSelector> parse_event_selector(std::string_view text);
// Returns true if the valid selector names an event that only a node by itself writes.
bool is_quorum_event(const std::string& selector);
// Returns true also for 1135, which a node writes with or without quorum.
bool may_be_local_event(const std::string& selector);

class EventTally {
 public:
  // `ids` are the Windows event IDs. event_match.h explains a late removal.
  void add(std::string kind, std::vector<std::uint64_t> ids, std::string object,
           bool is_late_removal = false);
  void add_local(std::uint64_t id, const std::string& node, const std::vector<std::string>& data);
  // Counts the loss of a node once, however many nodes write 1135 for it. While the cluster has
  // quorum, the nodes that a minority has lost are not lost to the cluster.
  using NodeTest = std::function<bool(const std::string& node)>;
  void count_lost_nodes(bool has_quorum, const NodeTest& is_up, const NodeTest& has_leader);
  // Returns the field `occurred` or `count` for a valid selector. It reads each event only once.
  std::string look(const std::string& selector, std::string_view field) const;

 private:
  struct Event {
    std::string kind;
    std::vector<std::uint64_t> ids;
    std::string object;

    bool matches(const EventSelector& selector) const;
  };
  struct Count {
    EventSelector selector;
    std::size_t read = 0;
    std::uint64_t matches = 0;
  };

  std::vector<Event> events_;
  std::multimap<std::string, std::string> lost_peers_;  // The key is the node that wrote 1135.
  // The cluster has not marked these nodes Down. The value is true if the node has returned.
  std::map<std::string, bool> lost_without_quorum_;
  mutable std::map<std::string, Count> counts_;
};

}  // namespace failsim::scenario
