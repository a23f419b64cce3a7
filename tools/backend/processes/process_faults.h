// The faults that only the parent of the processes can perform: it kills, stops and starts them.
//
// Part of the supervisor and on its thread. Every fault has a lease and is undone when that is
// over, when it is healed, or when the supervisor stops; the order of the same number again begins
// a new lease. What a node process does itself is told to that node (node/faults/).
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <sys/types.h>

#include "cluster/fault/order.h"
#include "node/power/power.h"
#include "storage/failpoint_board.h"
#include "tools/backend/processes/node_disks.h"
#include "tools/backend/processes/packet_rules.h"
#include "tools/backend/processes/store_damage.h"
#include "tools/base/json.h"

namespace failsim::cli {

// Noted when a fault that begins and ends again and again does so: of interest for a recording.
inline constexpr const char* kTurned = "turned";

class ProcessFaults {
 public:
  using Clock = std::chrono::steady_clock;

  struct Outside {
    // The process of "node-K" or "volume"; nothing if it has ended.
    std::function<std::optional<pid_t>(const std::string& child)> process;
    std::function<void(const std::string& node)> start;
    // The directory of a node's store.
    std::function<std::filesystem::path(const std::string& node)> store;
    // {what, fault, order, by}, for the events of the cluster and its recording.
    std::function<void(json::object note)> note;
    std::function<Clock::time_point()> now;
    FailpointBoard* board = nullptr;  // outlives it
    const NodeDisks* disks = nullptr;  // likewise
    node::Power* power = nullptr;      // likewise
    // Where each process has a network of its own: makes the packets be treated so, or says why
    // they go on as before.
    std::function<std::optional<Error>(PacketTreatments)> treat;
    KernelSkills skills;
    std::function<std::vector<NodeId>()> members;  // that are plugged in
  };

  struct Victim {
    std::string child;
    pid_t process = 0;
  };

  explicit ProcessFaults(Outside outside) : outside_(std::move(outside)) {}

  std::uint64_t next_id() { return ++last_id_; }
  // Whether it performs faults of this kind instead of the node processes.
  bool performs_on_packets(const fault::Kind& kind) const {
    return outside_.treat != nullptr && is_fault_of_packets(kind, outside_.skills);
  }
  // The order has to name nodes that run. Throws a Failure if they do not, or it is none of these,
  // or was healed (kOperationAborted).
  json::object inject(std::uint64_t id, const std::string& order_line, const std::string& by);
  json::array list() const;
  // The healed ones; all of them if there is no number.
  json::array heal(std::optional<std::uint64_t> id);
  // Undoes those whose lease is over. To be called again at next_look().
  void end_due();
  std::optional<Clock::time_point> next_look() const;

  // The supervisor calls this before it starts a process of the node, for whatever reason.
  // Returns true if the process must wait for after_start() once it has opened its files.
  bool before_start(NodeId node);
  // Applies the faults that outlive a process to the new one, and resumes it if it waits.
  void after_start(const Victim& started, bool waits);
  // A child was reaped; true if the cluster is not to be told so.
  bool child_ended(const std::string& child, pid_t process, int exit_status);

 private:
  struct Fault {
    std::uint64_t id = 0;
    fault::Order order;
    std::string by;
    Clock::time_point until;
    std::vector<Victim> victims;
    bool has_ended = false;  // but a victim is still on its way out
    // Of one that begins and ends again and again.
    std::optional<Clock::time_point> next_transition = std::nullopt;
    bool is_paused = false;
    std::vector<StoreBit> flipped = {};
  };

  std::vector<Victim> victims_of(const fault::Order& order) const;
  void perform(Fault& fault);
  // As the faults in force want it, and one that begins.
  std::optional<Error> treat_packets(const Fault* beginning = nullptr);
  void hit(const fault::Order& order, pid_t process);
  // Returns when all victims have died. None of them outlives another by more than a system call.
  void kill_victims(const Fault& fault);
  void discard_unsynced(const Victim& victim);
  void damage_stores(Fault& fault);
  // Returns the fault that has changed the child's database or makes its disk lie, or null.
  const Fault* disk_fault_of(const std::string& child) const;
  void check_disks_unchanged(const Fault& fault) const;
  void change_disks(const Fault& fault);
  void put_disks_back(const Fault& fault);
  void hold_down(const Fault& fault);
  void start_unless_held_down(const std::string& child);
  void take_turn(Fault& fault);
  bool hit_again(Fault& fault);
  // False if a victim has to end first.
  bool undo(const Fault& fault);
  bool release(fault::Effect effect, const Victim& victim);
  bool mend_stores(const Fault& fault);
  void add(Fault fault);
  void take_notes();
  bool adopt_death_at_point(const Victim& victim);
  void finish(Fault& fault, const char* what);
  void remove_undone();
  void note(const Fault& fault, const char* what);
  json::object shown(const Fault& fault) const;

  const Outside outside_;
  std::uint64_t last_id_ = 0;
  std::vector<Fault> faults_;
  std::set<std::uint64_t> healed_;
  // For each child, the faults that have ended its last process and have not been undone.
  std::map<std::string, std::set<std::uint64_t>> held_down_;
  std::set<pid_t> silent_;      // whose end is not told
  std::set<pid_t> failing_;     // which are started again when they end
  std::set<pid_t> restarting_;  // likewise, whatever they end with
};

}  // namespace failsim::cli
