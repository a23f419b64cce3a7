#include "tools/cli/migration_account.h"

#include <utility>

#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/base/process.h"

namespace failsim::cli {
namespace {

// The source node can report a closed connection before the cluster has marked its peer Down.
bool has_stopped_responding(Client& client, const std::string& node) {
  const auto process = process_of_node(client.directory(), node);
  if (!process || is_stopped(*process)) return true;
  const json::value row = patient_poll(client, "/v1/nodes/" + percent_encoded(node), {});
  return enum_name_in(row.as_object(), "state") == "Down";
}

std::string cause_of_failure(Client& client, const json::object& migration) {
  for (const char* side : {"from", "to"}) {
    const std::string node = text_in(migration, side);
    if (has_stopped_responding(client, node)) return node + " stopped responding.";
  }
  return text_in(object_in(migration, "error"), "message");
}

// The lines up to the strike need no answer from the cluster, which the fault may have broken.
class AccountLines final : public PhaseLines {
 public:
  AccountLines(Client& client, std::string vm, std::uint64_t job, Progress& progress)
      : PhaseLines(client, job, progress), cluster_(client), vm_(std::move(vm)) {}

  void print_strike(const control::Strike& strike) {
    for (const MigrationState phase : {MigrationState::kSetup, MigrationState::kDataTransfer}) {
      if (phase < strike.at.phase) print_line(name(phase), "");
    }
    const bool has_begun = strike.at.phase != MigrationState::kNoMigration;
    print_line(has_begun ? name(strike.at.phase) : "Queued", strike_text(cluster_, strike));
    printed_ = strike.at.phase;
  }

  void print_new() override { print_events(); }

  void print_outcome(const json::object& migration) override {
    const int exit = migration_exit(migration);
    const bool has_failed = exit == kExitOnSource || exit == kExitElsewhere;
    print_line(text_in(migration, "status"), has_failed ? cause_of_failure(cluster_, migration) +
                                                              " " + vm_fate_sentence(migration)
                                                        : migration_sentence(migration));
  }

 protected:
  void print_phase(const std::string&, MigrationState phase) override {
    if (phase > printed_) print_line(name(phase), "");
  }

 private:
  void print_line(std::string_view state, const std::string& note) {
    constexpr std::size_t kStateWidth = 16;
    std::string column(state);
    if (!note.empty()) column.resize(kStateWidth, ' ');
    progress().phase(vm_ + ": " + column + note);
  }

  Client& cluster_;
  const std::string vm_;
  MigrationState printed_ = MigrationState::kNoMigration;
};

}  // namespace

std::string strike_text(const Client& client, const control::Strike& strike) {
  const bool has_percent = strike.at.phase == MigrationState::kDataTransfer;
  return fault::strike_phrase(strike.fault.order, client.directory().names()) +
         (has_percent ? " at " + std::to_string(strike.at.percent) + " %" : "");
}

StruckMigration follow_struck_migration(Client& client, control::Cluster& cluster,
                                        control::AimedFault aimed, std::uint64_t job,
                                        Progress& progress) {
  set_interrupt_note("The fault was not injected, and the migration continues.\n");
  const std::string vm = aimed.vm;
  AccountLines lines(client, vm, job, progress);
  if (job == aimed.job_under_way) lines.skip_past_events();
  const auto draw = [&] {
    if (progress.on_terminal()) progress.draw(progress_line(migration_of_job(client, vm, job)));
  };
  const control::Strike strike = control::strike(cluster, std::move(aimed), job, draw).get();
  lines.print_strike(strike);
  return {strike, follow_migration(client, vm, job, lines)};
}

}  // namespace failsim::cli
