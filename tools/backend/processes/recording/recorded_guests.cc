#include "tools/backend/processes/recording/recorded_guests.h"

#include "cluster/state/vm_row.h"

namespace failsim::cli {

handover::Process RecordedGuests::service_of(const handover::Process& boot) const {
  const auto found = services_.find(boot);
  return found == services_.end() ? boot : found->second;
}

void RecordedGuests::service_restarted(const handover::Process& service, Incarnation boot) {
  const auto former = sites_.extract(service_of({service.node, boot}));
  services_[{service.node, boot}] = service;
  if (former.empty()) return;
  Site& site = sites_[service] = std::move(former.mapped());
  site.has_service_stopped = false;
  site.lease_until = 0;
}

bool RecordedGuests::has_service_stopped(const handover::Process& service) const {
  const auto found = sites_.find(service);
  return found != sites_.end() && found->second.has_service_stopped;
}

void RecordedGuests::happened(const handover::Process& boot, const pb::Observation& observation) {
  const handover::Process process = service_of(boot);
  Site& site = sites_[process];
  if (observation.has_service_stopped()) {
    site.has_service_stopped = true;
    checker_.tell(history::GuestsStopped{process, true});
  } else if (observation.has_guest_executes()) {
    const auto& executes = observation.guest_executes();
    if (executes.is_first()) {
      checker_.tell(history::GuestBegins{process.node, executes.vm(), executes.counter()});
    }
    const Epoch epoch = epoch_of(executes.epoch());
    site.executing[executes.vm()] = {epoch, executes.is_unleased()};
    site.guests[executes.vm()].is_held_by_transfer = false;
    checker_.guest_executes(process, executes.vm(), epoch,
                            executes.is_unleased() ? kNever : site.lease_until);
  } else if (observation.has_guest_stops()) {
    site.executing.erase(observation.guest_stops().vm());
    checker_.guest_stops(process, observation.guest_stops().vm());
  } else if (observation.has_guest_paused()) {
    site.guests[observation.guest_paused().vm()].is_held_by_transfer = true;
    checker_.job_step(handover::Step::kPause, process, observation.guest_paused().vm(),
                      observation.guest_paused().job());
  } else if (observation.has_guest_held()) {
    const auto& held = observation.guest_held();
    if (held.held()) {
      site.guests[held.vm()] = {held.boot_id(), false};
    } else {
      site.guests.erase(held.vm());
    }
  } else if (observation.has_transfer_held()) {
    const auto& held = observation.transfer_held();
    const std::pair<std::string, TaskId> transfer(held.vm(), held.job());
    if (held.held()) {
      site.transfers.insert(transfer);
    } else {
      site.transfers.erase(transfer);
    }
  } else if (observation.has_round_ended()) {
    const auto& round = observation.round_ended();
    checker_.tell(history::RoundEnded{process.node, round.vm(), round.job(), round.attempt(),
                                      round.round(), round.max_rounds(), round.bytes_sent(),
                                      round.dirty_bytes(), round.is_decided(),
                                      static_cast<PrecopyDecision>(round.decision())});
  }
}

// A quantum that began after the lease is executed time, whatever was granted.
void RecordedGuests::ran_last(const handover::Process& boot, const std::string& vm, Time at) {
  const handover::Process process = service_of(boot);
  const Site& site = sites_[process];
  const auto found = site.executing.find(vm);
  if (found == site.executing.end() || found->second.is_unleased || at < site.lease_until) return;
  checker_.guest_executes(process, vm, found->second.epoch, at + 1);
}

void RecordedGuests::lease_lasts(const handover::Process& process, Time until) {
  checker_.tell(history::LeaseLasts{process, until});
  Site& site = sites_[process];
  site.lease_until = until;
  for (const auto& [vm, execution] : site.executing) {
    if (!execution.is_unleased) checker_.guest_executes(process, vm, execution.epoch, until);
  }
}

void RecordedGuests::ended(const handover::Process& process) {
  sites_.erase(process);
}

// ---- the volume ---------------------------------------------------------------------------------

// The volume answers a repeated request without writing again. What it wrote and could not note
// before it was ended itself is known from what it found later.
void RecordedGuests::volume_wrote(const pb::Observation::VolumeWrote& wrote) {
  const Epoch epoch = epoch_of(wrote.epoch());
  const handover::Process writer{wrote.node(), wrote.writer()};
  Journal& journal = journals_[wrote.vm()];
  if (wrote.counter() == 0) {
    while (journal.counter < wrote.last_counter()) {
      record(wrote.vm(), journal.epoch, journal.counter + 1, journal.writer);
    }
    if (epoch != journal.epoch) record(wrote.vm(), epoch, 0, writer);
  } else if (wrote.counter() != journal.counter || epoch != journal.epoch) {
    record(wrote.vm(), epoch, wrote.counter(), writer);
  }
}

void RecordedGuests::record(const std::string& vm, const Epoch& epoch, std::uint64_t counter,
                            const handover::Process& writer) {
  Journal& journal = journals_[vm];
  journal.epoch = epoch;
  if (counter != 0) journal.counter = counter;
  journal.writer = writer;
  checker_.tell(history::VolumeRecord{vm, epoch, counter, writer.node, writer.incarnation});
}

// ---- what is left -------------------------------------------------------------------------------

invariants::Holdings RecordedGuests::holdings(const handover::Process& process) const {
  invariants::Holdings holdings;
  holdings.node = process.node;
  const auto found = sites_.find(process);
  if (found == sites_.end()) return holdings;
  for (const auto& [vm, guest] : found->second.guests) {
    holdings.guests.push_back({vm, guest.boot_id, guest.is_held_by_transfer});
  }
  for (const auto& [vm, job] : found->second.transfers) holdings.transfers.push_back({vm, job});
  return holdings;
}

}  // namespace failsim::cli
