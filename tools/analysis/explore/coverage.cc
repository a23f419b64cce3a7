#include "tools/analysis/explore/coverage.h"

#include <algorithm>
#include <iterator>

#include "cluster/fault/effect_traits.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/kind.h"
#include "tools/check/judge.h"

namespace failsim::explore {
namespace {

// Of the faults and named points there are tables elsewhere.
const std::vector<Sometimes> kSometimes = {
    // migrations
    {"migrations", "migration No Migration -> Setup", "a migration began"},
    {"migrations", "migration Canceled -> Setup", "a migration began after a canceled one"},
    {"migrations", "migration Failure -> Setup", "a migration began after a failed one"},
    {"migrations", "migration Setup -> Data Transfer", "a migration began to send pages"},
    {"migrations", "migration Data Transfer -> Move", "a migration paused its guest"},
    {"migrations", "migration Move -> No Migration", "a migration completed"},
    {"migrations", "migration Setup -> Canceled", "a migration was canceled in Setup"},
    {"migrations", "migration Data Transfer -> Canceled",
     "a migration was canceled in Data Transfer"},
    {"migrations", "migration Setup -> Failure", "a migration failed in Setup"},
    {"migrations", "migration Data Transfer -> Failure", "a migration failed in Data Transfer"},
    {"migrations", "migration Move -> Failure", "a migration failed in Move"},
    {"migrations", "migration No Migration -> Failure",
     "a migration failed after its VM had moved"},
    {"migrations", "migration reset by a client", "a client reset MigrationState"},
    {"migrations", "answer migrate cancel ERROR_SUCCESS", "a cancel request succeeded"},
    {"migrations", "answer migrate cancel ERROR_INVALID_STATE", "a cancel request came too late"},
    {"migrations", "answer migrate ERROR_SUCCESS", "a migration was accepted"},
    {"migrations", "answer migrate ERROR_INVALID_STATE", "a migration was refused"},
    {"migrations", "answer task cancel ERROR_SUCCESS", "a task was canceled"},
    {"migrations", "answer job request-state-change ERROR_SUCCESS",
     "a job was asked to change its state"},
    {"migrations", "event queued", "a migration was queued"},
    {"migrations", "event job-state", "a job was suspended, held, resumed or terminated"},
    {"migrations", "event digest", "the pages of a migrated guest were checked"},
    // ownership
    {"ownership", "owner changed by migration", "a VM changed its owner by migration"},
    {"ownership", "owner changed by failover", "a VM changed its owner by failover"},
    {"ownership", "owner restarted in place", "a VM was restarted where it was"},
    {"ownership", "volume refused a stale epoch", "the volume refused a stale epoch"},
    {"ownership", "guest frozen when its lease ended, and resumed",
     "a guest was frozen when its lease expired, and resumed"},
    // VMs
    {"VMs", "vm Running", "a VM ran"},
    {"VMs", "vm Paused", "a VM was paused"},
    {"VMs", "vm Saving", "a VM was being saved"},
    {"VMs", "vm TurningOff", "a VM was being turned off"},
    {"VMs", "answer vm reset ERROR_SUCCESS", "a VM was reset"},
    {"VMs", "answer vm resume ERROR_SUCCESS", "a paused VM was resumed"},
    {"VMs", "answer vm create ERROR_SUCCESS", "a VM was created again"},
    {"VMs", "vm Restoring", "a VM was started from its saved state"},
    {"VMs", "event vm-operation-failed", "an operation of a VM failed"},
    {"VMs", "event vm-deleted", "a VM was deleted"},
    // dependencies
    {"dependencies", "event vm-disconnected", "a VM lost its switch or its network"},
    {"dependencies", "event vm-reconnected", "a VM got its network back"},
    {"dependencies", "event volume-degraded", "a volume lost a copy"},
    {"dependencies", "event volume-repaired", "a volume was repaired"},
    // nodes and the log
    {"nodes and the log", "node Down", "a node was declared Down"},
    {"nodes and the log", "node Up", "a node came up"},
    {"nodes and the log", "event node-fenced", "a node was fenced"},
    {"nodes and the log", "leader elected", "a leader was elected"},
    {"nodes and the log", "leader change", "the leader changed in the middle of a run"},
    {"nodes and the log", "leader lost sight of", "a node lost contact with the leader"},
    {"nodes and the log", "fact snapshot-installed", "a node installed a snapshot"},
    {"nodes and the log", "fact storage-failed", "a disk failed a write"},
    {"nodes and the log", "fact store-superseded", "a node detected that its database is outdated"},
    {"nodes and the log", "store refused at its start", "a node rejected its database"},
    {"nodes and the log", "recovery with a damaged core",
     "the cluster had to recover with some nodes left broken"},
    {"nodes and the log", "acknowledged write", "a write was acknowledged"},
    {"nodes and the log", "reaction", "a reaction was triggered"},
};

bool is_to_be_passed(std::string_view point) {
  return !point.starts_with("round.") || point.starts_with("round.1.") ||
         point.starts_with("round.2.");
}

// No seed draws what may break a rule by design: a page that the sender forgets, a disk that lies.
// A scripted answer tests clients, and not the cluster.
bool is_drawn(const failsim::fault::Kind& kind) {
  return kind.name != "answer" && kind.name != "forget-page" && kind.name != "disk-lie" &&
         !failsim::fault::needs_program(kind.effect);
}

}  // namespace

std::vector<Sometimes> sometimes() {
  std::vector<Sometimes> all = kSometimes;
  for (const failsim::fault::Kind& kind : failsim::fault::kinds()) {
    if (is_drawn(kind)) all.push_back({"faults", "fault " + std::string(kind.name), kind.name});
  }
  return all;
}

std::string point_key(std::string_view point) {
  return "point " + std::string(point);
}

std::vector<std::string> points_to_pass() {
  std::vector<std::string> points;
  std::ranges::copy_if(failsim::fault::point_names(), std::back_inserter(points), is_to_be_passed);
  return points;
}

Gaps gaps(const Counts& coverage, const Counts& evaluations) {
  Gaps missing;
  for (const Sometimes& one : sometimes()) {
    if (!coverage.contains(one.key)) missing.never_happened.emplace_back(one.key);
  }
  for (const std::string& point : points_to_pass()) {
    if (!coverage.contains(point_key(point))) missing.never_happened.push_back(point_key(point));
  }
  for (const history::Rule& rule : history::rules()) {
    if (!evaluations.contains(std::string(rule.label)))
      missing.never_evaluated.emplace_back(rule.label);
  }
  return missing;
}

void add(Counts& to, const Counts& more) {
  for (const auto& [what, count] : more) to[what] += count;
}

}  // namespace failsim::explore
