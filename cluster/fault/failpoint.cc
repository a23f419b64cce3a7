#include "cluster/fault/failpoint.h"

#include <algorithm>
#include <array>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/event/event_table.h"
#include "cluster/fault/answer.h"
#include "cluster/fault/kind.h"
#include "cluster/migration/job.h"
#include "cluster/migration/migration_state.h"
#include "cluster/state/cluster_state.h"

namespace failsim::fault {
namespace {

// A part of the name of a point, and what it contributes to the point's sentence.
struct PointPart {
  std::string_view name;
  std::string_view phrase;
};

constexpr std::array<PointPart, 3> kSides = {
    {{"leader", "The leader"}, {"source", "The source node"}, {"target", "The target node"}}};
constexpr std::array<PointPart, 8> kTransitions = {{{"setup", "begins Setup"},
                                                    {"transfer", "begins Data Transfer"},
                                                    {"move", "begins Move"},
                                                    {"complete", "changes the VM's owner"},
                                                    {"pages", "ends post-copy"},
                                                    {"cancel", "cancels the migration"},
                                                    {"fail", "fails the migration"},
                                                    {"finish", "ends the job with success"}}};
struct PointStage {
  std::string_view name;
  std::string_view of_leader;
  std::string_view of_follower;
};
constexpr std::array<PointStage, 5> kStages = {
    {{"on-receive", "receives the first acknowledgement of", "receives"},
     {"before-persist", "is about to store", "is about to store"},
     {"after-persist", "has stored", "has stored"},
     {"before-send", "is about to send", "is about to acknowledge"},
     {"after-send", "has sent", "has acknowledged"}}};
enum Side : std::size_t { kLeader, kSource, kTarget };

constexpr PointId kFirstRound =
    static_cast<PointId>(kSides.size() * kTransitions.size() * kStages.size());
constexpr PointId kFirstMoment = kFirstRound + 2 * kNamedRounds;
constexpr std::array<PointPart, 9> kMoments = {
    {{"prepared", "The target node has reserved the VM's memory."},
     {"converged", "The source node has decided to end pre-copy."},
     {"blackout.begin", "The source node is about to pause the guest."},
     {"blackout.released", "The source node has paused the guest and handed it over."},
     {"blackout.held", "The target node has all that it needs to resume the guest."},
     {"blackout.end", "The target node has resumed the guest."},
     {"owner.flip", "The leader applies the change of the VM's owner."},
     {"arrived", "The target node has received the last page of a post-copy."},
     {"verified", "The target node has verified every page."}}};
enum Moment : PointId {
  kPrepared,
  kConverged,
  kBlackoutBegin,
  kReleased,
  kHeld,
  kBlackoutEnd,
  kOwnerFlip,
  kArrived,
  kVerified
};

Passage passage(Moment moment, const std::string& vm) {
  return {kFirstMoment + moment, vm};
}

PointId point(Side side, Transition transition, Stage stage) {
  return static_cast<PointId>((side * kTransitions.size() + static_cast<std::size_t>(transition)) *
                                  kStages.size() +
                              static_cast<std::size_t>(stage));
}

struct PointTable {
  std::vector<std::string> names;
  std::vector<std::string> sentences;
};

PointTable all_points() {
  PointTable points;
  const auto add = [&points](std::initializer_list<std::string_view> name,
                             std::initializer_list<std::string_view> sentence) {
    points.names.emplace_back();
    points.sentences.emplace_back();
    for (const std::string_view part : name) points.names.back() += part;
    for (const std::string_view part : sentence) points.sentences.back() += part;
  };
  for (const PointPart& side : kSides) {
    for (const PointPart& transition : kTransitions) {
      for (const PointStage& stage : kStages) {
        add({side.name, ".", transition.name, ".", stage.name},
            {side.phrase, " ", &side == &kSides[kLeader] ? stage.of_leader : stage.of_follower,
             " the Raft log entry that ", transition.phrase, "."});
      }
    }
  }
  for (std::uint32_t round = 1; round <= kNamedRounds; ++round) {
    const std::string number = std::to_string(round);
    add({"round.", number, ".begin"}, {"The source node begins pre-copy round ", number, "."});
    add({"round.", number, ".end"}, {"The source node has sent pre-copy round ", number, "."});
  }
  for (const PointPart& moment : kMoments) add({moment.name}, {moment.phrase});
  return points;
}

const PointTable& point_table() {
  static const PointTable points = all_points();
  return points;
}

// ---- Commands -----------------------------------------------------------------------------------

// Who takes part in the migration of this VM.
struct Sides {
  NodeId source = kNoNode;
  NodeId target = kNoNode;
};

Sides sides_of(const pb::MigrationJob& job) {
  return {job.source(), job.target()};
}

// As applied here, or, if this member has not applied it yet, from the entry that began the
// attempt.
Sides sides_of_attempt(const Member& member, const std::string& vm, TaskId job,
                       std::uint64_t attempt) {
  if (const pb::Task* task = member.state().task(job)) return sides_of(task->job());
  Sides sides;
  if (const pb::Vm* row = member.state().vm(vm)) sides.source = row->owner();
  const EntryPtr entry = member.log().entry(attempt);
  const CommandPtr command = entry == nullptr ? nullptr : member.command_of(*entry);
  if (command != nullptr) sides.target = command->request().migrate().target();
  return sides;
}

std::optional<Carried> make(const Member& member, Transition transition, const std::string& vm,
                            const Sides& sides) {
  return Carried{transition, vm, false, sides.source == member.self(),
                 sides.target == member.self()};
}

bool cancels(const pb::Request::RequestStateChange& change) {
  return change.requested_state() == static_cast<std::uint32_t>(RequestedState::kTerminate) ||
         change.requested_state() == static_cast<std::uint32_t>(RequestedState::kKill);
}

std::optional<Carried> cancel_of(const Member& member, const pb::Task* task) {
  if (task == nullptr || !task->has_job() || task->complete()) return std::nullopt;
  return make(member, Transition::kCancel, task->job().vm(), sides_of(task->job()));
}

const pb::Task* job_of(const Member& member, const std::string& vm) {
  const pb::Vm* row = member.state().vm(vm);
  return row == nullptr ? nullptr : member.state().job_of(*row);
}

std::optional<Carried> read(const Member& member, const pb::Request& request) {
  switch (request.body_case()) {
    case pb::Request::kMigrate: {
      const pb::Vm* vm = member.state().vm(request.migrate().vm());
      const NodeId source = vm == nullptr ? kNoNode : vm->owner();
      return make(member, Transition::kSetup, request.migrate().vm(),
                  {source, request.migrate().target()});
    }
    case pb::Request::kCancelMigration:
      return cancel_of(member, job_of(member, request.cancel_migration().vm()));
    case pb::Request::kCancelTask:
      return cancel_of(member, member.state().task(request.cancel_task().task()));
    case pb::Request::kRequestStateChange:
      if (!cancels(request.request_state_change())) return std::nullopt;
      return cancel_of(member, member.state().task(request.request_state_change().job()));
    default:
      return std::nullopt;
  }
}

std::optional<Carried> read(const Member& member, const pb::Command::Failover& failover) {
  for (const auto& assignment : failover.assignments()) {
    const pb::Task* task = job_of(member, assignment.vm());
    if (task == nullptr) continue;
    return make(member, Transition::kFail, assignment.vm(), sides_of(task->job()));
  }
  return std::nullopt;
}

template <typename Step>
std::optional<Carried> read_step(const Member& member, Transition transition, const Step& step) {
  return make(member, transition, step.vm(),
              sides_of_attempt(member, step.vm(), step.job(), step.attempt()));
}

std::optional<Carried> read(const Member& member, const pb::Command& command) {
  switch (command.body_case()) {
    case pb::Command::kRequest:
      return read(member, command.request());
    case pb::Command::kAdvanceMigration: {
      const auto& step = command.advance_migration();
      if (step.from_phase() == step.to_phase()) return std::nullopt;  // of the job, not the phase
      const bool moves = step.to_phase() == static_cast<std::uint32_t>(MigrationState::kMove);
      return read_step(member, moves ? Transition::kMove : Transition::kTransfer, step);
    }
    case pb::Command::kCompleteMigration:
      return read_step(member, Transition::kComplete, command.complete_migration());
    case pb::Command::kAbortMigration:
      return read_step(member, Transition::kFail, command.abort_migration());
    case pb::Command::kPagesComplete:
      return read_step(member, Transition::kPages, command.pages_complete());
    case pb::Command::kFinishMigration:
      return read_step(member, Transition::kFinish, command.finish_migration());
    case pb::Command::kFailover:
      return read(member, command.failover());
    default:
      return std::nullopt;
  }
}

std::optional<Carried> read(const Member& member, const pb::LogEntry& entry) {
  const CommandPtr command = member.command_of(entry);
  return command == nullptr ? std::nullopt : read(member, *command);
}

void add_received(const Member& member, const pb::RaftMessage& message,
                  std::vector<Carried>& found) {
  const raft::Raft& log = member.log();
  for (const pb::LogEntry& entry : message.append().entries()) {
    const bool is_here = entry.index() <= log.last_index() &&
                         (entry.index() < log.first_index() ||
                          log.position_of(entry.index()).term() == entry.term());
    if (is_here) continue;
    if (const std::optional<Carried> one = read(member, entry)) found.push_back(*one);
  }
}

void add_acknowledged(const Member& member, const pb::RaftMessage& message,
                      std::vector<Carried>& found) {
  const raft::Raft& log = member.log();
  const pb::RaftMessage::AppendReply& reply = message.append_reply();
  if (!log.leads() || !reply.success() || message.term() != log.term()) return;
  const Index last = std::min(reply.match_index(), log.last_index());
  for (Index index = log.commit_index() + 1; index <= last; ++index) {
    const EntryPtr entry = log.entry(index);
    std::optional<Carried> one;
    if (entry != nullptr) one = read(member, *entry);
    if (!one) continue;
    *one = Carried{one->transition, one->vm, true, false, false};
    found.push_back(*one);
  }
}

// ---- Rounds -------------------------------------------------------------------------------------

void add_rounds(const TransferReport& report, RoundsSeen& seen, std::vector<Passage>& passed) {
  const bool is_streaming = report.status == pb::TRANSFER_STREAMING;
  if (!is_streaming && report.status != pb::TRANSFER_CONVERGED) return;
  const auto [known, is_first] = seen.emplace(report.job, 0);
  const std::uint32_t sent = std::min(report.statistics.rounds(), kNamedRounds);
  const std::uint32_t before = std::exchange(known->second, std::max(known->second, sent));
  if (is_first && is_streaming) passed.push_back({kFirstRound, report.vm});
  for (std::uint32_t round = before + 1; round <= sent; ++round) {
    passed.push_back({kFirstRound + 2 * (round - 1) + 1, report.vm});
    if (is_streaming && round < kNamedRounds) {
      passed.push_back({kFirstRound + 2 * round, report.vm});
    }
  }
}

// ---- What a side says ---------------------------------------------------------------------------

void add_said(const TransferReport& report, bool is_source, std::vector<Passage>& passed) {
  const auto says = [&](bool side, pb::TransferStatus status, Moment moment) {
    if (side && report.status == status) passed.push_back(passage(moment, report.vm));
  };
  says(is_source, pb::TRANSFER_CONVERGED, kConverged);
  says(is_source, pb::TRANSFER_RELEASED, kReleased);
  says(!is_source, pb::TRANSFER_READY, kPrepared);
  says(!is_source, pb::TRANSFER_HOLDS_ALL, kHeld);
  says(!is_source, pb::TRANSFER_HOLDS_STATE, kHeld);
  says(!is_source, pb::TRANSFER_RESUMED, kBlackoutEnd);
  says(!is_source, pb::TRANSFER_HOLDS_PAGES, kArrived);
  says(!is_source, pb::TRANSFER_VERIFIED, kVerified);
}

// ---- Terms --------------------------------------------------------------------------------------

bool may_return(PointId point, const std::string& word) {
  const std::string& name = point_names()[point];
  if (word == "EIO" || word == "ENOSPC") return name.ends_with(".before-persist");
  if (word == "DROP") return name.ends_with(".on-receive") || name.ends_with(".before-send");
  if (word == "NO_MEMORY") return name.starts_with("target.setup.");
  return word == kFailWord && name == kFailPoint;
}

Error cannot_return(PointId point, const std::string& word) {
  constexpr std::array<std::string_view, 5> kWords = {"EIO", "ENOSPC", "DROP", "NO_MEMORY",
                                                      kFailWord};
  const bool is_known = std::find(kWords.begin(), kWords.end(), word) != kWords.end();
  const std::string near = is_known ? "" : nearest(word, kWords);
  return {Code::kInvalidParameter,
          "Nothing at " + point_names()[point] + " can return " + word + ".",
          near.empty() ? "EIO and ENOSPC belong to before-persist, DROP to on-receive and "
                         "before-send, NO_MEMORY to target.setup, FAIL to prepared."
                       : "Did you mean \"" + near + "\"?"};
}

}  // namespace

std::span<const std::string> point_names() {
  return point_table().names;
}

const std::string& point_sentence(PointId point) {
  return point_table().sentences.at(point);
}

std::optional<PointId> find_point(std::string_view name) {
  const std::span<const std::string> names = point_names();
  const auto found = std::find(names.begin(), names.end(), name);
  if (found == names.end()) return find_operation_point(name);
  return static_cast<PointId>(found - names.begin());
}

std::optional<Error> terms_refused(PointId point, const std::vector<Term>& terms) {
  for (const Term& term : terms) {
    if (term.action == Term::Action::kReturn && !may_return(point, term.word)) {
      return cannot_return(point, term.word);
    }
    if (term.action == Term::Action::kCancel && term.times == 0 &&
        point_names()[point].find(".cancel.") != std::string::npos) {
      return Error{Code::kInvalidParameter,
                   "Every cancel passes " + point_names()[point] +
                       ", so each would cause another without end.",
                   "Give a count, as in 1*cancel."};
    }
  }
  return std::nullopt;
}

std::vector<Carried> carried(const Member& member, const std::vector<EntryPtr>& entries) {
  std::vector<Carried> found;
  for (const EntryPtr& entry : entries) {
    std::optional<Carried> one = read(member, *entry);
    if (!one) continue;
    one->leads = member.log().leads() && entry->term() == member.log().term();
    if (one->leads || one->is_source || one->is_target) found.push_back(std::move(*one));
  }
  return found;
}

std::vector<Carried> carried(const Member& member, const Event& event) {
  std::vector<Carried> found;
  const auto* received = std::get_if<MessageReceived>(&event);
  if (received == nullptr || !received->message.has_raft()) return found;
  const pb::RaftMessage& message = received->message.raft();
  if (message.has_append()) add_received(member, message, found);
  if (message.has_append_reply()) add_acknowledged(member, message, found);
  return found;
}

std::vector<Passage> passages(const std::vector<Carried>& carried, Stage stage) {
  std::vector<Passage> passed;
  for (const Carried& one : carried) {
    if (one.leads) passed.push_back({point(kLeader, one.transition, stage), one.vm});
    if (one.is_source) passed.push_back({point(kSource, one.transition, stage), one.vm});
    if (one.is_target) passed.push_back({point(kTarget, one.transition, stage), one.vm});
  }
  return passed;
}

std::vector<Passage> passages(const Member& member, const Event& event, RoundsSeen& seen) {
  std::vector<Passage> passed;
  const auto* report = std::get_if<TransferReport>(&event);
  if (report == nullptr) return passed;
  const pb::Task* task = member.state().task(report->job);
  if (task == nullptr || !task->has_job()) return passed;
  const bool is_source = task->job().source() == member.self();
  if (is_source) add_rounds(*report, seen, passed);
  add_said(*report, is_source, passed);
  for (Passage& one : passed) one.vm = task->job().vm();  // The report names the guest.
  return passed;
}

std::vector<Passage> passages(const Member& member, const Effects& effects) {
  std::vector<Passage> passed;
  for (const TransferOrder& order : effects.transfers) {
    if (order.role == TransferRole::kSource && order.stage == TransferStage::kFinish) {
      passed.push_back(passage(kBlackoutBegin, vm_name_of_guest(member.state(), order.vm)));
    }
  }
  if (!member.log().leads()) return passed;
  for (const std::uint64_t number : effects.new_events) {
    const auto event = member.state().events().find(number);
    if (event == member.state().events().end() || !is_event(event->second->kind(), "owner"))
      continue;
    const std::string vm = event->second->object().substr(3);  // "vm/web"
    const pb::Vm* row = member.state().vm(vm);
    if (row != nullptr && row->origin() == pb::ORIGIN_IMAGE && row->image_job() == row->job()) {
      passed.push_back(passage(kOwnerFlip, vm));
    }
  }
  return passed;
}

}  // namespace failsim::fault
