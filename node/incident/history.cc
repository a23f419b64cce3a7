#include "node/incident/history.h"

#include <algorithm>
#include <iterator>

#include "cluster/property/value_words.h"
#include "cluster/state/leases.h"
#include "cluster/state/outages.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/votes.h"
#include "node/incident/phrases.h"

namespace failsim::incident {
namespace {

// Returns an empty name if the event concerns no role.
std::string role_name_in(const Record& event) {
  const std::string& object = event.object();
  if (object.starts_with("vm/") || object.starts_with("group/")) return subject_of(event);
  if (!object.starts_with("resource/")) return "";
  if (has_fields(event, {"group"})) return field(event, "group");
  const std::string prefix = "resource/" + vm_resource("");
  return object.starts_with(prefix) && !is(event, "renamed") ? object.substr(prefix.size()) : "";
}

std::int64_t first_time(const std::map<NodeId, Records>& events, NodeId node, std::int64_t from) {
  const auto found = events.find(node);
  if (found == events.end()) return kNever;
  const auto later = between(found->second, from, kNever);
  return later.empty() ? kNever : later.front()->wall_time_ns();
}

std::string value_text(const PropertySpec& spec, std::uint64_t value) {
  constexpr std::pair<std::string_view, Duration> kTimeUnits[] = {
      {"ms", kMillisecond}, {"s", kSecond}, {"minutes", 60 * kSecond}, {"hours", kHour}};
  for (const auto& [unit, length] : kTimeUnits) {
    if (spec.unit == unit && value != UINT32_MAX &&
        value < static_cast<std::uint64_t>(kNever / 2 / length)) {
      return span_text(static_cast<Duration>(value) * length);
    }
  }
  const std::string words =
      words_for_number(spec.name, spec.unit, static_cast<std::int64_t>(value));
  return words.empty() || spec.unit == "switch" ? std::to_string(value) : words;
}

}  // namespace

std::span<const Record* const> between(const Records& events, std::int64_t from, std::int64_t to) {
  const auto first = std::ranges::lower_bound(events, from, {}, &Record::wall_time_ns);
  return {first, std::ranges::upper_bound(first, events.end(), to, {}, &Record::wall_time_ns)};
}

bool Role::has_lost_outages() const {
  return std::ssize(outages) >= kOutagesKept &&
         (row == nullptr || row->downtime_ns() + added_downtime(*row, {}) > 0);
}

History::History(const ClusterState& state, std::int64_t program_since)
    : state_(state), program_since_(program_since) {
  for (const auto& [number, row] : state.events()) {
    const Record& event = *events_.emplace_back(row.get());
    if (is(event, "time-advanced")) advances_.push_back(&event);
    if (is(event, "drain-ended")) drain_ends_[event.node()].push_back(&event);
    if (is(event, "vote")) {
      NodeId member = state.names().find_node(field(event, "of"));
      for (const NodeId witness : kWitnesses) {
        if (field(event, "of") == node_name(witness)) member = witness;
      }
      votes_[member].push_back(&event);
    }
    if (is(event, "node-state")) first_states_.emplace(event.node(), &event);
    if (is(event, "node-evicted") ||
        (is(event, "node-state") && reason_code(event) == Why::PROCESS_JOINED)) {
      joins_[event.node()].push_back(&event);
    }
    add_to_role(event);
  }
  for (const pb::Vm* group : state.groups()) {
    Role& role = present_role(group->name(), 0);
    role.row = group;
    role.is_vm = !group->only_group();
    role.outages.assign(group->outages().begin(), group->outages().end());
  }
  passed_.assign(advances_.size() + 1, state.cluster().passed_ns());
  for (std::size_t i = advances_.size(); i-- > 0;) {
    passed_[i] = passed_[i + 1] -
                 static_cast<Duration>(event_field(*advances_[i], "by_ms").number()) * kMillisecond;
  }
  index_properties();
}

Role& History::present_role(const std::string& name, std::int64_t time) {
  auto& holders = holders_[name];
  if (holders.empty() || holders.back().second == nullptr) {
    holders.emplace_back(holders.empty() ? 0 : std::max(time, holders.back().first),
                         &roles_.emplace_back(Role{name}));
  }
  return *holders.back().second;
}

void History::add_to_role(const Record& event) {
  const std::string name = role_name_in(event);
  if (name.empty()) return;
  const std::int64_t time = event.wall_time_ns();
  const bool is_rename = is(event, "renamed");
  Role& role = present_role(is_rename ? field(event, "from") : name, time);
  role.events.push_back(&event);
  role.is_vm = role.is_vm || event.object().starts_with("vm/");
  if (!is_rename && !is(event, "vm-deleted") && !is(event, "group-deleted")) return;
  holders_[role.name].emplace_back(time, nullptr);
  role.name = name;
  if (is_rename) holders_[name].emplace_back(time, &role);
  role.outages.assign(event.context().outages().begin(), event.context().outages().end());
  if (!role.outages.empty() && role.outages.back().end_ns() == 0)
    role.outages.back().set_end_ns(time);
}

void History::index_properties() {
  for (const Record* event : events_) {
    std::optional<ObjectName> object =
        is(*event, "property") ? parse_object(event->object()) : std::nullopt;
    if (!object) continue;
    if (const Role* role = role_named(role_name_in(*event), event->wall_time_ns())) {
      object->name = object->kind == ObjectKind::kResource ? vm_resource(role->name) : role->name;
    }
    changes_[{object->kind, object->name, field(*event, "name")}].push_back(event);
  }
}

const Role* History::role_named(const std::string& name, std::int64_t time) const {
  const auto found = holders_.find(name);
  if (found == holders_.end()) return nullptr;
  const auto later = std::ranges::partition_point(
      found->second, [time](const auto& holder) { return holder.first <= time; });
  return later == found->second.begin() ? nullptr : std::prev(later)->second;
}

std::int64_t History::event_time(std::int64_t plain) const {
  if (plain == kNever) return kNever;
  const auto earlier = std::ranges::partition_point(advances_, [&](const Record* const& advance) {
    return advance->wall_time_ns() -
               passed_[static_cast<std::size_t>(&advance - advances_.data()) + 1] <=
           plain;
  });
  return plain + passed_[static_cast<std::size_t>(earlier - advances_.begin())];
}

// A time that an advance has skipped was computed afterwards, so it includes that advance.
std::int64_t History::plain_time(std::int64_t time) const {
  if (time == kNever) return kNever;
  const auto earlier = std::ranges::partition_point(advances_, [time](const Record* advance) {
    return advance->wall_time_ns() -
               static_cast<Duration>(event_field(*advance, "by_ms").number()) * kMillisecond <
           time;
  });
  return time - passed_[static_cast<std::size_t>(earlier - advances_.begin())];
}

std::optional<std::uint64_t> History::value(const ObjectName& object, std::string_view property,
                                            std::int64_t time) const {
  const auto changes = changes_.find({object.kind, object.name, std::string(property)});
  if (changes != changes_.end()) {
    if (const auto later = between(changes->second, time + 1, kNever); !later.empty()) {
      const Record::Context& context = later.front()->context();
      return context.has_previous() ? std::optional(context.previous()) : std::nullopt;
    }
  }
  if (!state_.has(object.kind, object.name)) return std::nullopt;
  return state_.property(object.kind, object.name, property).number();
}

Setting History::setting(const ObjectName& object, std::string_view property,
                         std::int64_t time) const {
  const std::optional<std::uint64_t> known = value(object, property, time);
  return {std::string(property), known ? value_text(*find(object.kind, property), *known) : ""};
}

Setting History::setting(std::string_view cluster_property, std::int64_t time) const {
  return setting({ObjectKind::kCluster, ""}, cluster_property, time);
}

Duration History::cluster_value(std::string_view property, std::int64_t time) const {
  const std::optional<std::uint64_t> known = value({ObjectKind::kCluster, ""}, property, time);
  return static_cast<Duration>(known ? *known : state_.cluster_dword(property));
}

Duration History::detection_time(const std::string& distance, std::int64_t time) const {
  return cluster_value(distance + "Delay", time) * cluster_value(distance + "Threshold", time) *
         kMillisecond;
}

Duration History::detection_time(std::int64_t time) const {
  return std::max(detection_time("SameSubnet", time),
                  state_.layout().sites > 1 ? detection_time("CrossSite", time) : 0);
}

Duration History::role_lease_length(std::int64_t time) const {
  return role_lease_length_for(detection_time(time),
                               cluster_value("LogElectionTimeout", time) * kMillisecond);
}

Duration History::lease_length(std::int64_t time) const {
  constexpr Duration kAlwaysIsolate = 2;
  if (cluster_value("ResiliencyLevel", time) != kAlwaysIsolate) return role_lease_length(time);
  return role_lease_length(time) + cluster_value("ResiliencyDefaultPeriod", time) * kSecond;
}

std::set<NodeId> History::voters(std::int64_t time) const {
  std::set<NodeId> voting = voters_of(state_);
  for (const auto& [member, changes] : votes_) {
    const auto later = between(changes, time + 1, kNever);
    if (later.empty()) continue;
    if (event_field(*later.front(), "weight").number() == 0) {
      voting.insert(member);
    } else {
      voting.erase(member);
    }
  }
  return voting;
}

std::int64_t History::horizon() const {
  return events_.empty() || events_.front()->number() <= 1 ? 0 : events_.front()->wall_time_ns();
}

bool History::was_up_at_horizon(NodeId node) const {
  if (const auto first = first_states_.find(node); first != first_states_.end())
    return field(*first->second, "from") == "Up";
  const pb::Node* row = state_.node(node);
  return row != nullptr && row->state() == pb::NODE_UP;
}

std::int64_t History::next_join(NodeId node, std::int64_t time) const {
  return first_time(joins_, node, time + 1);
}

std::int64_t History::next_drain_end(NodeId node, std::int64_t time) const {
  return first_time(drain_ends_, node, time);
}

}  // namespace failsim::incident
