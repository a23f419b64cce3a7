#include "tools/scenario/session_journal.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "cluster/fault/describe.h"
#include "cluster/fault/effect_traits.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {
namespace {

using Note = incident::ActionNote;
using Kind = incident::Action::Kind;

// The processes that perform one command write their notes within this time.
constexpr Duration kSameMoment = kSecond / 2;

// A fault, as all the processes that perform it have noted it.
struct NotedFault {
  std::string line;
  std::set<NodeId> nodes = {};
  std::set<fault::Link> links = {};
  std::int64_t start_ns = 0;
  std::int64_t end_ns = kNever;
};

bool depends_on_the_moment(const fault::Members& members) {
  using enum fault::Members::Role;
  return members.role != kNames && members.role != kAll && members.role != kVolume;
}

fault::Members members_of(const std::set<NodeId>& ends, const ClusterNames& names) {
  if (ends.contains(fault::kVolumeEnd)) return {fault::Members::Role::kVolume, {}};
  fault::Members members;
  for (const NodeId node : ends) members.names.push_back(names.node(node));
  return members;
}

// A role such as "leader" may mean another node in the replay, so it is replaced by what it hit.
fault::Selector named_targets(const fault::Order& order, const NotedFault& noted,
                              const ClusterNames& names) {
  fault::Selector on = order.on;
  if (!depends_on_the_moment(on.from) && !depends_on_the_moment(on.to)) return on;
  if (order.kind->place == fault::Place::kNode) on.from = members_of(noted.nodes, names);
  if (noted.links.empty()) return on;
  std::set<NodeId> from;
  std::set<NodeId> to;
  for (const auto& [source, target] : noted.links) {
    from.insert(source);
    to.insert(target);
  }
  if (on.both_ways) {
    // The two sides of such a selector are the peers of one end, and the peers of those.
    const auto peers_of = [&noted](NodeId end) {
      std::set<NodeId> peers;
      for (const auto& [source, target] : noted.links) {
        if (source == end) peers.insert(target);
      }
      return peers;
    };
    to = peers_of(*from.begin());
    from = peers_of(*to.begin());
  }
  return {members_of(from, names), true, on.both_ways, members_of(to, names)};
}

class JournalReader {
 public:
  JournalReader(const incident::ActionLog& journal, const ClusterNames& names,
                std::int64_t since_ns)
      : names_(names), since_ns_(since_ns), notes_(journal.notes().begin(), journal.notes().end()) {
    std::ranges::stable_sort(notes_, {}, [](const Note& note) { return note.action.start_ns; });
    incident::Evidence evidence;
    journal.add_to(evidence);
    for (const incident::Action& action : evidence.actions)
      actions_.emplace(action.kind, action.start_ns);
  }

  std::vector<Intervention> read() && {
    for (at_ = 0; at_ < notes_.size(); ++at_) take(notes_[at_]);
    std::ranges::stable_sort(read_, {}, &Intervention::time_ns);
    return std::move(read_);
  }

 private:
  struct ActiveFault {
    std::string label;  // It is empty if the fault has no step.
    fault::Order order;
    NotedFault noted;
    bool is_by_failpoint = false;
  };

  void take(const Note& note) {
    switch (note.what) {
      case Note::What::kBegan:
        return note.action.kind == Kind::kFault ? begin_fault(note) : take_action(note);
      case Note::What::kHealed:
        return end_fault(note.action.fault);
      case Note::What::kThawed:
        return end_fault(id_of_freeze(note.node));
      case Note::What::kAskedToStart:
        return start_node(note.node, note.action.line);
      case Note::What::kStarted:
        return follow_start(note.node);
      case Note::What::kTruncated:
        return add({.remark = "Some notes on faults and on actions of operators are gone."});
      case Note::What::kDescribed:
      case Note::What::kFired:
        return;
    }
  }

  std::int64_t now() const { return notes_[at_].action.start_ns; }
  static std::uint64_t id_of_freeze(NodeId node) { return UINT64_MAX - node; }

  void add(Intervention intervention) {
    if (now() != 0 && now() < since_ns_) return;
    intervention.time_ns = now();
    for (const auto& [node, condition] : stopped_) intervention.absent.insert(node);
    for (const auto& [id, fault] : faults_) {
      if (fault.order.kind->costs != fault::Costs::kNothing)
        intervention.absent.insert(fault.noted.nodes.begin(), fault.noted.nodes.end());
      for (const auto& [from, to] : fault.noted.links) intervention.impaired.insert({from, to});
    }
    intervention.impaired.insert(intervention.absent.begin(), intervention.absent.end());
    read_.push_back(std::move(intervention));
  }

