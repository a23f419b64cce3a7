// Performs the faults that kill nodes, or keep them from returning.
#include <algorithm>
#include <utility>

#include <boost/algorithm/string/join.hpp>

#include "tools/analysis/sweep/faults/active_fault.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/fault_rows.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/rest.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::chrono::seconds kNodeProcessLimit{10};

// ---- Deaths -------------------------------------------------------------------------------------

// The nodes are started again after the fault's length, or when the program has ended.
class NodeDeath : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  void finish() override {
    restart();
    for (const std::string& node : victims_) wait_until_booted(context_.patient, node);
  }

 protected:
  // Returns false, and does not hit, if the program has already stopped one of the nodes.
  bool kill(const std::vector<std::string>& nodes, bool is_silent = false) {
    std::vector<NodeProcess> processes;
    std::vector<std::string> children;
    for (const std::string& node : nodes) {
      const std::optional<NodeProcess> process = process_of_node(directory(), node);
      if (!process) return false;
      processes.push_back(*process);
      children.push_back(directory().child_name(node));
    }
    if (nodes.empty()) return false;
    inject("kill " + boost::join(children, ",") + (is_silent ? " evidence=silent" : ""));
    have_died(nodes);
    for (const NodeProcess& process : processes) wait_until_gone(process, kNodeProcessLimit);
    if (!is_silent) report_deaths(processes);
    return true;
  }

  // The program then meets the same cluster in every run, and not a failover at some random step.
  void kill_and_fail_over() {
    if (!kill({step().node})) return;
    if (can_have_quorum(context_.client)) wait_for_rest(context_.client);
    restart_later();
  }

  void have_died(const std::vector<std::string>& nodes) {
    victims_ = nodes;
    are_dead_ = true;
    hit(nodes);
  }

  void restart_later() {
    after(length(), [this] { restart(); });
  }

  // Returns when the survivors, if there are any, miss the victims.
  void wait_until_missed() {
    const auto is_present_victim = [this](const json::object& member) {
      return member.at("is_present").as_bool() &&
             std::ranges::count(victims_, plain(member.at("name"))) != 0;
    };
    poll_until_true(context_.client, context_.options.time_limit, [&] {
      return std::ranges::none_of(directory().nodes(),
                                  std::bind_front(runs_service, directory())) ||
             std::ranges::none_of(quorum_members_in(quorum_of(context_.client)), is_present_victim);
    });
  }

 private:
  // A Windows profile ignores the supervisor's report, and would fail over only after minutes.
  // The program's request cannot be held for so long.
  void report_deaths(const std::vector<NodeProcess>& processes) {
    if (context_.run.start.cluster.cluster_dword("ReportDeadComputers") != 0) return;
    // If no node answers, none is left that could be told.
    is_served([&] {
      for (const NodeProcess& process : processes) {
        context_.client.write(
            "POST", "/v1/evidence",
            {{"node", process.child_name}, {"instance", process.instance}, {"force", true}});
      }
    });
  }

  void restart() {
    if (!std::exchange(are_dead_, false)) return;
    heal_all();
    for (const std::string& node : victims_) {
      const std::optional<NodeId> id = directory().member_named(node);
      if (!id) continue;  // The program has evicted it.
      poll_until_true(context_.client, kNodeProcessLimit, [&] {
        return computer_status(directory(), *id).state != node::ComputerState::kOff;
      });
      note(node + " is started again");
    }
  }

  std::vector<std::string> victims_;
  bool are_dead_ = false;
};

class DeathBefore final : public NodeDeath {
 public:
  using NodeDeath::NodeDeath;

  Reply before_serving(const Request&) override {
    kill_and_fail_over();
    return {};
  }
};

class SilentDeath final : public NodeDeath {
 public:
  using NodeDeath::NodeDeath;

  Reply before_serving(const Request&) override {
    if (kill({step().node}, /*is_silent=*/true)) restart_later();
    return {};
  }
};

// A failpoint kills the node during a live migration, so that it dies at the same step in every
// run.
class DeathDuring final : public NodeDeath {
 public:
  using NodeDeath::NodeDeath;

  // A node with a slow disk would reach after-persist only when the migration has ended.
  Reply before_serving(const Request&) override {
    if (step().vm.empty()) return {};
    const auto victim = step().fault->node;
    const std::string side = victim == &Opportunity::source   ? "source"
                             : victim == &Opportunity::target ? "target"
                                                              : "leader";
    failpoint_ = inject("failpoint " + side + ".transfer.before-persist terms=1*kill");
    watch([this] { return notice_death(); });
    return {};
  }

  Reply before_responding(const Request&) override {
    if (step().vm.empty()) kill_and_fail_over();
    return {};
  }

  // A program that does not wait for its migration has ended before the failpoint is reached.
  void finish() override {
    if (failpoint_ && !has_hit()) {
      poll_until_true(context_.patient, context_.patient.limit(), [this] {
        if (notice_death()) return true;
        const bool is_idle =
            !can_have_quorum(context_.client) || what_is_in_progress(context_.client).empty();
        return is_idle && !has_fired(*failpoint_);
      });
      heal(*failpoint_);
    }
    NodeDeath::finish();
  }

 private:
  // The supervisor lists a node that a failpoint has killed as a fault of its own.
  bool notice_death() {
    for (const control::ActiveFault& fault : supervised_faults(directory())) {
      if (fault.by != "failpoint" || fault.id < *failpoint_) continue;
      adopt(fault.id);
      have_died({fault.order.on.from.names.front()});
      restart_later();
      return true;
    }
    return false;
  }

