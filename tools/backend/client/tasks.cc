#include "tools/backend/client/tasks.h"

#include <algorithm>
#include <chrono>
#include <optional>

#include "cluster/base/units.h"
#include "cluster/event/event_table.h"
#include "cluster/migration/outcome_words.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kLongWait{20'000};
constexpr milliseconds kTerminalWait{100};
constexpr milliseconds kLineWait{250};
constexpr milliseconds kQuorumPause{100};
constexpr milliseconds kSettlePause{50};
constexpr milliseconds kDowntimeWait{3000};
// VMVMState
constexpr std::uint64_t kVmTurnedOff = 1;
constexpr std::uint64_t kVmSaved = 2;
constexpr std::uint64_t kVmRunning = 5;

json::object as_object(json::value value) {
  if (value.is_object()) return std::move(value.get_object());
  fail(Code::kInvalidData, "A node returned an unexpected kind of response.",
       "Use failsim and failsim-node of the same version.");
}

bool succeeded(const json::object& object) {
  return enum_value_in(object, "result") == kResultSuccess;
}

// The memory that the target checks ends with its owner: with another owner, or off, or restarted
// in place (which is another epoch than `epoch`), nobody checks it any more.
bool still_holds_image(const json::object& vm, const std::string& owner, const std::string& epoch) {
  const std::uint64_t state = enum_value_in(vm, "state");
  return text_in(vm, "owner_node") == owner && text_in(vm, "epoch") == epoch &&
         state != kVmTurnedOff && state != kVmSaved;
}

// The background check of the target goes on after the task has ended; it stays unknown if the VM
// was lost there before its end.
json::object wait_for_digest(Client& client, const std::string& vm, std::uint64_t job) {
  const auto deadline = client.clock().now() + client.limit();
  std::optional<std::string> epoch;
  bool lost = false;
  while (true) {
    json::object migration = migration_of_job(client, vm, job);
    if (!succeeded(migration) || !is_null_in(migration, "digest_match") || lost) return migration;
    if (client.clock().now() >= deadline) {
      fail(Code::kTimeout,
           vm + " moved to " + text_in(migration, "to") +
               ", but the verification of its pages has not finished.",
           "See it later with: failsim migrate show " + shell_word(vm));
    }
    client.clock().sleep(milliseconds(20));
    const json::object now =
        as_object(patient_poll(client, "/v1/vms/" + percent_encoded(vm), milliseconds(0)));
    if (!epoch) epoch = text_in(now, "epoch");
    lost = !still_holds_image(now, text_in(migration, "to"), *epoch);
  }
}

// A migration may end before the cluster knows that its guest or its source node is lost. Waits
// until the guest answers, or the cluster has noticed the loss.
void settle_failure(Client& client, json::object& migration) {
  const auto deadline = client.clock().now() + client.limit();
  const std::string name = text_in(migration, "vm");
  const std::string target = "/v1/vms/" + percent_encoded(name);
  while (!flag_in(migration, "restarted_elsewhere") && client.clock().now() < deadline) {
    const json::object vm = as_object(patient_poll(client, target, milliseconds(0)));
    migration = migration_of_job(client, name, number_in(migration, "job_id"));
    if (enum_value_in(vm, "state") != kVmRunning || !is_null_in(vm, "guest")) return;
    client.clock().sleep(kSettlePause);
  }
}

// The outage of a failed migration ends just after its job, and its measurement follows. An outage
// that lasts longer, such as a slow boot, is reported as it is.
void settle_downtime(Client& client, json::object& migration) {
  const auto deadline = client.clock().now() + kDowntimeWait;
  const std::string vm = text_in(migration, "vm");
  // The last read comes after a pause, in which a node that lives has sent its measurement.
  for (bool is_settled = false; !is_settled && client.clock().now() < deadline;) {
    const bool will_be_measured =
        flag_in(migration, "is_downtime_estimate") && !flag_in(migration, "restarted_elsewhere");
    is_settled = !flag_in(migration, "is_vm_down") && !will_be_measured;
    client.clock().sleep(kSettlePause);
    migration = migration_of_job(client, vm, number_in(migration, "job_id"));
  }
}

}  // namespace

