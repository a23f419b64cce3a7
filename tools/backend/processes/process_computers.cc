#include "tools/backend/processes/process_computers.h"

#include "tools/backend/machine_commands.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {

using Want = node::ServiceOrders::Want;

node::Computers ProcessComputers::statuses() const {
  node::Computers computers;
  for (NodeId node = 1; node <= kLastMember; ++node) {
    node::ComputerStatus status = power_.status(node);
    if (status.is_on()) status.booted_ns = processes_.at(newest_.at(node)).booted_ns;
    if (status.state != node::ComputerState::kOff) computers[node] = status;
  }
  return computers;
}

void ProcessComputers::process_started(const Child& child, Start how) {
  const bool has_service = how != Start::kWithoutService;
  const std::chrono::nanoseconds wall_time = std::chrono::system_clock::now().time_since_epoch();
  newest_[child.node] = child.pid;
  if (has_service) host_.note({incident::ActionNote::What::kStarted, child.node});
  processes_[child.pid] = {{child.instance, child.instance, has_service ? Want::kRun : Want::kStop},
                           wall_time.count(),
                           has_service};
}

std::uint32_t ProcessComputers::process_ended(const Child& child) {
  std::erase_if(newest_, [&child](const auto& entry) { return entry.second == child.pid; });
  power_due_ = now();
  published_ = statuses();  // The supervisor publishes.
  return processes_.extract(child.pid).mapped().orders.instance;
}

Backend::Clock::time_point ProcessComputers::advance() {
  constexpr Duration kReportPoll = 5 * kMillisecond;
  const auto is_awaited = [this](const auto& entry) {
    return processes_.at(entry.second).is_awaited;
  };
  for (const auto& entry : newest_) {
    if (is_awaited(entry)) take_report(entry.first);
  }
  if (power_due_ <= now()) power_.advance();
  const Time next =
      std::min(power_due_, std::ranges::any_of(newest_, is_awaited) ? now() + kReportPoll : kNever);
  return next == kNever ? Backend::Clock::time_point::max()
                        : Backend::Clock::time_point(std::chrono::nanoseconds(next));
}

// ---- Orders and reports -------------------------------------------------------------------------

void ProcessComputers::send_orders(NodeId node) {
  Process& process = process_of(node);
  const std::optional<Error> error =
      node::write_service_orders(host_.options().directory.node(node), process.orders);
  if (!std::exchange(process.has_unsent_orders, error.has_value()) && error)
    host_.say(error->message);
  process.is_awaited = true;
  ::kill(newest_.at(node), node::kOrdersSignal);
}

void ProcessComputers::take_report(NodeId node) {
  Process& process = process_of(node);
  if (process.has_unsent_orders) return send_orders(node);
  const node::ServiceOrders& orders = process.orders;
  const auto report = node::read_service_report(host_.options().directory.node(node));
  if (!report || report->instance != orders.instance ||
      (report->is_running && orders.want != Want::kRun) ||
      report->is_prepared != orders.prepares_shutdown) {
    ::kill(newest_.at(node), node::kOrdersSignal);
    return;
  }
  process.is_awaited = false;
  process.is_prepared = report->is_prepared;
  power_due_ = now();
  if (std::exchange(process.has_service, report->is_running) && !report->is_running) {
    outside_.service_ended(
        {node, orders.instance, orders.want == Want::kStop, process.reports_end});
  }
}

node::ServiceReport ProcessComputers::newest_report() const {
  const ClusterDirectory& directory = host_.options().directory;
  node::ServiceReport newest;
  for (const NodeId node : directory.nodes()) {
    const auto report = node::read_service_report(directory.node(node));
    if (report && report->settings_as_of >= newest.settings_as_of) newest = *report;
  }
  return newest;
}

// ---- PoweredMachines ----------------------------------------------------------------------------

Time ProcessComputers::now() const {
  return std::chrono::nanoseconds(Backend::Clock::now().time_since_epoch()).count();
}

std::string ProcessComputers::name_of(NodeId node) const {
  return host_.options().directory.names().node(node);
}

std::optional<std::uint32_t> ProcessComputers::boot_of(NodeId node) const {
  if (!newest_.contains(node)) return std::nullopt;
  return processes_.at(newest_.at(node)).orders.boot;
}

std::optional<std::uint32_t> ProcessComputers::service_of(NodeId node) const {
  if (!newest_.contains(node)) return std::nullopt;
  const Process& process = processes_.at(newest_.at(node));
  return process.has_service ? std::optional(process.orders.instance) : std::nullopt;
}

bool ProcessComputers::has_automatic_service(NodeId node) const {
  return starts_service_at_boot(host_, node);
}

void ProcessComputers::start_process(NodeId node, bool with_service) {
  if (host_.is_stopping() || host_.options().directory.is_evicted(node)) return;
  outside_.start_process(node, with_service ? Start::kAsUsual : Start::kWithoutService);
}

void ProcessComputers::end_process(NodeId node) {
  ::kill(newest_.at(node), SIGTERM);
}

void ProcessComputers::start_service(NodeId node, Start how) {
  Process& process = process_of(node);
  if (host_.is_stopping() || (process.has_service && process.orders.want == Want::kRun)) return;
  process.orders = {process.orders.boot, random_instance(), Want::kRun,
                    how == Start::kForcingQuorum, how == Start::kPreventingQuorum};
  send_orders(node);
  process.has_service = process.reports_end = true;
  host_.note({incident::ActionNote::What::kStarted, node});
}

void ProcessComputers::stop_service(NodeId node) {
  if (process_of(node).orders.want != Want::kRun) return;
  host_.note(action_note(incident::Action::Kind::kStopService, node));
  process_of(node).orders.want = Want::kStop;
  send_orders(node);
}

void ProcessComputers::crash_service(NodeId node, bool is_reported) {
  process_of(node).orders.want = Want::kCrash;
  process_of(node).reports_end = is_reported;
  send_orders(node);
}

bool ProcessComputers::prepare_shutdown(NodeId node, bool drains) {
  Process& process = process_of(node);
  if (!std::exchange(process.orders.prepares_shutdown, true)) {
    process.orders.drains = drains;
    send_orders(node);
  }
  return process.is_prepared;
}

void ProcessComputers::shutdown_began(NodeId node, bool restarts) {
  using enum incident::Action::Kind;
  host_.note(incident::action_note(restarts ? kRestart : kStop, node));
}

void ProcessComputers::power_changed(Time next) {
  power_due_ = next;
  publish();
}

void ProcessComputers::publish() {
  const node::Computers current = statuses();
  if (std::exchange(published_, current) != current) host_.publish();
}

}  // namespace failsim::cli
