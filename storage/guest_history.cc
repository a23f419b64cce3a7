#include "storage/guest_history.h"

namespace failsim {
namespace {

constexpr std::size_t kGuestsInHistory = 8;
constexpr int kPausesInHistory = 16;  // for each guest

}  // namespace

void add_to_history(const pb::JournalRecord& record, GuestHistory& history) {
  if (!record.has_progress()) return;
  const pb::GuestProgress& progress = record.progress();
  if (history.empty() || history.back().guest().epoch() != record.epoch().counter() ||
      history.back().guest().boot_id() != record.boot_id()) {
    if (history.size() == kGuestsInHistory) history.erase(history.begin());
    pb::GuestId& id = *history.emplace_back().mutable_guest();
    id.set_node(progress.node());
    id.set_epoch(record.epoch().counter());
    id.set_boot_id(record.boot_id());
  }
  pb::GuestPauses& guest = history.back();
  guest.set_last_write_ns(progress.time_ns());
  guest.set_complete_until_ns(progress.time_ns());
  guest.set_write_interval_ns(progress.interval_ns());
  auto& pauses = *guest.mutable_pauses();
  for (const pb::Outage& pause : progress.pauses()) {
    if (!pauses.empty() && pauses.rbegin()->start_ns() == pause.start_ns()) pauses.RemoveLast();
    if (pauses.size() == kPausesInHistory) pauses.DeleteSubrange(0, 1);
    *pauses.Add() = pause;
  }
}

}  // namespace failsim
