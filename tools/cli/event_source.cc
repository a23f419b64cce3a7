#include "tools/cli/event_source.h"

#include <iostream>

#include <boost/json/serialize.hpp>

#include "node/api/render.h"
#include "node/incident/account.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/node_process.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/operations/cluster_evidence.h"

namespace failsim::cli {
namespace {

// The nodes may need much longer than this to notice that quorum is lost.
constexpr std::chrono::milliseconds kLeaderPatience{3000};
constexpr std::chrono::seconds kEventWait{2};  // Then the caller looks for a restore.
constexpr std::chrono::milliseconds kPauseWithoutQuorum{250};

std::string events_target(std::uint64_t after, std::size_t limit) {
  return "/v1/events?since=" + std::to_string(after) + "&limit=" + std::to_string(limit);
}

// A node holds a read for seconds, even if it knows that it lacks the votes.
bool may_have_quorum(Client& client) {
  const ClusterDirectory& directory = client.directory();
  if (std::ranges::none_of(directory.nodes(), std::bind_front(is_responsive, directory)))
    return false;
  const json::object quorum = quorum_of(client);
  return quorum.at("quorum").as_bool() ||
         quorum.at("votes_present").as_int64() >= quorum.at("votes_needed").as_int64();
}

void warn_of_copy(Output& output, incident::Condition condition) {
  std::string warning = "The cluster is not running. These are the events until it stopped.";
  if (condition != incident::Condition::kStopped) {
    warning = condition == incident::Condition::kNoQuorum ? "The cluster has no quorum"
                                                          : "No leader has answered";
    warning +=
        ", so these events may end before the failure. See what happened: failsim explain incident";
  }
  if (output.json()) std::cerr << json::serialize(json::object{{"warning", warning}}) << "\n";
  output.message("Warning: " + warning);
}

}  // namespace

std::optional<json::value> EventSource::ask(const std::string& target) {
  if (copy_) return std::nullopt;
  const ClusterDirectory& directory = context_.client().directory();
  const bool is_first = !reader_;
  if (is_first)
    reader_.emplace(directory, context_.client().description(),
                    std::min(kLeaderPatience, context_.client().limit()));
  try {
    if (!is_first || may_have_quorum(*reader_)) return reader_->get(target);
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
  }
  copy_ = cluster_evidence(directory);
  warn_of_copy(context_.output(), copy_->condition);
  return std::nullopt;
}

json::array EventSource::page_after(std::uint64_t number) {
  if (auto answer = ask(events_target(number, kEventPage))) return std::move(answer->as_array());
  json::array events;
  const auto& rows = copy_->state.events();
  for (auto row = rows.upper_bound(number); row != rows.end() && events.size() < kEventPage; ++row)
    events.push_back(node::render::event(*row->second, copy_->state));
  return events;
}

std::int64_t EventSource::present_ns() {
  const std::optional<json::value> clock = ask("/v1/time");
  if (!clock) return present_of(*copy_);
  return context_.client().clock().wall_time().count() +
         clock->at("advanced_ms").to_number<Duration>() * kMillisecond;
}

bool EventSource::wait_after(std::uint64_t number) {
  try {
    context_.client().poll(events_target(number, 1), kEventWait);
    copy_.reset();
    return true;
  } catch (const Failure& failure) {
    if (!is_absence(failure) || !context_.client().directory().supervised()) throw;
    context_.client().clock().pause_observer(kPauseWithoutQuorum);
    return false;
  }
}

}  // namespace failsim::cli
