// An index of the stored events, which says what was true at an earlier time: the name of a VM, the
// value of a setting, the voters, and how far clients had advanced the clock.
//
// It is built in one pass, and it points into the state, which must outlive it.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "cluster/event/event_record.h"
#include "cluster/event/reasons.h"
#include "node/incident/account.h"

namespace failsim::incident {

using Record = pb::EventRecord;
using Records = std::vector<const Record*>;

inline bool is(const Record& event, EventKindName kind) {
  return is_event(event.kind(), kind);
}
inline std::string field(const Record& event, EventFieldName name) {
  return field_text(event_field(event, name));
}
// Returns the name of the event's object without its kind.
inline std::string subject_of(const Record& event) {
  return event.object().substr(event.object().find('/') + 1);
}
// Returns the events from `from` to `to`, both included.
std::span<const Record* const> between(const Records& events, std::int64_t from, std::int64_t to);

// A VM or a group without one, from its creation to its deletion and across its renames.
struct Role {
  std::string name;
  bool is_vm = false;
  const pb::Vm* row = nullptr;  // It is null if the role was deleted.
  Records events = {};          // They include those of its resources.
  std::vector<pb::Outage> outages = {};

  std::string object() const { return (is_vm ? "vm/" : "group/") + name; }
  // Returns true if the VM may have had more outages than it keeps.
  bool has_lost_outages() const;
};

class History {
 public:
  explicit History(const ClusterState& state, std::int64_t program_since = kNever);

  const ClusterState& state() const { return state_; }
  const Records& events() const { return events_; }
  const std::deque<Role>& roles() const { return roles_; }
  // Returns the role that had this name at that time, or null.
  const Role* role_named(const std::string& name, std::int64_t time) const;

  // Returns "An operator", or "The program" for what a program under test has done.
  std::string actor(std::int64_t time) const {
    return time >= program_since_ ? "The program" : "An operator";
  }

  // These convert between plain Unix times and the clock of events, which all other functions use.
  std::int64_t event_time(std::int64_t plain) const;
  std::int64_t plain_time(std::int64_t time) const;
  const Records& advances() const { return advances_; }

  // Returns the value of a numeric property at that time, if it is known. For a VM, its group and
  // its resource, `object` is the name that the VM has now.
  std::optional<std::uint64_t> value(const ObjectName& object, std::string_view property,
                                     std::int64_t time) const;
  Setting setting(const ObjectName& object, std::string_view property, std::int64_t time) const;
  Setting setting(std::string_view cluster_property, std::int64_t time) const;
  Duration cluster_value(std::string_view property, std::int64_t time) const;
  // `distance` is "SameSubnet" or "CrossSite".
  Duration detection_time(const std::string& distance, std::int64_t time) const;
  Duration detection_time(std::int64_t time) const;
  Duration lease_length(std::int64_t time) const;
  Duration role_lease_length(std::int64_t time) const;

  std::set<NodeId> voters(std::int64_t time) const;
  // Events before this time are gone. It is 0 if all are kept.
  std::int64_t horizon() const;
  bool was_up_at_horizon(NodeId node) const;
  // These return kNever if no such event follows. An eviction ends an absence as a join does.
  std::int64_t next_join(NodeId node, std::int64_t time) const;
  std::int64_t next_drain_end(NodeId node, std::int64_t time) const;

 private:
  Role& present_role(const std::string& name, std::int64_t time);
  void add_to_role(const Record& event);
  void index_properties();

  const ClusterState& state_;
  const std::int64_t program_since_;
  Records events_;
  Records advances_;
  std::vector<Duration> passed_;  // Element i is Cluster.passed_ns before advance i.
  std::deque<Role> roles_;
  // For each name, this says since when a role has had it. Null means that no role has.
  std::map<std::string, std::vector<std::pair<std::int64_t, Role*>>> holders_;
  std::map<std::tuple<ObjectKind, std::string, std::string>, Records> changes_;
  std::map<NodeId, Records> votes_;
  std::map<NodeId, Records> joins_;
  std::map<NodeId, const Record*> first_states_;
  std::map<NodeId, Records> drain_ends_;
};

}  // namespace failsim::incident