std::uint64_t task_in(const json::value& answer) {
  return answer.is_object() ? number_in(answer.get_object(), "task") : 0;
}

json::value patient_poll(Client& client, const std::string& target, milliseconds wait) {
  const auto deadline = client.clock().now() + client.limit();
  while (true) {
    try {
      return client.poll(target, wait);
    } catch (const Failure& failure) {
      if (failure.error.code != Code::kNoQuorum) throw;
      if (client.clock().now() >= deadline) {
        fail(Code::kTimeout, "The outcome is not known: " + failure.error.message,
             failure.error.next);
      }
    }
    client.clock().sleep(kQuorumPause);
  }
}

json::array events_after(Client& client, std::uint64_t since, milliseconds wait) {
  const json::value events = patient_poll(
      client, "/v1/events?since=" + std::to_string(since) + "&limit=" + std::to_string(kEventPage),
      wait);
  return events.is_array() ? events.get_array() : json::array();
}

json::object wait_for_task(Client& client, std::uint64_t id) {
  Progress none(false);
  return follow_task(client, id, none);
}

json::object follow_task(Client& client, std::uint64_t id, Progress& progress) {
  const std::string target = "/v1/tasks/" + std::to_string(id);
  set_interrupt_note("Task " + std::to_string(id) +
                     " continues; wait for it with: failsim task wait " + std::to_string(id) +
                     "\n");
  while (true) {
    const milliseconds wait = progress.on_terminal() ? kLineWait : kLongWait;
    json::object task = as_object(patient_poll(client, target, wait));
    if (flag_in(task, "is_complete")) {
      progress.clear();
      set_interrupt_note("");
      return task;
    }
    progress.draw("Task " + std::to_string(id) + ", " + plain_in(task, "kind") + " of " +
                  plain_in(task, "object") + ": " + plain_in(task, "progress") + " %");
  }
}

Error error_of_task(const json::object& task) {
  Error error = error_from_json(object_in(task, "error"));
  const bool canceled = enum_value_in(task, "result") == kResultCancelled;
  if (error.code == Code::kOk) {
    error.code = canceled ? Code::kOperationAborted : Code::kInvalidState;
  }
  if (error.message.empty()) {
    error.message = "Task " + plain_in(task, "id") + " (" + plain_in(task, "kind") + " of " +
                    plain_in(task, "object") + ") ended in " +
                    std::string(outcome_word(enum_name_in(task, "result"))) + ".";
  }
  return error;
}

void require_success(const json::object& task) {
  if (succeeded(task)) return;
  const Error error = error_of_task(task);
  const int exit = exit_code(error.code);
  throw Failure{error, exit == 0 ? kExitFailed : exit};
}

json::object migration_of_job(Client& client, const std::string& vm, std::uint64_t job) {
  json::value newest =
      patient_poll(client, "/v1/migrations/" + percent_encoded(vm), milliseconds(0));
  if (newest.is_object() && number_in(newest.get_object(), "job_id") == job) {
    return std::move(newest.get_object());
  }
  json::value all = patient_poll(client, "/v1/migrations", milliseconds(0));
  if (all.is_array()) {
    for (json::value& value : all.get_array()) {
      if (value.is_object() && number_in(value.get_object(), "job_id") == job) {
        return std::move(value.get_object());
      }
    }
  }
  fail(Code::kNotFound, "The migration with job " + std::to_string(job) + " is no longer retained.",
       "List the migrations: failsim migrate list");
}

void PhaseLines::print_new() {
  if (!progress_.on_terminal()) print_events();
}

void PhaseLines::print_outcome(const json::object& migration) {
  if (progress_.on_terminal()) return;
  progress_.phase(text_in(migration, "vm") + ": " + text_in(migration, "status"));
}

void PhaseLines::print_phase(const std::string& vm, MigrationState phase) {
  progress_.phase(vm + ": " + std::string(name(phase)));
}

