// The node processes as computers: the machines on which node::Power acts. The Cluster service
// inside a process is controlled as node/runtime/service_orders.h describes.
#pragma once

#include <functional>
#include <map>

#include "node/runtime/service_orders.h"
#include "tools/backend/backend.h"

namespace failsim::cli {

class ProcessComputers final : private node::PoweredMachines {
 public:
  struct ServiceEnd {
    NodeId node;
    std::uint32_t instance;
    bool is_orderly;
    bool is_reported;  // The other nodes are to be told.
  };
  struct Outside {
    // It must not publish, because clients would see a boot between two of its steps.
    std::function<void(NodeId, Start)> start_process;
    std::function<void(const ServiceEnd&)> service_ended;  // Its clustered guests have ended, too.
  };

  ProcessComputers(BackendHost& host, Outside outside)
      : host_(host), outside_(std::move(outside)) {}

  node::Power& power() { return power_; }
  node::Computers statuses() const;
  bool has_process(NodeId node) const { return boot_of(node).has_value(); }

  void process_started(const Child& child, Start how);
  // Returns the last instance of the service in that process.
  std::uint32_t process_ended(const Child& child);
  void start_service(NodeId node, Start how);
  // Tells clients the statuses, if they have changed.
  void publish();
  // Does what is due, and returns when it wants to be called again.
  Backend::Clock::time_point advance();

 private:
  struct Process {
    node::ServiceOrders orders;
    std::int64_t booted_ns = 0;
    bool has_service = false;
    bool is_prepared = false;
    bool reports_end = true;
    bool is_awaited = false;         // The node has not reported yet that it has obeyed.
    bool has_unsent_orders = false;  // Writing them has failed, and is repeated.
  };

  // ---- PoweredMachines ----
  Time now() const override;
  std::string name_of(NodeId node) const override;
  std::optional<std::uint32_t> boot_of(NodeId node) const override;
  std::optional<std::uint32_t> service_of(NodeId node) const override;
  Duration reboot_time() const override { return newest_report().reboot_time; }
  bool has_automatic_service(NodeId node) const override;
  node::Votes votes() const override { return newest_report().votes; }
  void start_process(NodeId node, bool with_service) override;
  void end_process(NodeId node) override;
  void start_service(NodeId node) override { start_service(node, Start::kAsUsual); }
  void stop_service(NodeId node) override;
  void crash_service(NodeId node, bool is_reported) override;
  bool prepare_shutdown(NodeId node, bool drains) override;
  void shutdown_began(NodeId node, bool restarts) override;
  void power_changed(Time next) override;

  Process& process_of(NodeId node) { return processes_.at(newest_.at(node)); }
  node::ServiceReport newest_report() const;
  void send_orders(NodeId node);
  void take_report(NodeId node);

  BackendHost& host_;
  const Outside outside_;
  node::Power power_{*this};
  // A process that a fault has killed may be reaped only after its successor has started.
  std::map<pid_t, Process> processes_;
  std::map<NodeId, pid_t> newest_;
  Time power_due_ = kNever;
  node::Computers published_;
};

}  // namespace failsim::cli
