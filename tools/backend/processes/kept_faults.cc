#include "tools/backend/processes/kept_faults.h"

#include <algorithm>
#include <csignal>

#include <unistd.h>

#include "node/base/boottime.h"
#include "node/runtime/service_orders.h"
#include "tools/backend/client/node_process.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

control::ActiveFault as_active(const node::FaultFiles::Entry& entry) {
  const node::FaultInForce& fault = entry.fault;
  return {fault.id, entry.node, fault.order, fault.by,
          std::max<Duration>(0, fault.until - node::true_boottime_now())};
}

}  // namespace

KeptFaults::KeptFaults(const ClusterDirectory& directory, ProcessOf process_of, FaultTeller& teller)
    : directory_(directory),
      files_(directory.path(), ::getpid()),
      process_of_(std::move(process_of)),
      teller_(teller) {
  remove_tree(files_.folder().parent_path());
  make_directories(files_.folder());
}

void KeptFaults::inject(std::uint64_t id, const control::FaultPart& part, const std::string& by) {
  if (healed_.contains(id))
    fail(Code::kOperationAborted, "The fault " + std::to_string(id) + " was healed.", "");
  must(node::reach_of(part.order, part.node, directory_.members()));
  const Time now = node::true_boottime_now();
  for (Entry known : active()) {
    if (known.fault.id != id || known.node != part.node) continue;
    known.fault.until = now + part.order.lease;
    return write(known);
  }
  const Entry added{part.node, {id, part.order, by, now, now + part.order.lease}};
  write(added);
  incident::ActionNote injection = incident::injection_note(id, part.order, part.node);
  injection.is_kept = true;
  injection.is_by_failpoint = by == "failpoint";
  tell("injected", added.fault, injection);
}

std::vector<control::ActiveFault> KeptFaults::list() const {
  std::vector<control::ActiveFault> faults;
  std::ranges::transform(active(), std::back_inserter(faults), as_active);
  return faults;
}

std::vector<control::ActiveFault> KeptFaults::heal(std::optional<std::uint64_t> id) {
  std::vector<control::ActiveFault> healed;
  for (Entry entry : active()) {
    if (id && *id != entry.fault.id) continue;
    healed.push_back(as_active(entry));
    healed_.insert(entry.fault.id);
    entry.fault.until = node::FaultFiles::kHealed;
    write(entry);
  }
  end_due();
  return healed;
}

std::optional<Duration> KeptFaults::end_due() {
  std::optional<Duration> next;
  const auto lacks_process = [this](NodeId node) { return !process_of_(node_name(node)); };
  for (const Entry& entry : must(files_.read(lacks_process))) {
    const Duration rest = as_active(entry).remaining;
    if (rest > 0 && !directory_.is_evicted(entry.node)) {
      next = std::min(rest, next.value_or(rest));
      continue;
    }
    if (const auto error = files_.remove(entry.node, entry.fault.id)) fail(*error);
    tell(entry.fault.until == node::FaultFiles::kHealed ? "healed" : "expired", entry.fault,
         fault_note(incident::ActionNote::What::kHealed, entry.fault.id, entry.node));
  }
  return next;
}

std::vector<KeptFaults::Entry> KeptFaults::active() const {
  std::vector<Entry> entries = must(files_.read([](NodeId) { return true; }));
  std::erase_if(entries, [](const Entry& entry) { return as_active(entry).remaining == 0; });
  return entries;
}

void KeptFaults::write(const Entry& entry) const {
  if (const auto error = files_.write(entry.node, entry.fault)) fail(*error);
  if (const auto process = process_of_(node_name(entry.node)))
    ::kill(*process, node::kOrdersSignal);
}

void KeptFaults::tell(const char* what, const node::FaultInForce& fault,
                      const incident::ActionNote& note) {
  note_action(directory_, note);
  teller_.tell({{"what", what},
                {"fault", fault.id},
                {"order", fault::to_text(fault.order)},
                {"by", fault.by}});
}

}  // namespace failsim::cli
