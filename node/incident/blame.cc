#include "node/incident/blame.h"

#include <algorithm>

namespace failsim::incident {
namespace {

// The clocks of the processes that report a fault and its symptom may differ by this much.
constexpr Duration kClockSlack = 20 * kMillisecond;

bool takes_node_out(const Suspect& suspect) {
  return suspect.harm == Harm::kEndsProcess || suspect.harm == Harm::kFreezes ||
         suspect.harm == Harm::kDisconnects;
}

bool separates(const Suspect& suspect, NodeId one, NodeId other, std::int64_t plain) {
  if (!suspect.links.empty()) return suspect.links.contains({one, other});
  return suspect.affects(one, plain) || suspect.affects(other, plain);
}

bool leave_a_majority(const Suspects& suspects, const std::set<NodeId>& voters,
                      std::int64_t plain) {
  return std::ranges::any_of(voters, [&](NodeId node) {
    const auto reached = std::ranges::count_if(voters, [&](NodeId voter) {
      return std::ranges::none_of(suspects, [&](const Suspect* suspect) {
        return separates(*suspect, node, voter, plain);
      });
    });
    return !is_witness(node) && 2 * reached > std::ssize(voters);
  });
}

}  // namespace

Blame::Blame(const Evidence& evidence, const History& history)
    : history_(history), suspects_(suspects_of(evidence, history)) {
  for (std::size_t i = 0; i < suspects_.size(); ++i) {
    std::size_t count = i;
    while (count > 0 && suspects_[count - 1].end <= suspects_[i].end)
      count = outlasted_by_[count - 1];
    outlasted_by_.push_back(count);
  }
}

std::int64_t Blame::before(std::int64_t time, Duration span) const {
  return history_.event_time(history_.plain_time(time) - span);
}

Suspects Blame::active(std::int64_t from, std::int64_t to) const {
  const std::int64_t since = history_.plain_time(from);
  const auto later = std::ranges::upper_bound(suspects_, history_.plain_time(to) + kClockSlack, {},
                                              &Suspect::earliest);
  Suspects found;
  for (auto count = static_cast<std::size_t>(later - suspects_.begin()); count > 0;) {
    if (suspects_[count - 1].end >= since) {
      found.push_back(&suspects_[--count]);
    } else {
      count = outlasted_by_[count - 1];
    }
  }
  std::ranges::reverse(found);
  return found;
}

Verdict Blame::best(std::int64_t from, std::int64_t to,
                    const std::function<Rank(const Suspect&)>& rank) const {
  std::map<Rank, Suspects> ranked;
  for (const Suspect* suspect : active(from, to)) ranked[rank(*suspect)].push_back(suspect);
  if (!ranked[Rank::kCertain].empty()) return {{ranked[Rank::kCertain].front()}};
  if (cover_all_networks(ranked[Rank::kPartial])) return {ranked[Rank::kPartial]};
  const Suspects& rest = ranked[ranked[Rank::kPossible].empty() ? Rank::kRemote : Rank::kPossible];
  return rest.size() == 1 ? Verdict{rest} : Verdict{{}, rest};
}

bool Blame::cover_all_networks(const Suspects& cuts) const {
  const Layout& layout = history_.state().layout();
  fault::Cuts networks(layout, fault::Traffic::kHeartbeat);
  for (const Suspect* cut : cuts) networks.add(cut->network);
  return !cuts.empty() && networks.stop(0);
}

Verdict Blame::for_exit(NodeId node, std::int64_t from, std::int64_t to) const {
  const std::int64_t since = history_.plain_time(from);
  return best(from, to, [&](const Suspect& suspect) {
    if (!suspect.affects(node, since)) return Rank::kInnocent;
    if (suspect.harm == Harm::kEndsProcess) return Rank::kCertain;
    return suspect.may_exit ? Rank::kPossible : Rank::kInnocent;
  });
}

Verdict Blame::for_silence(NodeId node, std::int64_t from, std::int64_t to) const {
  const std::int64_t since = history_.plain_time(from);
  const std::int64_t until = history_.plain_time(to);
  const Duration half = history_.detection_time("SameSubnet", to) / 2;
  return best(from, to, [&](const Suspect& suspect) {
    const bool is_victim = suspect.affects(node, since);
    if (!is_victim && !suspect.has_link_of(node)) return Rank::kInnocent;
    if (suspect.harm == Harm::kSlows)
      return is_victim && !suspect.is_failpoint ? Rank::kPossible : Rank::kRemote;
    if (!takes_node_out(suspect)) return Rank::kInnocent;
    const bool is_total = cover_all_networks({&suspect});
    if (!is_victim && is_witness(node)) return Rank::kPartial;
    if (!is_victim && !suspect.victims.empty()) return Rank::kInnocent;
    if (!is_victim || !is_total) return Rank::kPartial;
    const bool is_brief = std::min(suspect.end, until) - std::max(suspect.earliest, since) < half;
    return is_brief || (suspect.repeats() && suspect.harm != Harm::kEndsProcess) ? Rank::kPossible
                                                                                 : Rank::kCertain;
  });
}

Verdict Blame::for_freeze(NodeId node, std::int64_t from, std::int64_t to) const {
  // A real guest last executed up to one quantum before its host froze.
  const std::int64_t frozen = std::min(from + 100 * kMillisecond, from + (to - from) / 2);
  return best(frozen, frozen, [&](const Suspect& suspect) {
    return suspect.harm == Harm::kFreezes && suspect.victims.contains(node) ? Rank::kCertain
                                                                            : Rank::kInnocent;
  });
}

Verdict Blame::for_lost_quorum(std::int64_t time) const {
  const std::int64_t plain = history_.plain_time(time);
  Suspects causes = active(time, time);
  std::erase_if(causes, [&](const Suspect* suspect) {
    return !takes_node_out(*suspect) || suspect->spares_log || !cover_all_networks({suspect}) ||
           suspect->earliest > plain;
  });
  if (causes.empty()) return {};
  const std::set<NodeId> voters = history_.voters(time);
  if (leave_a_majority(causes, voters, plain)) return {};
  // Only the earliest suspects that suffice are kept.
  for (std::size_t i = causes.size(); i-- > 0;) {
    Suspects others = causes;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
    if (!leave_a_majority(others, voters, plain)) causes = std::move(others);
  }
  return {causes, {}, !causes.empty()};
}

Verdict Blame::for_lost_lease(NodeId node, std::int64_t time) const {
  const Duration detection = history_.detection_time(time);
  const std::int64_t from = before(time, detection);
  // A lease ends because of what happened when it should have been renewed.
  for (const std::int64_t moment : {before(time, detection / 2), time}) {
    if (Verdict quorum = for_lost_quorum(moment); !quorum.is_empty()) return quorum;
  }
  Verdict own = for_silence(node, from, time);
  if (!own.causes.empty() && takes_node_out(*own.causes.front())) return own;
  // The node lost its lease because the leader was in trouble, or had to be replaced.
  const std::int64_t recently = before(time, history_.lease_length(time) + 2 * detection);
  const std::int64_t since = history_.plain_time(recently);
  return best(before(time, 3 * detection), time, [&](const Suspect& suspect) {
    if (suspect.harm == Harm::kSlows) return Rank::kRemote;
    if (!takes_node_out(suspect)) return Rank::kInnocent;
    if (suspect.start >= since && cover_all_networks({&suspect})) return Rank::kPossible;
    const bool is_settled = suspect.stops_guests() || suspect.is_graceful;
    return is_settled && suspect.healed > history_.plain_time(time) ? Rank::kInnocent
                                                                    : Rank::kRemote;
  });
}

Verdict Blame::for_interface(NodeId node, NetworkId network, std::int64_t time) const {
  const std::int64_t from = before(time, 2 * history_.detection_time(time));
  const std::int64_t since = history_.plain_time(before(from, 2 * history_.detection_time(time)));
  return best(from, time, [&](const Suspect& suspect) {
    const bool is_on_network =
        !suspect.links.empty() && (suspect.network == 0 || suspect.network == network);
    if (!is_on_network || (node != kNoNode && !suspect.has_link_of(node))) return Rank::kInnocent;
    if (suspect.harm == Harm::kSlows) return Rank::kRemote;
    if (suspect.harm != Harm::kDisconnects) return Rank::kInnocent;
    if (suspect.victims.contains(node)) return Rank::kCertain;
    return suspect.start >= since ? Rank::kPossible : Rank::kRemote;
  });
}

Verdict Blame::for_harm(Harm harm, NodeId node, const Role* vm, std::int64_t from,
                        std::int64_t to) const {
  Verdict verdict;
  for (const Suspect* suspect : active(before(from, kClockSlack), to)) {
    const bool is_everywhere = harm == Harm::kStallsVolume && suspect->links.empty();
    const bool is_target = suspect->victims.contains(node) || suspect->has_link_of(node) ||
                           (vm != nullptr && suspect->vms.contains(vm));
    if (suspect->harm == harm && (is_everywhere || is_target)) verdict.causes = {suspect};
  }
  return verdict;
}

Verdict Blame::for_transfer(const fault::Link& link, const Role& vm, bool is_slow,
                            std::int64_t from, std::int64_t to) const {
  const std::int64_t since = history_.plain_time(from);
  return best(from, to, [&](const Suspect& suspect) {
    if (suspect.harm == Harm::kStallsVolume) {
      const bool is_near = suspect.links.empty() || suspect.has_link_of(link.first) ||
                           suspect.has_link_of(link.second);
      return is_slow && is_near ? Rank::kPossible : Rank::kInnocent;
    }
    if (is_slow && suspect.harm == Harm::kDirtiesMemory && suspect.vms.contains(&vm))
      return Rank::kRemote;
    if (suspect.is_failpoint) return suspect.harm == Harm::kNone ? Rank::kInnocent : Rank::kRemote;
    if (!separates(suspect, link.first, link.second, since) || suspect.is_graceful)
      return Rank::kInnocent;
    if (suspect.harm == Harm::kEndsProcess) return Rank::kCertain;
    if (suspect.breaks_transfers || takes_node_out(suspect)) return Rank::kPossible;
    if (!is_slow) return suspect.harm == Harm::kFailsOperation ? Rank::kPossible : Rank::kInnocent;
    return suspect.slows_transfers || suspect.harm == Harm::kSlows ? Rank::kRemote
                                                                   : Rank::kInnocent;
  });
}

Verdict Blame::for_cancel(std::int64_t time) const {
  return best(time, time, [](const Suspect& suspect) {
    return suspect.cancels ? Rank::kPossible : Rank::kInnocent;
  });
}

}  // namespace failsim::incident