  // ---- Computers ----

  void take_action(const Note& note) {
    const Kind kind = note.action.kind;
    // The log has dropped what another action explains, such as the exit of a killed process.
    if (!actions_.contains({kind, now()})) return;
    if (kind == Kind::kStopCluster || kind == Kind::kClusterLost || kind == Kind::kRestore)
      return stop_cluster(kind);
    if (kind == Kind::kFreeze) return freeze(note);
    if (kind == Kind::kExit &&
        (note.node == fault::kVolumeEnd || note.action.line.starts_with("exited"))) {
      return add(
          {.remark = "The process of " +
                     (note.node == fault::kVolumeEnd ? "the volume" : names_.node(note.node)) +
                     " " + note.action.line + ", and the scenario does not repeat that."});
    }
    const std::string name = names_.node(note.node);
    const std::string subject = subject_text("node", name);
    stopped_[note.node] =
        is_witness(note.node)
            ? ""
            : subject + (kind == Kind::kStopService ? ".service == Stopped" : ".computer == Off");
    if (kind != Kind::kStop && kind != Kind::kRestart && kind != Kind::kStopService)
      return add({.effect = Do{{"node kill", {name}, {}}, Do::Answer::kAccepted, ""}});
    if (is_part_of_start(note.node)) return stopped_[note.node].clear();
    // The stop has happened, so the quorum must not refuse it. Other steps may overlap with it.
    Action stop{kind == Kind::kRestart ? "node restart" : "node stop", {name}, {{"--force", ""}}};
    if (kind == Kind::kStopService) stop.options["--service"] = "";
    add({.effect = Do{stop, Do::Answer::kAny, ""}, .stops = note.node});
  }

  // A start that forces or prevents quorum first ends a service that is running.
  bool is_part_of_start(NodeId node) const {
    const auto start = std::find_if(
        notes_.begin() + static_cast<std::ptrdiff_t>(at_), notes_.end(), [node](const Note& note) {
          return note.what == Note::What::kAskedToStart && note.node == node;
        });
    return start != notes_.end() && !start->action.line.empty() &&
           start->action.start_ns < now() + kSameMoment;
  }

  // The step does not wait, because the node may need the later steps to come Up.
  void start_node(NodeId node, const std::string& option) {
    const auto stop = stopped_.extract(node);
    Action start{"node start", {names_.node(node)}, {{"--no-wait", ""}}};
    if (!option.empty()) start.options[option] = "";
    for (auto& [id, fault] : faults_) {
      if (!fault.order.kind->lasts) fault.noted.nodes.erase(node);
    }
    add({.effect = Do{start, Do::Answer::kAny, ""},
         .condition = stop.empty() ? "" : stop.mapped()});
  }

  void follow_start(NodeId node) {
    const bool was_stopped = stopped_.erase(node) != 0;
    if (std::exchange(is_down_, false))
      return add({.effect = Do{{"up", {}, {}}, Do::Answer::kAny, ""}});
    if (was_stopped) add({});
  }

  void stop_cluster(Kind kind) {
    faults_.clear();
    stopped_.clear();
    // The journal of a restored cluster ends where the snapshot was saved.
    if (kind == Kind::kRestore) return add({.remark = "The restore of a snapshot is left out."});
    is_down_ = true;
    add({.effect = Do{{"down", {}, {}}, Do::Answer::kAccepted, ""},
         .remark = kind == Kind::kClusterLost ? "All processes of the cluster ended unexpectedly. "
                                                "The scenario stops them in order."
                                              : ""});
  }

  // ---- Faults ----

  // Only the preparation of a scenario states the purpose of a freeze.
  void freeze(const Note& note) {
    if (!note.action.line.empty()) return;
    NotedFault noted{"freeze " + node_name(note.node), {note.node}, {}, now()};
    for (std::size_t i = at_; i < notes_.size() && noted.end_ns == kNever; ++i) {
      if (notes_[i].what == Note::What::kThawed && notes_[i].node == note.node)
        noted.end_ns = notes_[i].action.start_ns;
    }
    inject(id_of_freeze(note.node), noted, false);
  }

