#include "tools/cli/vm_table.h"

#include "cluster/base/units.h"
#include "cluster/migration/migration_state.h"
#include "cluster/state/group_status.h"
#include "cluster/vm/vm_state.h"
#include "tools/base/readable.h"

namespace failsim::cli {
namespace {

// What became of its newest migration, or how far it is; "-" if there is nothing to tell.
std::string migration_of(const json::object& vm) {
  if ((enum_value_in(vm, "status_information") & kWaitingInQueueForMove) != 0) return "Queued";
  const auto state = static_cast<MigrationState>(enum_value_in(vm, "migration_state"));
  if (state == MigrationState::kNoMigration) return "-";
  const char* key = is_null_in(vm, "migration_status") ? "migration_state" : "migration_status";
  const bool is_under_way = state != MigrationState::kCanceled && state != MigrationState::kFailure;
  return plain_in(vm, key) + (is_under_way ? ", " + plain_in(vm, "migration_progress") + " %" : "");
}

// How far what takes its time has come.
std::string work_of(const json::object& vm) {
  const json::object& task = object_in(vm, "task");
  if (task.empty()) return "";
  const std::string percent = plain_in(task, "progress") + " %";
  return (text_in(task, "kind") == "move-storage" ? ", moving storage, " : ", ") + percent;
}

std::string state_of(const json::object& vm) {
  return plain_in(vm, "state") + work_of(vm);
}

std::string memory_of(const json::object& vm) {
  const std::uint64_t first = number_in(vm, "memory_bytes");
  const std::uint64_t now = number_in(vm, "assigned_memory_bytes");
  return now > first ? show_size(now) + ", grown from " + show_size(first) : show_size(first);
}

std::string guest_of(const json::object& vm) {
  const json::object& guest = object_in(vm, "guest");
  const auto state = static_cast<VmState>(enum_value_in(vm, "state"));
  const bool is_off = state == VmState::kTurnedOff || state == VmState::kSaved;
  if (guest.empty()) return is_off ? "-" : "not responding";
  return std::string(flag_in(guest, "executing") ? "running" : "frozen") + ", counter " +
         plain_in(guest, "counter") + ", boot " + plain_in(vm, "boots");
}

std::string run_of(const json::object& run) {
  const std::string start = readable_in(run, "start_time");
  if (run.at("ending") == "none") return start;
  return start + "; " + plain(run.at("outcome")) +
         (run.at("end_time").is_null() ? "" : " at " + readable_in(run, "end_time"));
}

std::string writes_of(const json::object& vm) {
  return show_rate(number_in(vm, "dirty_bytes_per_second")) + " into " +
         show_size(number_in(vm, "working_set_bytes")) + ", " + plain_in(vm, "pattern");
}

}  // namespace

Columns vm_columns() {
  return {"name",
          {"state", "", state_of},
          "owner_node",
          {"memory_bytes", "", memory_of},
          {"migration_state", "migration", migration_of}};
}

Columns vm_details(const json::object& vm) {
  Columns columns = {"name",
                     {"state", "", state_of},
                     "owner_node",
                     {"memory_bytes", "", memory_of},
                     "volume",
                     {"pattern", "guest writes", writes_of},
                     {"guest", "", guest_of},
                     {"migration_state", "migration", migration_of},
                     {"vm_id", "id"}};
  if (is_null_in(vm, "program")) return columns;
  const json::object& program = vm.at("program").as_object();
  const auto add = [&columns](const char* label, const std::string& text) {
    columns.emplace_back("program", label, [text](const json::object&) { return text; });
  };
  add("program", plain(program.at("name")) + ", " + plain(program.at("state")) + ", at " +
                     plain(program.at("address")));
  for (const json::value& run : program.at("runs").as_array())
    add("started", run_of(run.as_object()));
  return columns;
}

std::string vm_phrase(const json::object& vm, const ProblemList& problems) {
  const std::string name = plain_in(vm, "name");
  const std::string migration = migration_of(vm);
  return name + " " + problems.with_labels(state_of(vm), "vm", name) + " on " +
         plain_in(vm, "owner_node") + (migration == "-" ? "" : " (" + migration + ")");
}

}  // namespace failsim::cli
