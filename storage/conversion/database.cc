#include "storage/conversion/database.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/apply/apply.h"
#include "cluster/member/forced_quorum.h"
#include "cluster/raft/log.h"
#include "cluster/state/row_key.h"
#include "storage/conversion/rows.h"
#include "storage/conversion/settings.h"

namespace failsim::conversion {
namespace {

// Returns the error code that the older release gave the request, if any store has applied it.
std::optional<std::uint32_t> former_result(const pb::Request& request,
                                           std::span<const StoreContent> stores) {
  const std::string key = reply_key(request.client(), request.sequence());
  for (const StoreContent& store : stores) {
    const std::vector<RowChange>& rows = store.recovered.rows;
    const auto row = std::ranges::lower_bound(rows, key, {}, &RowChange::key);
    pb::StoredReply stored;
    if (row != rows.end() && row->key == key && stored.ParseFromString(*row->value))
      return stored.reply().code();
  }
  return std::nullopt;
}

Error request_refused(const pb::Request& request, Index index, const pb::Reply& reply) {
  const auto* body = pb::Request::descriptor()->FindFieldByNumber(request.body_case());
  return {Code::kInvalidState,
          "The cluster database cannot be converted: its log entry " + std::to_string(index) +
              ", the request " + (body == nullptr ? "of an unknown kind" : body->name()) +
              ", may have been acknowledged, but this release refuses it. " + reply.message(),
          "Start and stop the cluster once with the release that wrote it."};
}

std::optional<Error> apply_older_entry(ClusterState& state, const pb::LogEntry& entry,
                                       std::span<const StoreContent> others,
                                       RefusedRequests refused) {
  const std::optional<pb::Command> command = converted_command(entry.command());
  if (!command) return std::nullopt;
  ClusterState next = state;
  const std::optional<pb::Reply> reply = failsim::apply(next, *command, entry.index()).reply;
  if (command->has_request()) {
    const bool was_refused = former_result(command->request(), others).value_or(0) != 0;
    if (was_refused && reply->code() == 0) return std::nullopt;
    if (!was_refused && reply->code() != 0 && refused == RefusedRequests::kStop)
      return request_refused(command->request(), entry.index(), *reply);
  }
  next.take_changes();
  state = std::move(next);
  return std::nullopt;
}

}  // namespace

Result<StoreContent> converted(StoreContent store, std::span<const StoreContent> others,
                               RefusedRequests refused) {
  if (!is_older(store)) return store;
  Recovered& content = store.recovered;
  ClusterState state = converted_state(store.identity.bootstrap, content.rows);
  for (const EntryPtr& entry : content.entries) {
    if (entry->index() <= content.applied) continue;
    if (auto error = apply_older_entry(state, *entry, others, refused)) return *error;
  }
  const raft::Log log(content.log_start, content.entries);
  pb::LogStart end = log.position_of(log.last_index());
  *end.mutable_configuration() = last_configuration(store.identity.bootstrap, content);
  content.applied = end.index();
  content.log_start = std::move(end);
  content.entries.clear();
  content.rows = state.rows();
  store.identity.format = kStoreFormat;
  store.identity.bootstrap = converted_bootstrap(store.identity.bootstrap);
  return store;
}

}  // namespace failsim::conversion