  std::optional<std::uint64_t> failpoint_;
};

// The node dies as soon as the request's work has ended, so that every later check can see that.
class DeathAfter final : public NodeDeath {
 public:
  using NodeDeath::NodeDeath;

  Reply before_responding(const Request& request) override {
    is_pending_ = true;
    for (const std::string& object : request.objects) {
      if (request.operation == "pauseNode" && directory().member_named(object)) paused_ = object;
    }
    if (!kill_if_work_has_ended()) watch([this] { return kill_if_work_has_ended(); });
    return {};
  }

  // The program has not waited for the work. It cannot know of the death when it sends this
  // request.
  void before_other_action(const Request& request) override {
    if (!std::exchange(is_pending_, false)) return;
    kill_and_fail_over();
    if (has_hit()) record().request = request.name;
  }

 private:
  bool kill_if_work_has_ended() {
    if (is_pending_ && (!has_open_task(context_.client) || is_paused_node_empty())) {
      is_pending_ = false;
      kill_and_fail_over();
    }
    return !is_pending_;
  }

  // A program may take this for the end of a drain, which follows a moment later.
  bool is_paused_node_empty() {
    json::value node;
    return !paused_.empty() && is_served([&] {
      node = context_.client.get("/v1/nodes/" + percent_encoded(paused_));
    }) && node.at("vms").as_array().empty();
  }

  bool is_pending_ = false;
  std::string paused_;
};

class QuorumLoss final : public NodeDeath {
 public:
  using NodeDeath::NodeDeath;

  Reply before_serving(const Request& request) override {
    if (!kill(voters_to_kill(request.node))) return {};
    step().is_for_monitor ? wait_until_missed() : restart_later();
    return {};
  }

 private:
  // Returns just enough running voters to lose quorum. The spared node is the last to be chosen.
  std::vector<std::string> voters_to_kill(const std::string& spared) {
    const json::object quorum = quorum_of(context_.client);
    std::vector<std::string> voters;
    for (const json::object& member : quorum_members_in(quorum)) {
      const std::string name = plain(member.at("name"));
      if (member.at("votes") == 0 || !runs_service(directory(), id_of_member(member))) continue;
      voters.insert(name == spared ? voters.begin() : voters.end(), name);
    }
    const std::ptrdiff_t left =
        std::min(std::ssize(voters), quorum.at("votes_needed").to_number<std::ptrdiff_t>() - 1);
    return {voters.begin() + left, voters.end()};
  }
};

// The member stays dead, unless its death alone takes the quorum that the checks need.
class DeadFromStart : public NodeDeath {
 public:
  using NodeDeath::NodeDeath;

  Reply before_serving(const Request&) override {
    if (!kill({member()})) return {};
    wait_until_missed();
    takes_quorum_ = !can_have_quorum(context_.client);
    if (!takes_quorum_) wait_for_rest(context_.patient);
    return {};
  }

  void finish() override {
    if (takes_quorum_) NodeDeath::finish();
  }

 private:
  virtual std::string member() { return step().node; }

  bool takes_quorum_ = false;
};

class LostWitness final : public DeadFromStart {
 public:
  using DeadFromStart::DeadFromStart;

 private:
  std::string member() override {
    return node_name(context_.run.start.cluster.cluster().witness());
  }
};

// ---- Returns ------------------------------------------------------------------------------------

class LateBoot final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    inject("reboot-slow " + directory().child_name(step().node) +
           " by=" + std::to_string(outlasting_length().count()) + "ms");
    hit({step().node});
    after(outlasting_length(), [this] { heal_all(); });
    return {};
  }

  void settle() override {
    if (!has_hit()) return;
    heal_all();
    wait_until_booted(context_.patient, step().node);
  }
};

class LateService final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    inject("service-no-start " + directory().child_name(step().node));
    hit({step().node});
    after(outlasting_length(), [this] { heal_all(); });
    return {};
  }

  void finish() override { heal_all(); }
  void settle() override { wait_until_booted(context_.patient, step().node); }
};

class NoReturn final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request& request) override {
    inject((request.boots ? "reboot-hang " : "service-no-start ") +
           directory().child_name(step().node));
    hit({step().node});
    return {};
  }

  // The boot is given up, because the cluster would otherwise never count as idle.
  void finish() override {
    const std::optional<NodeId> id = directory().member_named(step().node);
    if (!has_hit() || !id) return;
    wait_until_booted(context_.patient, step().node);
    if (computer_status(directory(), *id).is_stuck)
      command_supervisor(directory(), {{"command", "cut-power"}, {"node", node_name(*id)}});
  }
};

}  // namespace

const MakeFault kKillBefore = make_fault<DeathBefore>;
const MakeFault kKillSilently = make_fault<SilentDeath>;
const MakeFault kKillDuring = make_fault<DeathDuring>;
const MakeFault kKillAfter = make_fault<DeathAfter>;
const MakeFault kKillQuorum = make_fault<QuorumLoss>;
const MakeFault kBeginWithDeadNode = make_fault<DeadFromStart>;
const MakeFault kBeginWithoutWitness = make_fault<LostWitness>;
const MakeFault kDelayBoot = make_fault<LateBoot>;
const MakeFault kDelayService = make_fault<LateService>;
const MakeFault kPreventReturn = make_fault<NoReturn>;

}  // namespace failsim::cli::sweep
