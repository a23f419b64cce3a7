#include "tools/analysis/sweep/service/service_faults.h"

#include <algorithm>

#include <boost/algorithm/string/replace.hpp>

#include "cluster/base/units.h"
#include "node/incident/phrases.h"
#include "tools/backend/operations/fault_injector.h"

namespace failsim::cli::sweep {
namespace {

using namespace std::chrono_literals;

constexpr const char* kWholeCluster = "cluster";

// The cases of a kind differ by this.
enum class Variant : std::uint8_t { kNone, kWholeCluster, kLength, kPhase, kSync, kSyncOfStart };

struct ServiceKind {
  SweepFault fault;
  std::string_view family;  // Failures of one family and one check form one finding.
  Variant variant;
  bool (ServiceFault::*perform)();
  std::string_view order = {};  // HOST, VM and VARIANT are replaced.
};

constexpr SweepFault named(std::string_view name, std::string_view sentence,
                           std::chrono::seconds length = 0s) {
  return {name, sentence, PerformedFault::Effect::kKillsNodes, nullptr, nullptr, nullptr, {length}};
}

// The brief cuts end before the lease of the profile `fast` does, so their VMs go on running.
constexpr ServiceKind kServiceKinds[] = {
    {named("host-dies", "{node} died"), "crash", Variant::kNone, &ServiceFault::last_until_failover,
     "kill HOST evidence=silent"},
    {named("power-cut", "all hosts lost power", 1s), "crash", Variant::kWholeCluster,
     &ServiceFault::last_a_while, "power-off all"},
    {named("crash-at-sync", "{vm} crashed before sync VARIANT under load"), "crash", Variant::kSync,
     &ServiceFault::crash_at_sync, "crash-at-sync VM sync=VARIANT"},
    {named("host-cut-off-briefly", "{node} was cut off briefly", 7s), "partition", Variant::kNone,
     &ServiceFault::last_a_while, "isolate HOST"},
    {named("blackout", "a live migration paused {vm} for VARIANT"), "blackout", Variant::kLength,
     &ServiceFault::migrate_slowly},
    {named("host-cut-off", "{node} was cut off until the failover"), "partition", Variant::kNone,
     &ServiceFault::last_until_failover, "isolate HOST"},
    {named("crash-in-first-start", "{vm} crashed before sync VARIANT of its first start"),
     "first start", Variant::kSyncOfStart, &ServiceFault::await_crash,
     "crash-at-sync VM sync=VARIANT"},
    {named("host-cannot-send", "{node} could receive but not send", 7s), "partition",
     Variant::kNone, &ServiceFault::last_a_while, "link-cut HOST->all"},
    {named("volume-fails", "writes to the volume failed", 5s), "volume", Variant::kWholeCluster,
     &ServiceFault::last_a_while, "volume-fail"},
    {named("volume-stalls", "the volume stalled for {node}", 5s), "volume", Variant::kNone,
     &ServiceFault::last_a_while, "link-hold HOST->volume"},
    {named("migration-breaks", "a live migration of {vm} lost VARIANT"), "migration",
     Variant::kPhase, &ServiceFault::break_migration},
    {named("patch-night", "all nodes were drained and restarted in turn"), "migration",
     Variant::kWholeCluster, &ServiceFault::patch_all_nodes},
    {named("slow-link", "the links of {node} were slow", 5s), "partition", Variant::kNone,
     &ServiceFault::last_a_while, "link-delay HOST<->all min=300ms max=400ms"},
};

struct BrokenPhase {
  std::string_view name;
  std::string_view phase;
  std::string_view victim;
  std::string_view words;
};
constexpr BrokenPhase kBrokenPhases[] = {
    {"source", "move", "source", "its source in Move"},
    {"move", "move", "target", "its target in Move"},
    {"transfer", "transfer", "target", "its target in Data Transfer"},
    {"setup", "setup", "target", "its target in Setup"}};
constexpr const char* kBlackouts[] = {"4s", "16s", "1s", "8s", "2s", "500ms"};
constexpr std::uint64_t kSyncsUnderLoad = 4;
constexpr std::uint64_t kSyncsOfStart = 12;
// A service that syncs at all does so sooner.
constexpr auto kSyncLimit = 20s;

const ServiceKind& kind_of_step(const Step& step) {
  return *std::ranges::find(kServiceKinds, step.fault,
                            [](const ServiceKind& kind) { return &kind.fault; });
}

std::string variant_of(const Step& step) {
  const std::size_t slash = step.request.name.find('/');
  return slash == std::string::npos ? "" : step.request.name.substr(slash + 1);
}

const BrokenPhase* phase_named(const std::string& name) {
  const auto* const found = std::ranges::find(kBrokenPhases, name, &BrokenPhase::name);
  return found == std::end(kBrokenPhases) ? nullptr : found;
}

// With one service, the sentences call it "it".
Case case_of(const ServiceKind& kind, const std::string& vm, const std::string& variant,
             bool is_alone) {
  Step step;
  step.fault = &kind.fault;
  step.request.name = vm + (variant.empty() ? "" : "/" + variant);
  step.request.operation = kind.family;
  step.vm = kind.variant == Variant::kWholeCluster ? "" : vm;
  step.clause = kind.fault.sentence;
  boost::replace_first(step.clause, "VARIANT",
                       kind.variant == Variant::kPhase    ? std::string(phase_named(variant)->words)
                       : kind.variant == Variant::kLength ? incident::span_text(blackout_of(step))
                                                          : variant);
  boost::replace_first(step.clause, "{vm}", is_alone ? "it" : vm);
  boost::replace_first(step.clause, "{node}", is_alone ? "its host" : "the host of " + vm);
  return {step};
}

// Of many syncs, the chosen ones are spread evenly.
std::vector<std::string> variants_for(Variant variant, const ServiceVm& vm) {
  std::vector<std::string> names;
  const auto add_syncs = [&names](std::uint64_t count, std::uint64_t last) {
    for (std::uint64_t index = 0; index < count; ++index)
      names.push_back(std::to_string(1 + index * last / count));
  };
  const std::uint64_t under_load = std::min(vm.syncs_under_load, kSyncsUnderLoad);
  if (variant == Variant::kNone) names = {""};
  if (variant == Variant::kLength) names.assign(std::begin(kBlackouts), std::end(kBlackouts));
  if (variant == Variant::kSync) add_syncs(under_load, under_load);
  if (variant == Variant::kSyncOfStart)
    add_syncs(std::min(vm.syncs_of_start, kSyncsOfStart), vm.syncs_of_start);
  for (const BrokenPhase& phase : kBrokenPhases) {
    if (variant == Variant::kPhase) names.emplace_back(phase.name);
  }
  return names;
}

bool is_valid(Variant variant, const std::string& text) {
  if (variant == Variant::kPhase) return phase_named(text) != nullptr;
  if (variant == Variant::kSync || variant == Variant::kSyncOfStart)
    return text.find_first_not_of("0123456789") == std::string::npos &&
           parse_count(text, 1, 1'000'000).ok();
  if (variant != Variant::kLength) return text.empty();
  const Result<Duration> length = parse_duration(text);
  return length && length.value() > 0 && length.value() <= 600 * kSecond;
}

}  // namespace

// ---- The cases ----------------------------------------------------------------------------------

std::vector<const SweepFault*> service_faults() {
  std::vector<const SweepFault*> faults;
  for (const ServiceKind& kind : kServiceKinds) faults.push_back(&kind.fault);
  return faults;
}

std::vector<Case> service_cases(const ServiceRun& baseline) {
  const bool is_alone = baseline.vms.size() == 1;
  std::vector<Case> cases;
  for (const ServiceKind& kind : kServiceKinds) {
    if (kind.variant == Variant::kWholeCluster)
      cases.push_back(case_of(kind, kWholeCluster, "", is_alone));
    for (const ServiceVm& vm : baseline.vms) {
      for (const std::string& variant : variants_for(kind.variant, vm))
        cases.push_back(case_of(kind, vm.name, variant, is_alone));
    }
  }
  return cases;
}

Case service_case_named(const std::string& typed, const ServiceFile& file) {
  const std::string subject = typed.substr(0, typed.rfind(':'));
  const std::string vm = subject.substr(0, subject.find('/'));
  const std::string variant = subject.substr(std::min(subject.size(), vm.size() + 1));
  const std::string& first = file.services.front().name;
  const std::string examples = "A case is written like " + first + ":host-dies, " + first +
                               "/4s:blackout, " + first + "/3:crash-at-sync, " + first +
                               "/move:migration-breaks or cluster:power-cut.";
  if (subject == typed) fail_usage("\"" + shortened(typed) + "\" is not a case.", examples);
  const ServiceKind& kind =
      kind_of_step({.fault = &sweep_fault_named(typed.substr(subject.size() + 1), service_faults()),
                    .request = {}});
  const bool has_vm = kind.variant == Variant::kWholeCluster
                          ? vm == kWholeCluster
                          : std::ranges::count(file.services, vm, &Service::name) != 0;
  if (!has_vm || !is_valid(kind.variant, variant))
    fail_usage("The file has no case \"" + shortened(typed) + "\".", examples);
  return case_of(kind, vm, variant, file.services.size() == 1);
}

Duration blackout_of(const Step& step) {
  return kind_of_step(step).variant == Variant::kLength ? parse_duration(variant_of(step)).value()
                                                        : 0;
}

// An even seed would also leave zeros in a file that has grown, which ext4 and XFS do not.
std::optional<std::uint64_t> disk_seed_of(const Step& step) {
  const Variant variant = kind_of_step(step).variant;
  if (variant != Variant::kSync && variant != Variant::kSyncOfStart) return std::nullopt;
  return 2 * std::stoull(variant_of(step)) + 1;
}

// ---- Performing them ----------------------------------------------------------------------------

bool ServiceFault::precedes_start() const {
  return kind_of_step(step_).variant == Variant::kSyncOfStart;
}

void ServiceFault::inject_before_start() {
  inject();
}

bool ServiceFault::perform() {
  return (this->*kind_of_step(step_).perform)();
}

std::uint64_t ServiceFault::inject() {
  std::string line(kind_of_step(step_).order);
  boost::replace_first(line, "VARIANT", variant_of(step_));
  if (line.find("HOST") != std::string::npos) {
    const json::value vm = stage_.client.get("/v1/vms/" + step_.vm);
    boost::replace_first(line, "HOST", plain(vm.at("owner_node")));
  } else {
    boost::replace_first(line, "VM", step_.vm);
  }
  const Result<fault::Order> order =
      fault::parse_order(line + " for=2h", stage_.client.directory().names());
  if (!order) fail(order.error());
  return faults_of(stage_.client, "the sweep")->inject(order.value()).id;
}

void ServiceFault::heal(std::uint64_t id) {
  faults_of(stage_.client)->heal(id);
}

std::uint64_t ServiceFault::boots() const {
  const ProgramStatus status = stage_.deployment.status_of(step_.vm);
  return status.starts - status.restarts;
}

bool ServiceFault::last_until_failover() {
  const std::uint64_t before = boots();
  const std::uint64_t id = inject();
  const bool has_failed_over =
      stage_.deployment.wait_until(kClusterLimit, [&] { return boots() > before; });
  heal(id);
  return has_failed_over;
}

bool ServiceFault::crash_at_sync() {
  inject();
  return await_crash();
}

// The keeper heals the fault when it strikes.
bool ServiceFault::await_crash() {
  const auto has_struck = [this] {
    const std::vector<ProgramRun> runs = stage_.deployment.status_of(step_.vm).runs;
    return std::ranges::any_of(runs,
                               [](const ProgramRun& run) { return run.crashed_at_sync != 0; });
  };
  if (stage_.deployment.wait_until(precedes_start() ? stage_.limit : kSyncLimit, has_struck))
    return true;
  faults_of(stage_.client)->heal(std::nullopt);
  return has_struck();
}

bool ServiceFault::last_a_while() {
  const std::uint64_t id = inject();
  stage_.deployment.sleep(stage_.options.fault_duration.value_or(step_.fault->length.usual));
  heal(id);
  return true;
}

bool ServiceFault::migrate_slowly() {
  stage_.deployment.failsim({"migrate", step_.vm, "--blackout", variant_of(step_)});
  return true;
}

// The command fails with the migration.
bool ServiceFault::break_migration() {
  const BrokenPhase& broken = *phase_named(variant_of(step_));
  stage_.deployment.try_failsim({"migrate", step_.vm, "--fault",
                                 "kill " + std::string(broken.victim), "--during",
                                 std::string(broken.phase)});
  return !faults_of(stage_.client)->heal(std::nullopt).empty();
}

bool ServiceFault::patch_all_nodes() {
  const ClusterDirectory& directory = stage_.client.directory();
  for (const NodeId node : directory.nodes()) {
    for (const char* verb : {"drain", "restart", "resume"})
      stage_.deployment.failsim({"node", verb, directory.names().node(node)});
    obstacle_ = stage_.deployment.wait_until_ready(stage_.limit);
    if (obstacle_) break;
  }
  return true;
}

}  // namespace failsim::cli::sweep