void PhaseLines::skip_past_events() {
  for (json::array events; !(events = events_after(client_, since_)).empty();) {
    since_ = number_in(events.back().as_object(), "number");
  }
}

void PhaseLines::print_events() {
  if (!progress_.enabled()) return;
  std::size_t read = kEventPage;
  while (read >= kEventPage) {
    const json::array events = events_after(client_, since_);
    read = events.size();
    for (const json::value& event : events) print(event.as_object());
  }
}

void PhaseLines::print(const json::object& event) {
  since_ = std::max(since_, number_in(event, "number"));
  if (number_in(event, "job_id"_opt) != job_) return;
  const std::string kind = text_in(event, "kind");
  const std::string vm = text_in(event, "vm"_opt);
  if (is_event(kind, "not-converging") || is_event(kind, "post-copy") || is_event(kind, "queued") ||
      is_event(kind, "job-state")) {
    progress_.phase(text_in(event, "message"));
  }
  if (!is_event(kind, "migration-state")) return;
  const std::uint64_t state = enum_value_in(event, "to");
  if (state != kNoMigration && state < kCanceled) {
    print_phase(vm, static_cast<MigrationState>(state));
  }
}

std::string throttle_text(const json::object& migration) {
  const std::uint64_t percent = number_in(migration, "throttle_percent");
  return percent == 0 ? "" : ", throttled by " + std::to_string(percent) + " %";
}

std::string expectation_text(const json::object& migration) {
  const std::uint64_t total = number_in(migration, "expected_total_ms");
  if (total == 0) return "";
  return ", about " + show_duration_ms(total) + " in total with " +
         show_duration_ms(number_in(migration, "expected_downtime_ms")) + " of downtime";
}

std::string progress_line(const json::object& migration) {
  const std::string head = text_in(migration, "vm") + ": " + text_in(migration, "status");
  if (enum_name_in(migration, "job_state") == "New") return head;
  return head + "  " + plain_in(migration, "migration_progress") + " %, round " +
         plain_in(migration, "rounds") + ", " + show_size(number_in(migration, "bytes_sent")) +
         " sent, " + show_size(number_in(migration, "bytes_remaining")) + " left, " +
         show_rate(number_in(migration, "sent_bytes_per_second")) + ", dirtied at " +
         show_rate(number_in(migration, "dirty_bytes_per_second")) + throttle_text(migration) +
         expectation_text(migration) +
         (text_in(migration, "not_converging").empty() ? "" : ", not converging");
}

json::object follow_migration(Client& client, const std::string& vm, std::uint64_t job,
                              PhaseLines& phases,
                              const std::function<void(const json::object&)>& each) {
  Progress& progress = phases.progress();
  const std::string target = "/v1/tasks/" + std::to_string(job);
  const milliseconds wait = progress.on_terminal()       ? kTerminalWait
                            : progress.enabled() || each ? kLineWait
                                                         : kLongWait;
  set_interrupt_note("The migration continues; cancel it with: failsim migrate cancel " +
                     shell_word(vm) + "\n");
  while (true) {
    const json::object task = as_object(patient_poll(client, target, wait));
    phases.print_new();
    if (flag_in(task, "is_complete")) break;
    if (!progress.on_terminal() && !each) continue;
    const json::object migration = migration_of_job(client, vm, job);
    if (progress.on_terminal()) progress.draw(progress_line(migration));
    if (each && !flag_in(migration, "is_complete")) each(migration);
  }
  json::object migration = ended_migration(client, vm, job);
  phases.print_outcome(migration);
  progress.clear();
  set_interrupt_note("");
  return migration;
}

json::object ended_migration(Client& client, const std::string& vm, std::uint64_t job) {
  json::object migration = wait_for_digest(client, vm, job);
  const int exit = migration_exit(migration);
  if (exit == kExitOnSource) settle_failure(client, migration);
  if (exit == kExitOnSource || exit == kExitElsewhere) settle_downtime(client, migration);
  return migration;
}

