#include "tools/analysis/sweep/faults/recorder.h"

#include <algorithm>

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kMostKeptReads = 20 * kMostChanges;
// Polling must leave space in the timeline for what the program does afterwards.
constexpr std::size_t kMostReadEntries = 20'000;
constexpr std::size_t kMostTimelineEntries = 25'000;

bool sends_own_requests(const Request& request) {
  static const std::set<std::string> kCommands = {"runCommand",    "waitFor",     "killNode",
                                                  "stopNode",      "restartNode", "startNode",
                                                  "cancelShutdown"};
  return request.is_power_action || kCommands.contains(request.operation);
}

void keep_request(const Request& request, std::vector<Request>& list,
                  RequestRecorder::Ticket& ticket) {
  ticket.list = &list;
  ticket.index = list.size();
  list.push_back(request);
}

std::string occurrence_suffix(std::size_t number) {
  return number > 1 ? "@" + std::to_string(number) : "";
}

}  // namespace

RequestRecorder::Ticket RequestRecorder::arrived(Request& request) {
  Ticket ticket{++run_.requests};
  saw_event(request.last_event);
  request.last_event = last_event_;
  request.position = actions_;
  inherit_from_commands(request);
  note(request.time_ns, request.is_action() ? "change" : "read", request.node + "  " + request.line,
       request.origin);
  if (request.is_action()) record_action(request, ticket);
  if (request.is_read) record_read(request, ticket);
  waits_.follow(request);
  if (sends_own_requests(request))
    open_commands_[ticket.serial] = {request.is_action(), request.origin,
                                     request.is_power_action ? request.process : ""};
  return ticket;
}

// Only commands run inside a command. A node does not report the process or thread that runs them.
void RequestRecorder::inherit_from_commands(Request& request) const {
  if (request.command.empty()) return;
  for (const auto& [serial, command] : open_commands_) {
    if (!command.process.empty() && command.process != request.process) continue;
    request.is_nested = request.is_nested || command.is_action;
    if (request.origin == Origin()) request.origin = command.origin;
  }
}

void RequestRecorder::record_action(Request& request, Ticket& ticket) {
  if (const auto known = changes_by_id_.find(request.id); known != changes_by_id_.end()) {
    ticket = {ticket.serial, true, &run_.changes, known->second};
    request.name = run_.changes[known->second].name;
    return;
  }
  // A request to a control route has the same operation as the power action that it contains.
  if (request.is_power_action && request.is_nested) request.name += "/command";
  request.name += occurrence_suffix(++occurrences_[request.name]);
  ++actions_;
  reads_since_action_.clear();
  if (!request.is_nested) last_step_ = request.title;
  std::vector<Request>& list = request.is_change ? run_.changes : run_.power_actions;
  if (list.size() > kMostChanges) return;
  if (request.is_change && !request.id.empty()) changes_by_id_[request.id] = list.size();
  keep_request(request, list, ticket);
}

void RequestRecorder::record_read(Request& request, Ticket& ticket) {
  const Origin& origin = request.origin;
  const bool is_of_property = origin.line != 0 && origin.cmdlet.empty();
  if (!is_of_property && run_.read_kinds.size() < kMostKeptReads)
    run_.read_kinds.insert({caller_of(request), request.name});
  name_read(request);
  request.name += occurrence_suffix(actions_ + 1);
  if (!last_step_.empty()) request.title += " (after " + last_step_ + ")";
  if (run_.reads.size() < kMostKeptReads && reads_since_action_.insert(request.name).second)
    keep_request(request, run_.reads, ticket);
}

void RequestRecorder::ended(const Ticket& ticket, const Request& request) {
  open_commands_.erase(ticket.serial);
  if (ticket.list == nullptr) return;
  Request& kept = ticket.list->at(ticket.index);
  if (!ticket.is_retry) kept.time_ns = request.time_ns;
  // An attempt that has succeeded counts, whatever becomes of the others.
  if (request.status == 0 || (kept.status != 0 && kept.status < 400)) return;
  kept.status = request.status;
  kept.is_served = request.is_served;
  kept.refusal = request.refusal;
  kept.message = request.message;
  kept.task = request.task;
  kept.answered_ns = request.answered_ns;
  kept.stopped_after = request.stopped_after;
}

void RequestRecorder::saw_event(std::uint64_t number) {
  last_event_ = std::max(last_event_, number);
}

void RequestRecorder::note(std::int64_t time_ns, const std::string& kind, const std::string& text,
                           const Origin& origin) {
  std::vector<Entry>& timeline = run_.timeline;
  const std::size_t most = kind == "change" ? kMostTimelineEntries : kMostReadEntries;
  if (!timeline.empty() && timeline.back().text == text && timeline.back().origin == origin) {
    ++timeline.back().repeats;
    timeline.back().last_ns = time_ns;
  } else if (timeline.size() < most || kind == "fault") {
    timeline.push_back({time_ns, last_event_, kind, text, 1, origin, time_ns});
  }
}

}  // namespace failsim::cli::sweep
