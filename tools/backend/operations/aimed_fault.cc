#include "tools/backend/operations/aimed_fault.h"

#include <random>
#include <thread>
#include <utility>

#include "tools/backend/client/control.h"
#include "tools/backend/client/tasks.h"

namespace failsim::cli {

AimedFault::AimedFault(Client& client, std::string vm, fault::MigrationFault fault)
    : client_(client),
      vm_(std::move(vm)),
      fault_(std::move(fault)),
      injector_(faults_of(client, "failsim migrate", std::random_device()())),
      names_(names_with_networks(client)) {
  // Any two members can stand in for the nodes of the migration.
  const std::vector<NodeId> nodes = client_.directory().nodes();
  const Result<fault::Order> order =
      fault_.order(names_, {nodes.front(), nodes.back(), nodes.front()});
  if (!order) fail(order.error());
  injector_->check(order.value());
  const json::object row = client_.get("/v1/vms/" + percent_encoded(vm_)).as_object();
  job_under_way_ = number_in(row, "job_id");
  const std::string state = enum_name_in(row, "state");
  if (state == "TurnedOff" || state == "Saved") {
    fail(fault_.never_struck(vm_ + " is " + state + ", so it cannot be live-migrated."));
  }
  if (!fault_.breakpoint) return;
  auto created = BreakpointFile::create(client_.directory().path().string(), text_in(row, "vm_id"),
                                        *fault_.breakpoint);
  if (!created) fail(created.error());
  breakpoint_ = created.take();
  if (!is_armed_in_simulation()) return;
  vm_id_ = plain(row.at("vm_id"));
  command_supervisor(client_.directory(),
                     {{"command", "fault-aim"},
                      {"vm_id", vm_id_},
                      {"line", fault_.line},
                      {"phase", static_cast<std::uint32_t>(fault_.breakpoint->phase)},
                      {"percent", fault_.breakpoint->percent}});
}

NodeId AimedFault::node_in(const json::object& row, const char* key) const {
  return client_.directory().member_named(text_in(row, key)).value_or(kNoNode);
}

std::optional<BreakpointHit> AimedFault::poll_breakpoint(std::uint64_t job) {
  if (is_armed_in_simulation()) {
    simulated_strike_ =
        command_supervisor(client_.directory(), {{"command", "fault-struck"}, {"vm_id", vm_id_}});
    if (simulated_strike_.empty()) return std::nullopt;
    return BreakpointHit{job, kNoNode, kNoNode, fault_.breakpoint.value()};
  }
  constexpr int kChecksBetweenReads = 100;
  for (int i = 0; breakpoint_ != nullptr && i < kChecksBetweenReads; ++i) {
    if (const auto hit = breakpoint_->hit(); hit && hit->job == job) return hit;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return std::nullopt;
}

BreakpointHit AimedFault::await_hit(std::uint64_t job,
                                    const std::function<void(const json::object&)>& waiting) {
  if (job == 0) fail(fault_.missed(vm_));
  while (true) {
    if (const auto hit = poll_breakpoint(job)) return *hit;
    const json::object migration = migration_of_job(client_, vm_, job);
    // A simulation may have struck during that read.
    if (const auto hit = is_armed_in_simulation() ? poll_breakpoint(job) : std::nullopt)
      return *hit;
    const fault::Breakpoint now{
        static_cast<MigrationState>(enum_value_in(migration, "migration_state")),
        static_cast<std::uint32_t>(number_in(migration, "migration_progress"))};
    if (flag_in(migration, "is_complete")) {
      Error error = fault_.missed(vm_);
      const json::object ended = ended_migration(client_, vm_, job);
      error.message += " " + migration_error(ended).message;
      fail(error);
    }
    if (!fault_.breakpoint) return {job, node_in(migration, "from"), node_in(migration, "to"), now};
    if (now.phase > fault_.breakpoint->phase) fail(fault_.missed(vm_));
    if (waiting) waiting(migration);
    client_.clock().wait_for_change({});
  }
}

Strike AimedFault::strike(std::uint64_t job,
                          const std::function<void(const json::object&)>& waiting) {
  const BreakpointHit hit = await_hit(job, waiting);
  if (is_armed_in_simulation()) {
    control::InjectedFault injected = simulated_fault(simulated_strike_, {}, names_);
    injected.order = injected.parts.front().order;
    return {injected, hit.at};
  }
  const std::unique_ptr<BreakpointFile> released_on_return = std::move(breakpoint_);
  try {
    const NodeId leader = node_in(client_.get("/v1/status").as_object(), "leader");
    Result<fault::Order> order = fault_.order(names_, {hit.source, hit.target, leader});
    if (!order) fail(order.error());
    if (released_on_return != nullptr && !released_on_return->hit()) {
      fail(Code::kTimeout, "The migration did not wait any longer.", "");
    }
    return {injector_->inject(adjust(order.take())), hit.at};
  } catch (const Failure& failure) {
    fail(fault_.never_struck(failure.error.message));
  }
}

bool AimedFault::is_still_active(const Strike& strike) {
  for (const control::ActiveFault& active : injector_->list()) {
    if (active.id != strike.fault.id) continue;
    if (active.counts && active.counts->hits == 0) {
      injector_->heal(strike.fault.id);
      fail(fault_.never_struck("Nothing reached it before the migration ended."));
    }
    return true;
  }
  return false;
}

}  // namespace failsim::cli
