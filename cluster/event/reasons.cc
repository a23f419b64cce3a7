#include "cluster/event/reasons.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/event/event_record.h"

namespace failsim {
namespace {

constexpr ReasonRow kReasonRows[] = {
    {Why::OTHER, "other", "{detail}"},
    {Why::LIVE_MIGRATION, "live-migration", "live migration"},
    {Why::QUICK_MIGRATION, "quick-migration", "quick migration"},
    {Why::MOVED_WHILE_OFF, "moved-while-off", "moved while it was off"},
    {Why::MOVED, "moved", "moved"},
    {Why::OWNER_GONE, "owner-gone", "its owner is gone", "its owner node went Down"},
    {Why::MAY_RUN_AGAIN, "may-run-again", "it was off and may run again",
     "the role was offline and can start again"},
    {Why::NODE_NOT_UP, "node-not-up", "{node} is not Up"},
    {Why::NODE_LACKS_STORAGE, "node-lacks-storage",
     "{node} cannot reach the Cluster Shared Volume"},
    {Why::RESOURCE_FAILED_THERE, "resource-failed-there", "a resource failed too often there",
     "one of its resources failed too often (RestartThreshold)"},
    {Why::SNAPSHOT_RESTORED, "snapshot-restored", "restored from a snapshot",
     "the cluster was restored from a snapshot"},
    {Why::GUEST_FAILED, "guest-failed", "{detail}"},
    {Why::GUEST_LACKS_MEMORY, "guest-lacks-memory", "{detail}"},
    {Why::GUEST_LOST_QUORUM, "guest-lost-quorum", "{detail}"},
    {Why::RESTART_LIMIT, "restart-limit", "{detail}"},
    {Why::FAILOVER_LIMIT, "failover-limit", "{detail}"},
    {Why::NODE_RESUMED, "node-resumed", "{node} was drained and takes VMs again",
     "{node} was resumed with failback"},
    {Why::FAILBACK_POLICY, "failback-policy", "{detail} (AutoFailbackType)"},
    {Why::NODE_DRAINED, "node-drained", "{node} is drained", "{node} is being drained"},
    {Why::NODE_DRAINED_BY_FORCE, "node-drained-by-force", "{node} is drained, and: {detail}",
     "{node} is being drained by force, so the VM restarts. {detail}"},
    {Why::NO_OTHER_NODE, "no-other-node", "No other node will do for it.",
     "no other node can take it"},
    {Why::NO_FREE_MEMORY, "no-free-memory",
     "{subject}no node that is Up may own it and has {size} of memory free.",
     "no eligible node has {size} of free memory"},
    {Why::NO_ELIGIBLE_NODE, "no-eligible-node", "{subject}no node can take it: {detail}.",
     "{detail}"},
    {Why::MIGRATION_LIMIT, "migration-limit", "{detail} (MaximumParallelMigrations)."},
    {Why::TARGET_PAUSED, "target-paused", "{detail}"},
    {Why::CONNECTION_RESET, "connection-reset", "{detail}"},
    {Why::CONNECTION_TIMED_OUT, "connection-timed-out", "{detail}"},
    {Why::PROCESS_JOINED, "process-joined", "a process joined",
     "it started and joined the cluster"},
    {Why::NEXT_PROCESS_JOINED, "next-process-joined", "its next process joined",
     "it restarted and joined the cluster"},
    {Why::PROCESS_DEAD, "process-dead", "its process is dead",
     "its Cluster service is no longer running"},
    {Why::HEARTBEATS_MISSED, "heartbeats-missed", "silent for {time}",
     "it missed its heartbeats for {time}"},
    {Why::LEASE_NOT_RENEWED, "lease-not-renewed", "heard, but without a lease for {time}",
     "it did not renew its lease for {time}"},
    {Why::CUT_OFF, "cut-off", "cut off from {node}", "it cannot reach {node}"},
    {Why::REACHABLE_AGAIN, "reachable-again", "heard again", "it is reachable again"},
    {Why::ISOLATION_EXPIRED, "isolation-expired", "not heard for as long as it may be isolated",
     "it did not return within the resiliency period"},
    {Why::QUORUM_FORCED, "quorum-forced", "the quorum was forced", "quorum was forced"},
    {Why::EVICTED, "evicted", "it is evicted"},
    {Why::WITNESS_REPLACED, "witness-replaced", "it is the witness no more",
     "it was removed from the quorum configuration"},
    {Why::ODD_VOTERS, "odd-voters", "an odd number of nodes votes",
     "an odd number of voting nodes needs no tiebreaker"},
    {Why::EVEN_VOTERS, "even-voters", "an even number of nodes votes",
     "an even number of voting nodes needs a tiebreaker"},
    {Why::FAILED_BY_CLIENT, "failed-by-client", "A client let it fail.",
     "a client simulated a failure"},
    {Why::IS_ALIVE_FAILED, "is-alive-failed", "IsAlive said no.",
     "it did not pass its IsAlive health check"},
    {Why::ONLINE_DEADLOCK, "online-deadlock",
     "It did not answer when it was to come online (DeadlockTimeout).",
     "it stopped responding while it came online (DeadlockTimeout)"},
    {Why::RESOURCE_STRANDED, "resource-stranded",
     "Its node is gone, and no other will do for its group.",
     "its owner node went Down, and no other node can take its group"},
    {Why::NO_NETWORK, "no-network", "It has no network: {detail}."},
    {Why::VOLUME_TIMEOUT, "volume-timeout",
     "Its volume was Unavailable for too long (AutomaticCriticalErrorActionTimeout)."},
    {Why::NO_GUEST_HEARTBEAT, "no-guest-heartbeat",
     "Its guest gives no heartbeat (CheckHeartbeat)."},
    {Why::APPLICATION_FAILED, "application-failed",
     "An application in its guest has failed (CheckApplicationHealth)."},
    {Why::VOLUME_RETURNS, "volume-returns", "it comes back", "it is coming back online"},
    {Why::COORDINATOR_GONE, "coordinator-gone", "its coordinator {node} is gone"},
    {Why::COPIES_MISSING, "copies-missing", "it lacks too many copies, because {detail}"},
    {Why::POOL_WITHOUT_QUORUM, "pool-without-quorum", "its pool has no quorum, because {detail}"},
    {Why::VOLUME_FOLLOWS_GROUP, "volume-follows-group", "it follows a group of its affinity rule"},
    {Why::VOLUMES_BALANCED, "volumes-balanced", "CsvBalancer spreads the coordinators"},
};

consteval bool has_row_for_every_code() {
  for (int code = 0; code < Why::Code_ARRAYSIZE; ++code) {
    if (kReasonRows[code].code != code) return false;
  }
  return std::ssize(kReasonRows) == Why::Code_ARRAYSIZE;
}
static_assert(has_row_for_every_code());

std::string value_in(const Why& reason, std::string_view name, bool is_stored) {
  if (name == "node") return reason.nodes().empty() ? "" : reason.nodes(0);
  if (name == "subject") return reason.subject();
  if (name == "time") {
    const auto ms = static_cast<std::uint64_t>(reason.time_ns() / kMillisecond);
    return is_stored ? std::to_string(ms) + " ms" : show_duration_ms(ms);
  }
  if (name != "size") return reason.detail();
  return is_stored && reason.bytes() >= kMebibyte ? show_mebibytes(reason.bytes())
                                                  : show_size(reason.bytes());
}

std::string filled(std::string_view pattern, const Why& reason, bool is_stored) {
  std::string text;
  for (std::size_t open = pattern.find('{'); open < pattern.size(); open = pattern.find('{')) {
    const std::size_t close = pattern.find('}', open);
    text.append(pattern.substr(0, open));
    text.append(value_in(reason, pattern.substr(open + 1, close - open - 1), is_stored));
    pattern.remove_prefix(close + 1);
  }
  return text.append(pattern);
}

// Only known words lose their capital letter, because a sentence may begin with a user's name.
std::string as_plain_clause(std::string_view text) {
  constexpr std::string_view kOpenings[] = {"A ", "An ", "It ", "Its ", "No ", "The "};
  if (text.ends_with('.')) text.remove_suffix(1);
  std::string clause(text);
  if (std::ranges::any_of(kOpenings, [&](auto word) { return text.starts_with(word); })) {
    clause[0] = static_cast<char>(clause[0] - 'A' + 'a');
  }
  return clause;
}

}  // namespace

std::span<const ReasonRow> reason_rows() {
  return kReasonRows;
}

const ReasonRow& row_of(Why::Code code) {
  return kReasonRows[Why::Code_IsValid(code) ? code : Why::OTHER];
}

Why why(Why::Code code, std::string detail) {
  Why reason;
  reason.set_code(code);
  reason.set_detail(std::move(detail));
  return reason;
}

Why why_at(Why::Code code, std::string node, std::string detail) {
  Why reason = why(code, std::move(detail));
  reason.add_nodes(std::move(node));
  return reason;
}

Why why_after(Why::Code code, Duration time) {
  Why reason = why(code);
  reason.set_time_ns(time);
  return reason;
}

Why reason_of(const pb::EventRecord& event) {
  return event.context().reason();
}

Why::Code reason_code(const pb::EventRecord& event) {
  return event.context().reason().code();
}

bool is_failover(const pb::EventRecord& event) {
  const Why::Code code = reason_code(event);
  return code != Why::LIVE_MIGRATION && code != Why::QUICK_MIGRATION &&
         code != Why::MOVED_WHILE_OFF && code != Why::MOVED;
}

std::string stored_text(const Why& reason) {
  return filled(row_of(reason.code()).stored, reason, true)
      .append(reason.is_in_place() ? kRestartedInPlace : "");
}

std::string reason_clause(const Why& reason) {
  if (reason.code() == Why::OWNER_GONE && reason.is_in_place())
    return "the node has rejoined the cluster";
  const ReasonRow& row = row_of(reason.code());
  return as_plain_clause(filled(row.clause.empty() ? row.stored : row.clause, reason, false));
}

}  // namespace failsim
