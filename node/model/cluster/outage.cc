// Outages: the intervals in which a VM should have run and did not.
#include "cluster/state/outages.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr Enum kOutageCause{
    "OutageCause", Kind::kUint32, kRange<0, pb::Outage::Cause_MAX>,
    [](std::uint32_t cause) { return std::string(kOutageCauseNames[cause]); }};

const pb::Outage& outage_row(const Object& outage) {
  return outage.group->outages(outage.part);
}

constexpr Property kOutageProperties[] = {
    {{.json = "name"},
     kText,
     "The VM and a number that counts back from its latest outage, as in `web/1`.",
     key_of},
    {{.json = "vm"},
     reference_to(kVm),
     "The VM that did not run.",
     [](const Object& outage) -> Value { return outage.group->name(); }},
    {{.json = "start_time"},
     kTime,
     "When the guest stopped.",
     [](const Object& outage) -> Value { return outage_row(outage).start_ns(); }},
    {{.json = "end_time"},
     or_null(kTime),
     "When the VM ran again, or was no longer meant to run; null until then.",
     [](const Object& outage) { return null_if_zero(outage_row(outage).end_ns()); }},
    ticking({{.json = "duration_ms"},
             kSint64,
             "How long the outage has lasted.",
             [](const Object& outage) -> Value {
               return length_of(outage_row(outage),
                                outage.snapshot->now() + outage.state().cluster().passed_ns()) /
                      kMillisecond;
             }}),
    {{.json = "cause"},
     one_of(kOutageCause),
     "What began the outage.",
     [](const Object& outage) -> Value {
       return static_cast<std::uint32_t>(outage_row(outage).cause());
     }},
    {{.json = "restarted"},
     kFlag,
     "True if the guest lost its memory and booted again.",
     [](const Object& outage) -> Value { return outage_row(outage).restarted(); }},
    {{.json = "is_estimate"},
     kFlag,
     "True if no node has reported when the guest stopped. For a lost node, the start is then the "
     "last time that the guest was known to run.",
     [](const Object& outage) -> Value { return outage_row(outage).is_estimate(); }},
    {{.json = "job_id"},
     or_null(kUint64),
     "The migration during which the outage began.",
     [](const Object& outage) { return null_if_zero(outage_row(outage).job()); }},
};

constexpr std::string_view kOutageColumns[] = {"vm",    "start_time", "duration_ms",
                                               "cause", "restarted",  "is_estimate"};

Objects list_outages(const Snapshot& snapshot) {
  Objects outages;
  for (const auto& [name, vm] : snapshot.state.vms()) {
    for (int i = 0; i < vm->outages_size(); ++i) {
      outages.push_back({.type = &kOutage,
                         .snapshot = &snapshot,
                         .key = name + "/" + std::to_string(vm->outages_size() - i),
                         .group = vm.get(),
                         .part = i});
    }
  }
  return outages;
}

}  // namespace

const Class kOutage = {
    .name = "outage",
    .schema = "Outage",
    .help = "A current or recent interval in which a VM should have run and did not.",
    .list = list_outages,
    .properties = kOutageProperties,
    .columns = kOutageColumns,
    .comparison = kNotCompared,
};

}  // namespace failsim::model
