// Generates random membership and vote changes, which run concurrently with the other steps.
#include <string>
#include <vector>

#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

constexpr std::uint32_t kMostNodesEver = 9;

// The steps, and the nodes that they may have made.
class MemberSteps {
 public:
  MemberSteps(const Plan& plan, Dice& dice) : plan_(plan), dice_(dice), nodes_(plan.nodes) {}

  std::vector<Timed> draw();

 private:
  void ask(Time at, const std::string& action) { steps_.push_back({at, request(action)}); }
  std::uint32_t any_number() { return static_cast<std::uint32_t>(dice_.between(1, nodes_)); }
  void choose_witness(Time at);
  void add(Time at);
  void evict(Time at);
  void set_weight(Time at);
  void stay_away(Time at, const std::string& member);

  const Plan& plan_;
  Dice& dice_;
  std::uint32_t nodes_;
  std::string witness_;  // the last that was chosen
  std::vector<Timed> steps_;
};

void MemberSteps::choose_witness(Time at) {
  const std::string kind = dice_.pick<std::string>({"share", "share", "disk", "disk", "none"});
  ask(at, "quorum set --witness " + kind);
  if (kind != "none") witness_ = kind + "-witness";
}

void MemberSteps::add(Time at) {
  if (nodes_ >= kMostNodesEver) return;
  const std::string node = node_of(++nodes_);
  ask(at, "node add " + node);
  const Time later = at + dice_.time(0, 2 * kSecond);
  ask(later, "migrate " + any_vm(plan_, dice_) + " --max-rounds 2 --to " + node);
}

// A node that stays is not left paused: nothing may be lacking in the end.
void MemberSteps::evict(Time at) {
  const std::string node = node_of(any_number());
  const Time empty = at + dice_.time(0, 2 * kSecond);
  ask(at, "node pause " + node + " --drain --force");
  ask(empty, "node evict " + node);
  ask(empty + 200 * kMillisecond, "node resume " + node);
}

void MemberSteps::set_weight(Time at) {
  const std::string setting = "property set node/" + node_of(any_number()) + " NodeWeight ";
  ask(at, setting + "0");
  if (dice_.chance(60)) ask(at + dice_.time(0, 3 * kSecond), setting + "1");
}

void MemberSteps::stay_away(Time at, const std::string& member) {
  ask(at, "node kill " + member);
  ask(at + dice_.time(100 * kMillisecond, 4 * kSecond), "node start " + member);
}

std::vector<Timed> MemberSteps::draw() {
  if (dice_.chance(60)) ask(0, "property set cluster DynamicQuorum 1");
  if (dice_.chance(60)) choose_witness(0);
  const Duration longest = dice_.time(kSecond, 5 * kSecond);
  for (Time at = dice_.time(0, longest); at < plan_.safety; at += dice_.time(0, longest)) {
    const std::uint64_t roll = dice_.between(1, 100);
    if (roll <= 20) {
      add(at);
    } else if (roll <= 40) {
      evict(at);
    } else if (roll <= 60) {
      set_weight(at);
    } else if (roll <= 70) {
      choose_witness(at);
    } else if (roll <= 80) {
      ask(at, "property set cluster LowerQuorumPriorityNodeId " + std::to_string(any_number()));
    } else if (roll <= 90 && !witness_.empty()) {
      stay_away(at, witness_);
    } else if (nodes_ > plan_.nodes) {
      stay_away(at, node_of(nodes_));  // the faults know only the first nodes by name
    }
  }
  // Seldom: after it, a run that had two histories is held to few rules.
  for (int forces = 0; forces < 2 && dice_.chance(15); ++forces) {
    const Time at = dice_.time(plan_.safety / 2, plan_.safety);
    ask(at, "node start " + node_of(any_number()) + " --force-quorum");
  }
  return steps_;
}

}  // namespace

std::vector<Timed> draw_members(const Plan& plan, Dice& dice) {
  return MemberSteps(plan, dice).draw();
}

}  // namespace failsim::explore
