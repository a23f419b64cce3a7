// Brings the Cluster service of a node process into the state that its supervisor has ordered
// (service_orders.h), and reports the result. Everything happens on the event loop's thread.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include <boost/asio/signal_set.hpp>

#include "node/loop/member_loop.h"
#include "node/power/shutdown_work.h"
#include "node/runtime/service_orders.h"

namespace failsim::node {

class ControlledService {
 public:
  virtual ~ControlledService() = default;

  // Returns the loop of the latest start, which is halted while the service is stopped.
  virtual MemberLoop& loop() = 0;
  // Returns true while the service or the process is about to end.
  virtual bool is_ending() const = 0;
  virtual void stop_service() = 0;
  virtual void crash_service() = 0;
  // The supervisor sends the same signal when it has changed a fault (node/faults/fault_files.h).
  virtual void follow_faults() = 0;
  // The loop must be halted, and must have finished writing.
  virtual std::optional<Error> start_service(const ServiceOrders& orders) = 0;
};

class ServiceControl {
 public:
  // `boot` is the instance that the process was started with.
  ServiceControl(boost::asio::io_context& io, std::string directory, std::uint32_t boot,
                 ControlledService& service);

  // Reads the orders, and then follows them until the event loop ends.
  void begin();
  // Call it when the replicated state has changed.
  void report();

 private:
  void read_orders();
  void follow_orders();
  // Returns true if nothing remains to be done.
  bool take_step();

  boost::asio::io_context& io_;
  const std::string directory_;
  ControlledService& service_;
  boost::asio::signal_set signals_;
  ServiceOrders orders_;
  std::uint32_t obeyed_instance_;
  std::optional<ShutdownWork> shutdown_;
  bool is_prepared_ = false;
  bool is_step_due_ = false;
  ServiceReport reported_;
  std::string last_error_;
};

}  // namespace failsim::node
