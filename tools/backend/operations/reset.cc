#include "tools/backend/operations/reset.h"

#include <chrono>
#include <set>
#include <string>

#include "cluster/base/units.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/computer_records.h"
#include "tools/backend/keeper_signals.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/recovery.h"
#include "tools/backend/operations/rest.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/control/computers.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kTaskWait{500};  // Then the next step is tried anyway.
constexpr std::chrono::seconds kJoinWait{10};        // This exceeds two heartbeat intervals.

class Resetting {
 public:
  explicit Resetting(Client& client) : client_(client) {}

  ResetDone run() {
    done_.faults = heal();
    remove_records();  // A disabled Cluster service would not start.
    perform(client_, control::reset_power);
    if (!poll_until_true(client_, client_.limit(), [this] { return try_to_finish(); })) {
      fail(Code::kTimeout,
           "The cluster has not finished resetting after " +
               show_duration_ms(static_cast<std::uint64_t>(client_.limit().count())) + ": " +
               remaining_,
           "Check it with `failsim status`, or create a new cluster: failsim down && failsim up "
           "--fresh");
    }
    remove_records();  // Until now, a write has converted the former properties again.
    remove_file(client_.directory().coverage_file());
    done_.nodes += nodes_.size();
    return done_;
  }

 private:
  std::uint64_t heal() {
    std::set<std::uint64_t> faults;
    try {
      for (const control::ActiveFault& part : faults_of(client_)->heal({})) faults.insert(part.id);
    } catch (const Failure& failure) {
      if (failure.error.code != Code::kInvalidState) throw;  // It was started with --no-faults.
    }
    return faults.size();
  }

  void remove_records() {
    const ClusterDirectory& directory = client_.directory();
    if (!directory.supervised()) return;  // The reset is refused.
    for (const NodeId node : directory.nodes()) {
      if (remove_computer_records(directory, node)) ++done_.properties;
    }
  }

  bool try_to_finish() {
    if (!client_.directory().supervised()) {
      fail(Code::kConnectionRefused, "Cluster " + client_.description().name + " is not running.",
           "Create a new cluster with: failsim up --fresh --detach");
    }
    try {
      start_members();
      // A node rejoins only after it has confirmed the last step, so constant steps keep it out.
      if (client_.clock().now() < next_step_ && !node_in_progress(client_).empty()) return false;
      if (!reset_database()) return false;
      const std::string in_progress = what_is_in_progress(client_);
      remaining_ = in_progress.empty() ? what_has_not_recovered(client_) : in_progress + ".";
      // A node that has just been started may have been quarantined when it tried to join.
      return remaining_.empty() && reset_database();
    } catch (const Failure& failure) {
      // The quorum may still be coming back.
      remaining_ = failure.error.message;
      return false;
    }
  }

  void start_members() {
    const ClusterDirectory& directory = client_.directory();
    for (const NodeId member : directory.members()) {
      if (runs_service(directory, member)) continue;
      nodes_.insert(directory.names().node(member));
      perform(client_, control::start_at_once, member, Start::kAsUsual);
    }
  }

  // Returns true if nothing remains. The first step stops the VMs, the second one deletes them, and
  // the third one finds the core groups back on the first node.
  bool reset_database() {
    constexpr int kUsualSteps = 3;
    tell_keepers(client_.directory(), KeeperNews::kOrderlyEnd);
    for (int number = 0; number < kUsualSteps; ++number) {
      const json::value step = client_.write("POST", "/v1/database/reset");
      for (const json::value& node : step.at("nodes").as_array()) nodes_.insert(plain(node));
      done_.groups += step.at("groups").to_number<std::uint64_t>();
      done_.properties += step.at("settings").to_number<std::uint64_t>();
      remaining_ = step.at("remaining").as_string().c_str();
      if (step.at("task") == 0) break;
      client_.poll("/v1/tasks/" + plain(step.at("task")), kTaskWait);
    }
    next_step_ = client_.clock().now() + kJoinWait;
    return remaining_.empty();
  }

  Client& client_;
  ResetDone done_;
  ClusterClock::TimePoint next_step_;
  std::set<std::string> nodes_;
  std::string remaining_;  // a sentence for the error after the time limit
};

}  // namespace

json::object to_json(const ResetDone& done) {
  return {{"faults", done.faults},
          {"nodes", done.nodes},
          {"groups", done.groups},
          {"properties", done.properties}};
}

ResetDone reset_cluster(Client& client) {
  return Resetting(client).run();
}

}  // namespace failsim::cli
