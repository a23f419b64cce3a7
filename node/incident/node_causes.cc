// Follows what happened to nodes, networks and volumes, in the order of the events.
#include <algorithm>

#include "node/incident/inquiry.h"

namespace failsim::incident {
namespace {

// Returns the task that was evicting the node at this time, or null.
const pb::Task* eviction_task_at(const ClusterState& state, const std::string& node,
                                 std::int64_t time) {
  for (const auto& [id, task] : state.tasks()) {
    if (task->kind() == "evict" && task->object() == node && task->created_wall_ns() <= time &&
        (!task->complete() || time <= task->ended_wall_ns()))
      return &*task;
  }
  return nullptr;
}

}  // namespace

void Inquiry::follow_infrastructure(const Record& event) {
  const std::string& kind = event.kind();
  const std::int64_t time = event.wall_time_ns();
  if (event.context().is_reset()) requested(event, "").last_ns = time;
  if (event.context().is_cold_start()) cold_starts_.push_back(&event);
  if (is(event, "node-state")) {
    silences_.end(object_of(event.node()), time);
    if (field(event, "from") == "Up") describe_departure(follow_departure(event), event);
    if (field(event, "to") == "Up") follow_return(event);
  } else if (is(event, "node-paused")) {
    pauses_[event.node()].push_back(&event);
    if (event_field(event, "drain").flag()) drain_of(event);
  } else if (is(event, "drain-ended")) {
    Draft& drain = drain_of(event);
    const pb::Task* eviction = eviction_task_at(state_, object_of(event.node()), time);
    if (eviction == nullptr || eviction->result() != 0 || eviction->created_wall_ns() == time)
      quote(drain, event);
    drains_.end(object_of(event.node()), time);
  } else if (is(event, "node-resumed")) {
    const Episodes::Episode* drain = drains_.latest(object_of(event.node()), time);
    if (drain != nullptr && !drain->draft->steps.contains("node" + kind))
      quote(*drain->draft, event);
  } else if ((event.context().trigger() == pb::TRIGGER_DRAIN && kind.ends_with("-moves")) ||
             is(event, "group-cannot-leave")) {
    drain_of(event);  // The drain of a node that was paused has no event of its own.
  } else if (kind.starts_with("node-")) {
    follow_absent_node(event);
  } else if (kind.starts_with("interface-") || kind.starts_with("network-")) {
    follow_network(event);
  } else if (event.object().starts_with("volume/")) {
    follow_volume(event);
  } else if (is(event, "storage-silent") || is(event, "storage-silence-ended")) {
    follow_silence(event);
  } else if (is(event, "quorum-forced")) {
    quote(requested(event, " forced quorum."), event);
  } else if (is(event, "witness-unreachable")) {
    Verdict verdict;
    for (const NodeId witness : kWitnesses) {
      if (verdict.is_empty())
        verdict = blame_.for_silence(witness,
                                     blame_.before(time, 2 * history_.detection_time(time)), time);
    }
    quote(draft_for(verdict, "The witness became unreachable.", time), event);
  } else if (is(event, "property") && event.object().starts_with("resource/")) {
    const std::string property = field(event, "name");
    if (property.ends_with("Answer") || property == "FailingNodes")
      resource_settings_[event.object()].push_back(&event);
  }
}

Draft& Inquiry::follow_departure(const Record& event) {
  const Record::Context& context = event.context();
  const NodeId node = event.node();
  const std::int64_t time = event.wall_time_ns();
  const Duration detection = history_.detection_time(time);
  const Why::Code reason = reason_code(event);
  const bool is_dead =
      context.is_dead() || reason == Why::PROCESS_JOINED || reason == Why::PROCESS_DEAD;
  const std::int64_t seen = context.last_seen_ns() == 0
                                ? time
                                : std::min(history_.event_time(context.last_seen_ns()), time);
  const std::int64_t since =
      std::max(is_dead ? seen : std::min(seen, blame_.before(time, detection)),
               std::min(up_since_[node] + 1, time));
  const std::int64_t from =
      std::max(blame_.before(since, detection / 2), std::min(up_since_[node] + 1, time));

  Verdict verdict =
      is_dead ? blame_.for_exit(node, from, time) : blame_.for_silence(node, from, time);
  if (verdict.is_empty() && !is_dead) {
    verdict = reason == Why::HEARTBEATS_MISSED ? blame_.for_lost_quorum(from)
                                               : blame_.for_lost_lease(node, time);
  }
  const std::string name = subject_of(event);
  Draft* draft = nullptr;
  if (reason == Why::EVICTED) {
    const pb::Task* eviction = eviction_task_at(state_, object_of(node), time);
    const Episodes::Episode* drain = drains_.latest(object_of(node), time);
    const bool has_emptied_node =
        eviction != nullptr && drain != nullptr && drain->from >= eviction->created_wall_ns();
    draft = has_emptied_node ? drain->draft : &planned(event, " evicted " + name + ".");
  } else if (verdict.is_empty() && reason == Why::QUORUM_FORCED) {
    draft = &requested(event, " forced quorum.");
  } else if (verdict.is_empty() && context.has_left()) {
    draft = &planned(Cause::Kind::kOperator, name + " was asked to stop.", since);
  } else {
    draft = &draft_for(verdict,
                       context.is_cold_start() ? "Every node stopped."
                       : is_dead               ? "The process of " + name + " ended."
                                               : name + " became unreachable.",
                       since);
  }
  absences_.begin(object_of(node), since, *draft);
  return *draft;
}

std::vector<Setting> Inquiry::heartbeat_settings(const std::string& distance,
                                                 std::int64_t time) const {
  return {history_.setting(distance + "Threshold", time),
          history_.setting(distance + "Delay", time)};
}

std::vector<Setting> Inquiry::lease_settings(std::int64_t time) const {
  const Duration detection = history_.detection_time(time);
  std::vector<Setting> settings = heartbeat_settings(
      history_.detection_time("SameSubnet", time) == detection ? "SameSubnet" : "CrossSite", time);
  if (history_.lease_length(time) > history_.role_lease_length(time))
    settings.push_back(history_.setting("ResiliencyDefaultPeriod", time));
  return settings;
}

void Inquiry::describe_departure(Draft& draft, const Record& event) {
  if (field(event, "to") == "Up") return;
  const std::int64_t time = event.wall_time_ns();
  const Why reason = reason_of(event);
  if (event.context().has_left())
    return remark(draft, event, {"@ left the cluster.", event.object()});
  if (event.context().is_dead()) {
    return remark(draft, event,
                  {"@ [was|were] marked Down, because [its process|their processes] had ended.",
                   event.object()});
  }
  // The reason has the time that applied, which depends on the site of the leader.
  for (const std::string distance : {"SameSubnet", "CrossSite"}) {
    const bool is_across = state_.layout().are_apart(event.context().leader(), event.node());
    const Duration limit = history_.detection_time(distance, time);
    if (distance == "SameSubnet" && is_across &&
        limit == history_.detection_time("CrossSite", time))
      continue;
    if (reason.time_ns() != limit) continue;
    std::vector<Setting> settings = heartbeat_settings(distance, time);
    if (reason.code() != Why::HEARTBEATS_MISSED) return quote(draft, event, std::move(settings));
    const pb::EventRecord* next = state_.events().contains(event.number() + 1)
                                      ? state_.events().find(event.number() + 1)->second.get()
                                      : &event;
    const std::string outcome = is(*next, "node-isolated") ? "isolated." : "marked Down.";
    return remark(
        draft, event,
        {"@ missed # heartbeats and [was|were] " + outcome, event.object(), std::move(settings),
         std::to_string(history_.cluster_value(distance + "Threshold", time))});
  }
  if (reason.code() != Why::CUT_OFF) return quote(draft, event);
  quote(draft, event, {history_.setting("ClusSvcRegroupPruningTimeout", time)});
}

void Inquiry::follow_return(const Record& event) {
  const NodeId node = event.node();
  const std::int64_t time = event.wall_time_ns();
  up_since_[node] = time;
  Draft* draft = absences_.end(object_of(node), time);
  if (draft == nullptr) return;
  add_hindrances(*draft, node, time);
  const bool has_restarted = reason_code(event) == Why::PROCESS_JOINED;
  Remark back{has_restarted ? "@ started again and joined the cluster."
                            : "@ [was|were] reachable again and rejoined the cluster.",
              event.object()};
  const bool has_booted = has_restarted && draft->suspect != nullptr &&
                          draft->suspect->is_graceful && !draft->suspect->spares_computer;
  if (const auto quarantine = quarantined_at_.extract(node)) {
    back = {"@ rejoined the cluster after the quarantine.",
            event.object(),
            {history_.setting("QuarantineDuration", quarantine.mapped())}};
  } else if (const Duration reboot = history_.cluster_value("RebootTime", time) * kMillisecond;
             has_booted && reboot != 0 && time - draft->incident.start_ns >= reboot) {
    back.settings = {history_.setting("RebootTime", time)};
  }
  remark(*draft, event, back);
}

// Names the other faults and actions that kept the node away.
void Inquiry::add_hindrances(Draft& draft, NodeId node, std::int64_t time) {
  const std::int64_t since = absences_.latest(object_of(node), kNever)->from;
  for (const Suspect* other : blame_.active(since, time)) {
    const bool hinders = other->harm == Harm::kDelaysReturn || other->harm == Harm::kEndsProcess ||
                         other->harm == Harm::kFreezes || other->harm == Harm::kDisconnects;
    const std::int64_t start = history_.event_time(other->start);
    if (!hinders || start >= time || !other->affects(node, history_.plain_time(since) + 1) ||
        draft.named.contains(other)) {
      continue;
    }
    draft_of(*other).may_have_contributed = true;
    remark(draft, std::max(start, draft.incident.start_ns), {other->cause.text, object_of(node)})
        .step.text = "In addition: " + other->cause.text;
  }
}

void Inquiry::follow_absent_node(const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const std::string node = object_of(event.node());
  if (is(event, "node-quarantined")) quarantined_at_[event.node()] = time;
  if (is(event, "node-quarantine-cleared")) quarantined_at_.erase(event.node());
  Draft* draft = absences_.at(node, kNever);
  if (is(event, "node-quarantined")) {
    // If the node has restarted unnoticed, the event of its departure comes after this one.
    if (draft == nullptr) {
      draft = &draft_for(blame_.for_exit(event.node(), time, time),
                         "The process of " + subject_of(event) + " ended.", time);
    }
    remark(*draft, event,
           {"@ [was|were] quarantined for failing too often within an hour.",
            node,
            {history_.setting("QuarantineThreshold", time),
             history_.setting("QuarantineDuration", time)}});
  }
  if (draft == nullptr) return;
  if (is(event, "node-not-isolated") && reason_code(event) == Why::ISOLATION_EXPIRED) {
    remark(*draft, event,
           {"@ did not return in time, so the isolation ended.",
            node,
            {history_.setting("ResiliencyDefaultPeriod", absences_.latest(node, kNever)->from)}});
  } else if (is(event, "node-fenced") || is(event, "node-quarantine-cleared") ||
             is(event, "node-evicted")) {
    quote(*draft, event);
  }
  if (is(event, "node-evicted")) absences_.end(node, time);
}

Draft& Inquiry::drain_of(const Record& event) {
  const NodeId node = event.node();
  const std::int64_t time = event.wall_time_ns();
  if (Draft* known = drains_.at(object_of(node), time)) return *known;
  // Only the event that pauses a node says whether it does so for a stop, and an older one does
  // not. A node that is stopped as soon as such a drain ends was drained for that stop.
  const bool is_of_its_own = is(event, "node-paused") && !event.context().request_id().empty() &&
                             !event.context().is_for_shutdown();
  const std::int64_t end = std::min(history_.next_drain_end(node, time), now_);
  const Verdict stop =
      is_of_its_own ? Verdict() : blame_.for_exit(node, time, blame_.after(end, kSecond));
  const bool is_for_stop = !stop.causes.empty() && stop.causes.front()->is_graceful;
  // The eviction of a node that still has roles begins with a forced drain.
  std::string deed = " drained ";
  if (const pb::Task* eviction = eviction_task_at(state_, object_of(node), time))
    deed = eviction->complete() && eviction->result() == 0 ? " evicted " : " asked to evict ";
  Draft& draft =
      is_for_stop ? draft_of(*stop.causes.front()) : planned(event, deed + name_of(node) + ".");
  if (!is_for_stop && !event.context().is_reset()) draft.incident.cause.object = object_of(node);
  draft.incident.start_ns = std::min(draft.incident.start_ns, time);
  drains_.begin(object_of(node), time, draft);
  return draft;
}

const Episodes::Episode* Inquiry::absence_behind(const Record& event) const {
  if (const auto loss = state_.events().find(event.context().caused_by());
      loss != state_.events().end()) {
    return absences_.latest(object_of(loss->second->node()), loss->second->wall_time_ns());
  }
  return reason_code(event) == Why::OWNER_GONE
             ? absences_.latest("node/" + field(event, "from"), event.wall_time_ns())
             : nullptr;
}

Draft& Inquiry::cause_of_silence(NodeId node, std::int64_t from, std::int64_t to) {
  Verdict verdict = blame_.for_harm(Harm::kStallsVolume, node, nullptr, from, to);
  if (verdict.is_empty()) verdict = blame_.for_silence(node, from, to);
  return draft_for(verdict, "Shared storage did not answer.", from);
}

void Inquiry::follow_silence(const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const std::string node = object_of(event.node());
  if (is(event, "storage-silence-ended")) {
    if (Draft* draft = silences_.end(node, time)) quote(*draft, event);
    return;
  }
  const std::int64_t since =
      time - static_cast<Duration>(event_field(event, "for_ms").number()) * kMillisecond;
  Draft& draft = cause_of_silence(event.node(), since, time);
  silences_.begin(node, since, draft);
  quote(draft, event, {history_.setting("GuestWaitThreshold", time)});
}

void Inquiry::follow_network(const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const std::string network = field(event, "network");
  const std::string interface = event.object() + "/" + network;
  if (event.kind().ends_with("-up")) {
    if (Draft* draft = networks_.end(interface, time)) quote(*draft, event);
    return;
  }
  Verdict verdict = blame_.for_interface(event.node(), state_.names().find_network(network), time);
  if (verdict.is_empty()) verdict = blame_.for_lost_lease(event.node(), time);
  Draft& draft = draft_for(verdict, "Heartbeats were lost on " + network + ".", time);
  networks_.begin(interface, time, draft);
  quote(draft, event, heartbeat_settings("SameSubnet", time));
}

Draft* Inquiry::broken_network_of(NodeId node, std::int64_t time) const {
  for (const std::string& object : {object_of(node), std::string("cluster")}) {
    const Episodes::Episode* latest = nullptr;
    for (NetworkId id = 1; id <= state_.layout().networks; ++id) {
      const auto* episode =
          networks_.first_within(object + "/" + state_.names().network(id), time, time);
      if (episode != nullptr && (latest == nullptr || episode->from > latest->from))
        latest = episode;
    }
    if (latest != nullptr) return latest->draft;
  }
  return nullptr;
}

// Returns the latest departure or drain of these nodes.
Draft* Inquiry::incident_of_nodes(const std::vector<std::string>& nodes, std::int64_t time) {
  const Episodes::Episode* latest = nullptr;
  for (const std::string& node : nodes) {
    for (const Episodes* episodes : {&drains_, &absences_}) {
      const Episodes::Episode* episode = episodes->latest("node/" + node, time);
      if (episode != nullptr && (latest == nullptr || episode->from > latest->from))
        latest = episode;
    }
  }
  return latest == nullptr ? nullptr : latest->draft;
}

void Inquiry::follow_volume(const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const std::string name = subject_of(event);
  if (is(event, "volume-removed")) volumes_.end(name, time);
  if (is(event, "renamed")) {
    if (Draft* draft = volumes_.end(field(event, "from"), time)) volumes_.begin(name, time, *draft);
  }
  if (has_fields(event, {"of"})) {
    if (Draft* draft = incident_of_nodes({field(event, "of")}, time)) quote(*draft, event);
  }
  if (!is(event, "volume-state")) return;
  if (field(event, "to").starts_with("Active")) {
    if (Draft* draft = volumes_.end(name, time)) {
      remark(*draft, event,
             {"@ [was|were] usable again.",
              event.object(),
              {history_.setting({ObjectKind::kVolume, name}, "PauseTime", time)}});
    }
    return;
  }
  Draft* draft = volumes_.at(name, kNever);
  if (draft == nullptr) {
    const Why reason = reason_of(event);
    draft = incident_of_nodes({reason.nodes().begin(), reason.nodes().end()}, time);
    if (reason.code() == Why::VOLUMES_BALANCED || reason.code() == Why::VOLUME_FOLLOWS_GROUP) {
      draft =
          &planned(Cause::Kind::kCluster, "The cluster moved the coordinators of volumes.", time);
    }
    if (draft == nullptr && event.context().is_requested()) {
      draft = field(event, "to") == "Paused"
                  ? &planned(event, " made " + name + " change its coordinator node.")
                  : &requested(event, " made " + name + " unavailable.");
    }
    if (draft == nullptr) draft = &draft_for(Verdict(), name + " became unusable.", time);
    volumes_.begin(name, time, *draft);
  }
  quote(*draft, event);
}

Draft& Inquiry::cause_of_lost_lease(NodeId node, std::int64_t time, const std::string& symptom) {
  const Verdict verdict = blame_.for_lost_lease(node, time);
  Draft* absent = absences_.at(object_of(node), time);
  if (absent != nullptr && !verdict.is_quorum_loss) return *absent;
  return draft_for(verdict, symptom, time);
}

void Inquiry::follow_local_events() {
  for (const auto& [node, events] : evidence_.local_events) {
    for (const LocalEvent& event : events) {
      if (event.id != kQuorumLost || event.wall_time_ns > now_) continue;
      remark(cause_of_lost_lease(node, event.wall_time_ns, kQuorumSymptom), event.wall_time_ns,
             {"@ reported that [it|they] could not reach a quorum.", object_of(node)});
    }
  }
}

}  // namespace failsim::incident