  void begin_fault(const Note& first) {
    const std::uint64_t id = first.action.fault;
    if (faults_.contains(id)) return;
    NotedFault noted{first.action.line, {}, {}, now()};
    for (std::size_t i = at_; i < notes_.size() && noted.end_ns == kNever; ++i) {
      const Note& note = notes_[i];
      if (note.what == Note::What::kBegan && note.action.kind == Kind::kStopCluster) break;
      if (note.action.fault != id) continue;
      if (note.what == Note::What::kHealed) noted.end_ns = note.action.start_ns;
      if (note.what == Note::What::kDescribed) noted.line = note.action.line;
      noted.nodes.insert(note.action.nodes.begin(), note.action.nodes.end());
      noted.links.insert(note.action.links.begin(), note.action.links.end());
    }
    inject(id, noted, first.is_by_failpoint);
  }

  void inject(std::uint64_t id, const NotedFault& noted, bool is_by_failpoint) {
    Result<fault::Order> parsed = fault::parse_order(noted.line, names_);
    if (!parsed)
      return add(
          {.remark = "The fault \"" + noted.line + "\" is not one that this failsim knows."});
    ActiveFault& fault =
        faults_[id] = {"", parsed.take(), noted, is_by_failpoint && has_failpoint_};
    if (now() < since_ns_) {
      if (noted.end_ns < since_ns_ || now() + fault.order.lease < since_ns_) return;
      return read_.push_back({.time_ns = since_ns_,
                              .remark = "The fault \"" + noted.line +
                                        "\" began before the recording, and is left out."});
    }
    if (fault.is_by_failpoint) return add({});
    has_failpoint_ = has_failpoint_ || fault.order.kind->place == fault::Place::kPoint;
    fault.label = "fault-" + std::to_string(++injected_);
    fault::Order order = fault.order;
    order.on = named_targets(order, noted, names_);
    order.survivable = false;
    // A client may have renewed the lease.
    if (noted.end_ns != kNever && noted.end_ns - now() > order.lease + kSameMoment)
      order.lease =
          std::min(fault::kMaximumLease, ((noted.end_ns - now()) / kSecond + 2) * kSecond);
    // A scenario never reports a power failure to the other nodes, but a session does so by
    // default.
    std::string remark;
    if (fault_to_inject(order) != order && order.kind->effect == fault::Effect::kPowerOff) {
      order.kind = fault::find_kind("kill");  // It has the same parameters.
    } else if (fault_to_inject(order) != order) {
      remark = "The fault \"" + noted.line +
               "\" was reported to the other nodes at once. In the scenario, they notice only the "
               "missed heartbeats.";
    }
    add({.effect = Inject{order, fault.label}, .remark = remark});
  }

  void end_fault(std::uint64_t id) {
    const auto ended = faults_.extract(id);
    if (ended.empty()) return;
    const ActiveFault& fault = ended.mapped();
    const bool has_expired =
        std::abs(now() - fault.noted.start_ns - fault.order.lease) < kSameMoment;
    if (fault.noted.start_ns < since_ns_ || has_expired ||
        fault::is_over_at_once(*fault.order.kind))
      return add({});
    if (!fault.label.empty()) return add({.effect = Heal{fault.label}});
    // What a failpoint has injected has no label, so a scenario can heal it only with all faults.
    const auto ends_now = [this](const auto& other) {
      return other.second.noted.end_ns < now() + kSameMoment;
    };
    if (std::ranges::all_of(faults_, ends_now)) return add({.effect = Heal{""}});
    if (fault.order.kind->lasts) {
      return add(
          {.remark = "A failpoint caused the fault \"" + fault.noted.line +
                     "\", which was healed early. In the scenario, it lasts until it expires."});
    }
    for (const NodeId node : fault.noted.nodes) start_node(node, "");
  }

  const ClusterNames& names_;
  const std::int64_t since_ns_;
  std::vector<Note> notes_;
  std::set<std::pair<Kind, std::int64_t>> actions_;
  std::size_t at_ = 0;
  std::vector<Intervention> read_;
  std::map<std::uint64_t, ActiveFault> faults_;
  std::map<NodeId, std::string> stopped_;  // The value is the condition that the stop has ended.
  std::size_t injected_ = 0;
  bool has_failpoint_ = false;
  bool is_down_ = false;
};

}  // namespace

std::vector<Intervention> interventions_in(const incident::ActionLog& journal,
                                           const ClusterNames& names, std::int64_t since_ns) {
  return JournalReader(journal, names, since_ns).read();
}

bool stops_cluster(const Intervention& intervention) {
  const Do* done = intervention.effect ? std::get_if<Do>(&*intervention.effect) : nullptr;
  return done != nullptr && done->action.verb == "down";
}

}  // namespace failsim::scenario