int migration_exit(const json::object& migration) {
  if (succeeded(migration)) {
    const bool differs =
        !is_null_in(migration, "digest_match") && !flag_in(migration, "digest_match");
    return differs ? kExitFailed : 0;
  }
  if (enum_value_in(migration, "result") == kResultCancelled) return kExitCanceled;
  return flag_in(migration, "restarted_elsewhere") ? kExitElsewhere : kExitOnSource;
}

std::string downtime_text(const json::object& migration) {
  return (flag_in(migration, "is_downtime_estimate") ? "up to " : "") +
         show_duration_ms(number_in(migration, "downtime_ms"));
}

std::string vm_fate_sentence(const json::object& migration) {
  const std::string vm = text_in(migration, "vm");
  const std::string downtime = downtime_text(migration);
  if (flag_in(migration, "is_vm_down")) {
    return vm +
           (flag_in(migration, "is_downtime_estimate") ? " has not been seen running for "
                                                       : " has been down for ") +
           show_duration_ms(number_in(migration, "downtime_ms")) + ".";
  }
  const bool has_downtime = number_in(migration, "downtime_ms") != 0;
  const std::string after = has_downtime ? ", after " + downtime + " of downtime." : ".";
  if (flag_in(migration, "restarted_elsewhere")) {
    return vm + " lost its memory and was restarted" + after;
  }
  const std::string source = text_in(migration, "from");
  return has_downtime ? vm + " resumed on " + source + after
                      : vm + " kept running on " + source + ", with no downtime.";
}

std::string migration_sentence(const json::object& migration) {
  const std::string route = text_in(migration, "from") + " to " + text_in(migration, "to");
  const std::string vm = text_in(migration, "vm");
  switch (migration_exit(migration)) {
    case 0:
      return vm + " moved from " + route + " in " +
             show_duration_ms(number_in(migration, "total_ms")) + ": " +
             counted(number_in(migration, "rounds"), "round") + ", " +
             show_size(number_in(migration, "bytes_sent")) + " sent, " + downtime_text(migration) +
             " downtime, " +
             (flag_in(migration, "post_copy")
                  ? show_duration_ms(number_in(migration, "stalled_ms")) +
                        " stalled on post-copy page faults, "
                  : "") +
             (is_null_in(migration, "digest_match")
                  ? "pages not verified because the VM was lost on the target first."
                  : "every page verified.") +
             (flag_in(migration, "forced_switch") && !text_in(migration, "not_converging").empty()
                  ? " The switchover was forced before pre-copy converged: " +
                        text_in(migration, "not_converging") + "."
                  : "");
    case kExitFailed:
      return vm + " moved from " + route +
             ", but a page on the target differs from the page that was sent.";
    case kExitCanceled:
      return "The migration of " + vm + " from " + route + " was canceled; " +
             (number_in(migration, "downtime_ms") == 0 && !flag_in(migration, "restarted_elsewhere")
                  ? "it stays on " + text_in(migration, "from") + "."
                  : vm_fate_sentence(migration));
    default:
      return "The migration of " + vm + " from " + route + " failed" +
             (flag_in(migration, "post_copy") ? " in post-copy: " : ": ") +
             vm_fate_sentence(migration);
  }
}

Error migration_error(const json::object& migration) {
  Error error = error_from_json(object_in(migration, "error"));
  if (error.code == Code::kOk) {
    error.code =
        migration_exit(migration) == kExitCanceled ? Code::kOperationAborted : Code::kInvalidState;
  }
  const std::string reason = error.message;
  error.message = migration_sentence(migration);
  // That it was canceled is said already.
  const bool adds = migration_exit(migration) != kExitCanceled;
  if (adds && !reason.empty()) error.message += " " + reason;
  const std::string explain = "See why: failsim explain migration ";
  if (error.next.empty() || (adds && !error.next.starts_with(explain)))
    error.next += (error.next.empty() ? "" : " ") + explain + plain_in(migration, "job_id");
  return error;
}

}  // namespace failsim::cli
