#include "tools/scenario/run/view.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/outages.h"
#include "cluster/state/resource_view.h"
#include "cluster/vm/vm_state.h"
#include "cluster/windows_log/catalog.h"
#include "cluster/windows_log/event_match.h"
#include "tools/scenario/model_field.h"

namespace failsim::scenario {
namespace {

std::string flag(bool value) {
  return value ? "true" : "false";
}

std::string job_state_text(std::uint32_t number) {
  const auto state = job_state_of(number);
  return state ? std::string(failsim::name(*state)) : "none";
}

// The HTTP API accepts the name of an object in any letter case.
std::string stored_name(const ClusterState& state, const ObjectName& object) {
  if (object.kind == ObjectKind::kVm || object.kind == ObjectKind::kGroup)
    return state.vm_name(object.name);
  return object.kind == ObjectKind::kResource ? resource_called(state, object.name) : object.name;
}

}  // namespace

bool View::has_led_node() const {
  return std::ranges::any_of(cluster_.nodes(),
                             [this](NodeId node) { return cluster_.has_quorum(node); });
}

void View::update(Time now) {
  const auto reaches_majority = [this](NodeId node) { return cluster_.reaches_majority(node); };
  const bool has_leader = has_led_node();
  quorum_.update(now, has_leader,
                 has_leader || (quorum_.has_quorum() &&
                                std::ranges::any_of(cluster_.nodes(), reaches_majority)));
  const auto is_up = [this](const std::string& name) {
    const pb::Node* node = state() == nullptr ? nullptr : state()->find_node(name);
    return node != nullptr && node->state() == pb::NODE_UP;
  };
  events_.count_lost_nodes(quorum_.has_quorum(), is_up, [this](const std::string& name) {
    return cluster_.has_quorum(cluster_.names().find_node(name));
  });
}

void View::count(const pb::EventRecord& event) {
  std::vector<std::uint64_t> ids;
  for (const WindowsEvent* written : windows_events_of(event)) ids.push_back(written->id);
  events_.add(event.kind(), std::move(ids), event.object(), event_match::is_late_removal(event));
}

std::string View::names_of(std::string_view subject) const {
  const model::Snapshot snapshot{*state()};
  std::string names;
  for (const model::Object& one : model::find_class(subject)->list(snapshot)) {
    if (!is_core_object(std::string(subject) + "/" + one.key)) names += one.key + '\n';
  }
  return names;
}

void View::answered(const pb::Reply& reply, const std::string& label) {
  answer_ = reply;
  if (reply.code() == 0 && reply.task() != 0) tasks_[label] = tasks_["last"] = reply.task();
}

std::string View::task_number(const std::string& word) const {
  const auto task = tasks_.find(word);
  return task == tasks_.end() ? word : std::to_string(task->second);
}

std::string View::node_or_none(NodeId node) const {
  return node == kNoNode ? "none" : cluster_.names().node(node);
}

Look View::values() const {
  return [this](const std::string& subject, const std::string& object, const std::string& field) {
    return look(subject, object, field);
  };
}

View::Text View::look(std::string_view subject, const std::string& object,
                      std::string_view field) const {
  if (subject == "fault") return flag(faults_->is_active(object));
  if (subject == "answer") return look_at_answer(field);
  if (subject == "event") return events_.look(object, field);
  if (object == kEveryObject && field.empty()) {
    return state() == nullptr ? std::nullopt : Text(names_of(subject));
  }
  const Field* const known = find_field(subject, field);
  if (known == nullptr) return std::nullopt;
  if (known->is_virtual_only) return cluster_.internal_field(object, field);
  if (known->of != nullptr) {
    if (state() == nullptr) return std::nullopt;
    return read_field(*known, cluster_.snapshot_for(*known),
                      subject == "task" ? task_number(object) : object);
  }
  if (subject == "node") return look_at_node(object, field);
  if (subject == "cluster" && field == "leader") return node_or_none(cluster_.leader());
  if (subject == "cluster" && field == "quorum") return flag(quorum_.has_quorum());
  if (state() == nullptr) return std::nullopt;
  if (subject == "vm") return look_at_vm(object, field);
  if (subject == "migration") return look_at_migration(object, field);
  return subject == "property" ? look_at_property(object) : std::nullopt;
}

View::Text View::look_at_vm(const std::string& vm, std::string_view field) const {
  const pb::Vm* row = state()->vm(vm);
  if (row == nullptr) return std::nullopt;
  if (field == "boot") return std::to_string(row->boots());
  if (field == "ready") return flag(cluster_.has_ready_program(*row));
  if (field == "restarts") return std::to_string(row->restarts());
  if (field == "downtime") return look_at_downtime(*row);
  const NodeId where = cluster_.executes_on(*row);
  if (field == "executing") return flag(where != kNoNode);
  if (field == "executes_on") return node_or_none(where);
  if (field != "counter") return std::nullopt;
  return std::to_string(where == kNoNode ? 0 : cluster_.counter_of(*row));
}

// The replicated state learns of an outage late, and not at all without quorum. While it shows a
// running VM, only the owner node can confirm that no downtime is missing.
View::Text View::look_at_downtime(const pb::Vm& vm) const {
  const std::int64_t now = cluster_.snapshot_for(*find_field("vm", "downtime")).now();
  Duration downtime = downtime_of(vm, now + state()->cluster().passed_ns());
  if (open_outage(vm) == nullptr && vm_state_of(vm.state()) == VmState::kRunning &&
      vm.want() == pb::GUEST_RUNNING) {
    const std::optional<Duration> measured = cluster_.measured_downtime(vm);
    if (!measured) return std::nullopt;
    downtime = std::max(downtime, *measured);
  }
  // Rounding up keeps the shortest blackout from reading as no downtime.
  return exact_duration((downtime + kMillisecond - 1) / kMillisecond * kMillisecond);
}

// The replicated state learns the number of rounds only at the end of a phase.
View::Text View::look_at_migration(const std::string& vm, std::string_view field) const {
  if (state()->vm(vm) == nullptr) return std::nullopt;
  const pb::Task* task = state()->last_migration(vm);
  if (task == nullptr) return std::nullopt;
  const pb::MigrationJob& job = task->job();
  if (field == "round")
    return std::to_string(std::max(job.statistics().rounds(), cluster_.rounds_sent(*task)));
  if (field == "not_converging") return flag(!job.statistics().not_converging().empty());
  if (field == "digest") return std::string(kDigests[job.statistics().digest()]);
  return std::nullopt;
}

View::Text View::look_at_node(const std::string& name, std::string_view field) const {
  const NodeId node = cluster_.names().find_node(name);
  if (field == "running") return flag(cluster_.status_of(node).is_running);
  if (field == "computer") return std::string(cluster_.computer(node).state_name());
  if (field == "pings") return flag(cluster_.computer(node).answers_ping);
  if (field == "service") {
    return std::string(cluster_.computer(node).service_state_name(
        state() == nullptr ? nullptr : state()->node(node)));
  }
  if (field == "leads") return flag(node != kNoNode && cluster_.leader() == node);
  if (field == "quorum") return flag(cluster_.has_quorum(node));
  return std::nullopt;
}

View::Text View::look_at_answer(std::string_view field) const {
  if (field == "code") return code_name(static_cast<Code>(answer_.code()));
  if (field == "return_value") return std::to_string(answer_.return_value());
  if (field == "job_state") return job_state_text(answer_.job_state());
  return std::nullopt;
}

// "web/StartMemory", "vm/web/StartMemory", "cluster/SameSubnetDelay".
View::Text View::look_at_property(const std::string& path) const {
  const std::size_t last = path.rfind('/');
  if (last == std::string::npos) return std::nullopt;
  std::optional<ObjectName> object = parse_object(path.substr(0, last));
  if (object) object->name = stored_name(*state(), *object);
  if (!object || !state()->has(object->kind, object->name)) return std::nullopt;
  const PropertySpec* spec = find(object->kind, path.substr(last + 1));
  if (spec == nullptr) return std::nullopt;
  return to_text(state()->property(object->kind, object->name, spec->name));
}

}  // namespace failsim::scenario
