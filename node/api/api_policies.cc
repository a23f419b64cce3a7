// The routes for placement policies, the cluster time that they use, and node maintenance.
#include <chrono>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "cluster/state/object_name.h"
#include "cluster/state/placement.h"
#include "node/api/api.h"
#include "node/api/declared_request.h"
#include "node/api/json_words.h"
#include "node/api/time_text.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

json::object clock(const ClusterState& state) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const Duration passed = state.cluster().passed_ns();
  return {{"time",
           rfc3339_utc(std::chrono::duration_cast<std::chrono::nanoseconds>(now).count() + passed)},
          {"advanced_ms", passed / kMillisecond}};
}

json::array rows_of(const ClusterState& state, const std::vector<Candidate>& candidates) {
  json::array rows;
  for (const Candidate& candidate : candidates) {
    rows.push_back(json::object{{"name", text(state.node(candidate.node)->name())},
                                {"will_do", candidate.excluded == Candidate::Exclusion::kNone},
                                {"reason", reason_of(candidate)},
                                {"vms", candidate.vms},
                                {"memory_free_bytes", candidate.memory_free}});
  }
  return rows;
}

}  // namespace

void Api::get_placement(const CallPtr& call) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
  after_read(call, [this, call] {
    const ClusterState& state = node_.state();
    const std::string name = state.vm_name(call->names[0]);
    const pb::Vm* const vm = state.group(name);
    if (vm == nullptr) return refuse(call, no_such_vm(name));
    const pb::Node* const owner = state.node(vm->owner());
    const auto candidates = Placement(state, name).candidates(name, assigned_memory(*vm));
    answer(call, json::object{
                     {"vm", name},
                     {"owner_node", owner == nullptr ? json::value(nullptr) : text(owner->name())},
                     {"nodes", rows_of(state, candidates)}});
  });
}

void Api::get_time(const CallPtr& call) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
  after_read(call, [this, call] { answer(call, clock(node_.state())); });
}

void Api::advance_time(const CallPtr& call) {
  std::optional<pb::Request> request = asked(call, "time advance");
  if (!request) return;
  ask(call, std::move(*request),
      [this, call](const pb::Reply&) { answer(call, clock(node_.state())); });
}

}  // namespace failsim::node
