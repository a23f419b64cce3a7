#include "tools/analysis/sweep/faults/active_fault.h"

#include <algorithm>
#include <utility>

#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/fault_injector.h"

namespace failsim::cli::sweep {

std::chrono::milliseconds ActiveFault::length() const {
  const FaultLength& own = step_.fault->length;
  if (own.usual.count() != 0 && context_.options.fault_duration)
    return *context_.options.fault_duration;
  const ClusterState& cluster = context_.run.start.cluster;
  const bool has_windows_timing = cluster.cluster_dword("RebootTime") != 0 ||
                                  cluster.cluster_dword("ResiliencyDefaultPeriod") != 0;
  const bool is_long = has_windows_timing || own.outlasts_deadlines();
  return is_long && context_.clock.is_virtual() ? own.with_windows_timing : own.usual;
}

std::chrono::milliseconds ActiveFault::outlasting_length() const {
  constexpr std::chrono::milliseconds kLongestMargin = std::chrono::minutes(2);
  return std::clamp<std::chrono::milliseconds>(
      step_.usual_wait + std::min(length(), kLongestMargin), length(), kInjectedFor);
}

bool ActiveFault::strikes(const Request& request) const {
  return request.is_action() && request.name == step_.request.name;
}

std::uint64_t ActiveFault::inject(const std::string& line) {
  if (!from_ns_) from_ns_ = context_.clock.now().count();
  Result<fault::Order> parsed = fault::parse_order(line);
  if (!parsed) fail(parsed.error());
  fault::Order order = parsed.take();
  order.lease = std::chrono::nanoseconds(kInjectedFor).count();
  adopt(faults_of(context_.client, "failsim fault sweep")->inject(order).id);
  return ids_.back();
}

void ActiveFault::adopt(std::uint64_t id) {
  ids_.push_back(id);
  if (performed_) record().ids = ids_;
}

void ActiveFault::heal(std::uint64_t id) const {
  heal_cluster_fault(context_.client, id);
}

void ActiveFault::heal_all() {
  if (performed_) {
    std::int64_t& until_ns = record().until_ns;
    if (until_ns != 0) return;
    until_ns = context_.clock.now().count();
  }
  for (const std::uint64_t id : ids_) heal(id);
}

void ActiveFault::hit(std::vector<std::string> nodes) {
  if (performed_) return;
  performed_ = context_.run.faults.size();
  const bool is_start = step_.request.operation == kStartOperation;
  context_.run.faults.push_back({.kind = std::string(step_.fault->name),
                                 .effect = step_.fault->effect,
                                 .request = is_start ? "" : step_.request.name,
                                 .nodes = std::move(nodes),
                                 .ids = ids_,
                                 .from_ns = from_ns_.value_or(context_.clock.now().count())});
  note(name_of({step_}));
}

void ActiveFault::note(const std::string& text) const {
  context_.recorder.note(context_.clock.now().count(), "fault", text);
}

std::function<void()> ActiveFault::under_lock(std::function<void()> callback) const {
  return [lock = context_.lock, callback = std::move(callback)] {
    const std::lock_guard guard(lock->mutex);
    if (!lock->has_program_ended) callback();
  };
}

void ActiveFault::after(std::chrono::nanoseconds delay, std::function<void()> callback) const {
  context_.clock.after(delay, under_lock(std::move(callback)));
}

void ActiveFault::watch(const std::function<bool()>& is_done) const {
  context_.clock.at_next_change(under_lock([this, is_done] {
    if (!is_done()) watch(is_done);
  }));
}

bool ActiveFault::has_fired(std::uint64_t failpoint) const {
  return std::ranges::any_of(supervised_faults(directory()), [failpoint](const auto& fault) {
    return fault.id == failpoint && fault.counts.value().performed != 0;
  });
}

bool is_served(const std::function<void()>& ask) {
  try {
    ask();
    return true;
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    return false;
  }
}

bool has_open_task(Client& client) {
  json::value tasks;
  return is_served([&] {
           tasks = client.get("/v1/objects/task?select=kind&where=is_complete%3DFALSE");
         }) &&
         !tasks.as_array().empty();
}

void heal_cluster_fault(Client& client, std::uint64_t id) {
  try {
    faults_of(client)->heal(id);
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kNotFound) throw;
  }
}

void wait_until_booted(Client& client, const std::string& node) {
  const std::optional<NodeId> id = client.directory().member_named(node);
  if (!id) return;  // The program has evicted it.
  const auto status = [&] { return computer_status(client.directory(), *id); };
  poll_until_true(client, client.limit(), [&] {
    const node::ComputerStatus now = status();
    return now.is_stuck || (!now.is_changing && !now.is_shutdown_scheduled);
  });
  constexpr std::chrono::seconds kAnswerLimit{10};
  poll_until_true(client, kAnswerLimit, [&] {
    return !status().service ||
           client.ask(*id, "/v1/health", kAnswerLimit).transport == Transport::kAnswered;
  });
}

}  // namespace failsim::cli::sweep
