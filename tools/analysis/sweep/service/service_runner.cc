#include "tools/analysis/sweep/service/service_runner.h"

#include <algorithm>

#include "tools/analysis/sweep/runner.h"
#include "tools/analysis/sweep/service/folder_copy.h"
#include "tools/analysis/sweep/service/service_faults.h"
#include "tools/analysis/sweep/service/verdict.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/keeper_signals.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/guest/program_record.h"

namespace failsim::cli::sweep {
namespace {

using guest::unix_now;
using std::chrono::milliseconds;

// The workload writes for so long before and after a fault. That covers a sync for each second.
constexpr milliseconds kTrafficTime{1200};
constexpr std::size_t kFewestWrites = 2;
// A check that still lacks the same writes after this time has found a loss.
constexpr std::chrono::seconds kCheckPatience{10};
constexpr std::uint64_t kMostCheckBytes = 4 * kMostWriteBytes;

// No service can have these names.
constexpr const char* kWorkloadFolder = "_workload";
constexpr const char* kCheckFolder = "_check";

// Only cp keeps the owners, which a set-up of root may have chosen.
void copy_tree(const Deployment& deployment, const fs::path& from, const fs::path& to) {
  remove_tree(to);
  const ProgramEnd end =
      deployment.run({"cp", "-a", from.string(), to.string()}, kCommandTimeLimit);
  if (end.exit != 0)
    fail(Code::kInvalidState, "Copying the files of the services " + ending_text(end), "");
}

// A service of root may change its user, and must still reach its folder.
fs::path reachable_folder_in(const fs::path& job) {
  fs::path folder = job / "services";
  make_directories(folder);
  for (const fs::path& path : {folder, job, job.parent_path()}) {
    if (::geteuid() == 0)
      fs::permissions(path, fs::perms::group_exec | fs::perms::others_exec, fs::perm_options::add);
  }
  return folder;
}

std::string time_text(milliseconds time) {
  return show_duration_ms(static_cast<std::uint64_t>(time.count()));
}

}  // namespace

class ServiceRunner::Attempt {
 public:
  Attempt(const ServiceRunner& runner, const RunPlan& plan, Run& run)
      : runner_(runner), plan_(plan), run_(run), seen_(run.service.emplace()) {
    const milliseconds usual = plan.usual ? plan.usual->real : milliseconds(0);
    limit_ = runner.options_.timeout.value_or(std::max<milliseconds>(kServiceLimit, 5 * usual));
    patience_ = runner.options_.timeout.value_or(std::max<milliseconds>(kCheckPatience, usual));
    for (const Service& service : file_.services) seen_.vms.push_back({service.name});
    seen_.max_unavailable = file_.max_unavailable;
    if (plan.faults.empty()) return;
    seen_.struck_vm = plan.faults.front().vm;
    fault_.emplace(ServiceFault::Stage{deployment_, runner.client_, runner.options_, limit_},
                   plan.faults.front());
  }

  void perform() {
    run_.began_ns = unix_now();
    const bool has_recovered = start() && warm_up() && strike() && recover();
    seen_.stopped_ns = unix_now();
    const Acknowledgements acknowledged = workload_ ? workload_->stop() : Acknowledgements();
    seen_.acknowledged_ns = acknowledged.times_ns;
    seen_.workload_errors = acknowledged.errors;
    if (!acknowledged.obstacle.empty()) seen_.doubt = acknowledged.obstacle;
    if (has_recovered && seen_.doubt.empty()) check(acknowledged);
    collect();
  }

 private:
  bool start() {
    const bool strikes_now = fault_ && fault_->precedes_start();
    if (strikes_now) fault_->inject_before_start();
    for (const Service& service : file_.services) {
      deployment_.start(service, service.name == seen_.struck_vm
                                     ? disk_seed_of(plan_.faults.front())
                                     : std::nullopt);
    }
    // Some syncs of a start need a client.
    if (strikes_now && is_ready() && start_workload()) return perform_fault() && is_ready();
    if (strikes_now) seen_.has_struck = has_crashed_at_sync();
    return !strikes_now && is_ready() && start_workload();
  }

  bool start_workload() {
    count_syncs(&ServiceVm::syncs_of_start);
    workload_.emplace(runner_.folder_ / kWorkloadFolder,
                      deployment_.with_addresses_of_vms(file_.workload), runner_.environment_);
    return true;
  }

