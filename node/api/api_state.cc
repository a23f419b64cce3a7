// Serves the whole replicated state in one consistent read, for scenarios and `failsim wait`.
#include <string>
#include <utility>

#include <google/protobuf/util/json_util.h>

#include "node/api/api.h"
#include "node/api/state_rows.h"
#include "node/http/error_json.h"

namespace failsim::node {
namespace {

void add_to_batch(pb::RowBatch& batch, std::string key, std::string value) {
  pb::RowBatch::Row& row = *batch.add_rows();
  row.set_key(std::move(key));
  row.set_value(std::move(value));
}

// Leaves out the stored replies, and the events that the client already has.
void add_state_rows(pb::RowBatch& batch, const ClusterState& state, std::uint64_t since) {
  const std::string last_known_event = event_key(since);
  for (RowChange& row : state.rows()) {
    if (row.key.starts_with("reply/") ||
        (row.key.starts_with("event/") && row.key <= last_known_event))
      continue;
    add_to_batch(batch, std::move(row.key), std::move(*row.value));
  }
}

}  // namespace

void Api::get_state(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const std::uint64_t since = arguments.number("since", 0, kNoLimit);
  const std::string known = arguments.text("known", "");
  if (!accepts(call, arguments)) return;
  with_live(call, model::LiveData::kAllVms, [=, this](const CallPtr& common, LiveByVm reports) {
    const std::string hash = std::to_string(node_.state().hash());
    answer_aside(common, [=, live = std::move(reports)](const ClusterState& state) {
      pb::RowBatch batch;
      add_to_batch(batch, std::string(kStateHashKey), hash);
      if (hash != known) add_state_rows(batch, state, since);
      for (const auto& [vm, report] : live) {
        if (report)
          add_to_batch(batch, std::string(kLiveKeyPrefix) + vm, report->SerializeAsString());
      }
      std::string text;
      if (google::protobuf::util::MessageToJsonString(batch, &text).ok())
        return HttpResponse{200, std::move(text)};
      return HttpResponse{500,
                          error_body({Code::kInvalidData, "The state cannot be written as JSON.",
                                      "Report this as a bug."})};
    });
  });
}

}  // namespace failsim::node
