#include "node/runtime/service_control.h"

#include "node/base/boottime.h"
#include "node/base/log.h"
#include "node/base/timer.h"

namespace failsim::node {

ServiceControl::ServiceControl(boost::asio::io_context& io, std::string directory,
                               std::uint32_t boot, ControlledService& service)
    : io_(io),
      directory_(std::move(directory)),
      service_(service),
      signals_(io, kOrdersSignal),
      orders_{boot, boot},
      obeyed_instance_(boot) {}

void ServiceControl::begin() {
  read_orders();
  follow_orders();
  signals_.async_wait([this](const boost::system::error_code& canceled, int) {
    if (canceled) return;
    service_.follow_faults();
    begin();
  });
}

// The supervisor repeats its signal until the report shows that the orders were obeyed.
void ServiceControl::read_orders() {
  const std::optional<ServiceOrders> orders = read_service_orders(directory_);
  if (orders && orders->boot == orders_.boot) orders_ = *orders;
}

void ServiceControl::follow_orders() {
  constexpr Duration kStepInterval = 10 * kMillisecond;
  const bool is_done = take_step();
  report();
  if (is_done || std::exchange(is_step_due_, true)) return;
  call_after(io_, kStepInterval, [this] {
    is_step_due_ = false;
    follow_orders();
  });
}

bool ServiceControl::take_step() {
  using enum ServiceOrders::Want;
  if (service_.is_ending()) {
    is_prepared_ = orders_.prepares_shutdown;
    return false;
  }
  const bool is_new = orders_.instance != obeyed_instance_;
  if (!service_.loop().is_halted() && (is_new || orders_.want != kRun)) {
    orders_.want == kStop ? service_.stop_service() : service_.crash_service();
    return false;
  }
  if (is_new && orders_.want == kRun) {
    if (service_.loop().is_writing()) return false;
    if (const auto error = service_.start_service(orders_))
      log(Level::kError, error->message + " " + error->next);
  }
  obeyed_instance_ = orders_.instance;
  if (!orders_.prepares_shutdown) return true;
  MemberLoop& loop = service_.loop();
  if (!shutdown_) shutdown_.emplace(orders_.drains);
  is_prepared_ = loop.is_halted() || shutdown_->advance(loop.member(), boottime_now(),
                                                        std::bind_front(&MemberLoop::ask, &loop));
  return is_prepared_;
}

void ServiceControl::report() {
  const ClusterState& state = service_.loop().member().state();
  ServiceReport report{obeyed_instance_,
                       !service_.loop().is_halted(),
                       is_prepared_,
                       state.cluster_dword("RebootTime") * kMillisecond,
                       reported_.settings_as_of,
                       votes_in(state)};
  if (report == reported_) return;
  report.settings_as_of = {state.cluster().recovery_epoch(), state.cluster().last_event()};
  const std::optional<Error> error = write_service_report(directory_, report);
  if (!error) reported_ = report;
  if (error && std::exchange(last_error_, error->message) != error->message)
    log(Level::kError, error->message);
}

}  // namespace failsim::node