  // Without a healthcheck, only the first write shows that the start is over.
  bool warm_up() {
    if (!takes_writes("the workload acknowledged nothing within ")) return false;
    if (std::ranges::any_of(file_.services,
                            [](const Service& one) { return one.healthcheck.empty(); }))
      count_syncs(&ServiceVm::syncs_of_start);
    return seen_.has_struck || writes_undisturbed();
  }

  bool writes_undisturbed() {
    std::vector<std::uint64_t> starts;
    starts.reserve(seen_.vms.size());
    for (const ServiceVm& vm : seen_.vms) starts.push_back(deployment_.status_of(vm.name).starts);
    deployment_.sleep(kTrafficTime);
    if (!takes_writes("the workload stopped acknowledging writes for ", 1)) return false;
    for (auto before = starts.begin(); const ServiceVm& vm : seen_.vms) {
      if (deployment_.status_of(vm.name).starts != *before++)
        return is_free_of(Deployment::Obstacle{vm.name, vm.name + " ended and was started again"});
    }
    return true;
  }

  bool strike() {
    if (seen_.has_struck) return true;
    if (fault_) return fault_->precedes_start() || perform_fault();
    if (!plan_.timed_faults.empty()) return perform_timed_faults();
    count_syncs(&ServiceVm::syncs_under_load);
    const std::vector<ServiceVm> before = seen_.vms;
    if (!writes_undisturbed()) return false;
    count_syncs(&ServiceVm::syncs_under_load);
    for (std::size_t index = 0; index < before.size(); ++index)
      seen_.vms[index].syncs_under_load -=
          std::min(before[index].syncs_under_load, seen_.vms[index].syncs_under_load);
    return true;
  }

  bool perform_fault() {
    const std::int64_t from = fault_->precedes_start() ? run_.began_ns : unix_now();
    seen_.has_struck = fault_->perform();
    if (!seen_.has_struck) run_.missed_fault = "the fault never struck";
    const Step& step = plan_.faults.front();
    run_.faults.push_back({.kind = std::string(step.fault->name),
                           .request = step.request.name,
                           .from_ns = from,
                           .until_ns = unix_now()});
    return is_free_of(fault_->obstacle());
  }

  // Their times count from here.
  bool perform_timed_faults() {
    RunClock clock(runner_.client_.directory());
    TimedFaults faults(runner_.client_, clock, plan_.timed_faults);
    deployment_.sleep(std::chrono::ceil<milliseconds>(
                          std::ranges::max(plan_.timed_faults, {}, &TimedFault::delay).delay) +
                      kTrafficTime);
    deployment_.wait_until(std::chrono::hours(24),
                           [this] { return faults_of(runner_.client_)->list().empty(); });
    faults.cancel();
    faults.finish(run_);
    seen_.has_struck = !run_.timeline.empty();
    run_.evidence = evidence_of(runner_.client_);
    faults.note_missed(run_);
    return true;
  }

  bool recover() {
    if (!is_ready() || !takes_writes(subject_of(seen_) + " took no write for ")) return false;
    if (seen_.has_struck) deployment_.sleep(kTrafficTime);
    return true;
  }

  bool is_ready() { return is_free_of(deployment_.wait_until_ready(limit_)); }

  bool is_free_of(const std::optional<Deployment::Obstacle>& obstacle) {
    if (!obstacle) return true;
    seen_.failure = obstacle->clause;
    failed_vm_ = obstacle->vm;
    return false;
  }

  // `failure` begins a clause that ends with the time. A program that is gone ends the wait.
  bool takes_writes(const std::string& failure, std::size_t count = kFewestWrites) {
    const std::int64_t since = unix_now();
    const auto has_writes = [&] { return workload_->writes_since(since) >= count; };
    std::optional<Deployment::Obstacle> obstacle;
    deployment_.wait_until(limit_, [&] {
      return has_writes() || !workload_->obstacle().empty() ||
             (obstacle = deployment_.lasting_failure());
    });
    if (has_writes() || !is_free_of(obstacle)) return has_writes();
    seen_.failure = failure + time_text(limit_);
    return false;
  }

  // TCP doubles its wait after each lost retransmission. So after a fault, one VM may wait for
  // another as long again as the fault has lasted.
  milliseconds longest_backoff() const {
    std::int64_t longest = 0;
    for (const auto& fault : run_.faults)
      longest = std::max(longest, fault.until_ns - fault.from_ns);
    return milliseconds(seen_.vms.size() > 1 ? longest / kMillisecond : 0);
  }

  // The patience begins again whenever fewer writes are missing.
  void check(const Acknowledgements& acknowledged) {
    using Clock = std::chrono::steady_clock;
    const fs::path output = runner_.folder_ / "_check.txt";
    const Command command = in_folder(runner_.folder_ / kCheckFolder,
                                      deployment_.with_addresses_of_vms(file_.check), output);
    const Clock::time_point began = Clock::now();
    std::string ending;
    for (Clock::time_point deadline = began + limit_; Clock::now() < deadline;
         deployment_.sleep(kTrafficTime / 2)) {
      const ProgramEnd end = deployment_.run(command, limit_);
      seen_.check_errors = end.output;
      ending = ending_text(end);
      std::error_code absent;
      if (fs::file_size(output, absent) > kMostCheckBytes && !absent) {
        seen_.doubt = "the check printed more than " + show_size(kMostCheckBytes);
        return;
      }
      if (is_missing_program(end.exit)) break;
      if (end.exit != 0) continue;
      Audit audit = audit_of(acknowledged, read_file(output).value_or(""));
      if (!seen_.audit || audit.lost_ns.size() < seen_.audit->lost_ns.size())
        deadline = std::max(Clock::now(), began + longest_backoff()) + patience_;
      seen_.audit = std::move(audit);
      if (seen_.audit->lost_ns.empty()) return;
    }
    if (seen_.audit) return;
    seen_.failure = "the check " + ending.substr(0, ending.find(':'));
    seen_.failure_log = seen_.check_errors;
  }

  void count_syncs(std::uint64_t ServiceVm::*count) {
    await_keepers(runner_.client_.directory());
    for (ServiceVm& vm : seen_.vms) vm.*count = deployment_.status_of(vm.name).syncs;
  }

  bool has_crashed_at_sync() const {
    return deployment_.status_of(seen_.struck_vm).starts >
           deployment_.status_of(seen_.struck_vm).restarts + 1;
  }

  void collect() {
    for (ServiceVm& vm : seen_.vms) {
      const ProgramStatus status = deployment_.status_of(vm.name);
      vm.log = deployment_.log_of(vm.name);
      vm.restarts = status.restarts;
      vm.doubt = status.doubt;
      for (const ProgramRun& run : status.runs) {
        if (run.loss && (run.loss->file_count != 0 || run.loss->kept_count != 0))
          std::ranges::copy(run.loss->sentences(), std::back_inserter(vm.losses));
      }
    }
    if (!seen_.failure.empty() && seen_.failure_log.empty()) {
      const std::string& vm = !failed_vm_.empty()        ? failed_vm_
                              : !seen_.struck_vm.empty() ? seen_.struck_vm
                                                         : seen_.vms.front().name;
      seen_.failure_log = deployment_.log_of(vm);
      const std::vector<std::string> errors = end_of_log(seen_.workload_errors);
      if (failed_vm_.empty() && !errors.empty())
        seen_.failure_log += "\nThe workload's last error: " + errors.back();
    }
    run_.ended_ns = unix_now();
    run_.program.exit = 0;
    run_.program.output = seen_.doubt.empty() ? seen_.failure_log : seen_.workload_errors;
    run_.program.duration = run_.program.real_duration =
        milliseconds((run_.ended_ns - run_.began_ns) / kMillisecond);
    run_.evidence = evidence_of(runner_.client_);
  }

  const ServiceRunner& runner_;
  const ServiceFile& file_ = *runner_.options_.service;
  const Deployment& deployment_ = runner_.deployment_;
  const RunPlan& plan_;
  Run& run_;
  ServiceRun& seen_;
  milliseconds limit_{0};
  milliseconds patience_{0};
  std::optional<ServiceFault> fault_;
  std::optional<Workload> workload_;
  std::string failed_vm_;
};

// A set-up may have written its folder's path into a file, so each run has the same path.
ServiceRunner::ServiceRunner(const Options& options, Client& client, const fs::path& folder,
                             const Environment& environment)
    : options_(options),
      client_(client),
      folder_(reachable_folder_in(folder)),
      environment_(environment),
      deployment_(*options.service, client, folder_, environment) {
  for (const char* name : {kWorkloadFolder, kCheckFolder})
    copy_service_folder(fs::absolute(options.service->path).parent_path(), folder_ / name);
  copy_tree(deployment_, folder_, folder / "originals");
}

void ServiceRunner::run(const RunPlan& plan, Run& run) {
  deployment_.set_stop(plan.stop);
  copy_tree(deployment_, folder_.parent_path() / "originals", folder_);
  Attempt(*this, plan, run).perform();
}

}  // namespace failsim::cli::sweep
