// Serves the whole replicated state in one consistent read, for scenarios and `failsim wait`.
#include <string>
#include <utility>

#include <google/protobuf/util/json_util.h>

#include "node/api/api.h"
#include "node/api/state_rows.h"
#include "node/http/error_json.h"
#include "node/model/records/property_views.h"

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

// Loads the records that have replaced the text properties. Returns the sum of their revisions.
std::uint64_t load_converted(const ClusterState& state, model::ComputerView& computers) {
  if (!computers.load) return 0;
  std::uint64_t revisions = 0;
  for (const auto& [id, node] : state.nodes()) {
    const Result<records::RecordSet> set = computers.load(id);
    if (!set) computers.error = set.error();
    if (!set || !is_converted(set.value())) continue;
    computers.loaded[id] = set.value();
    revisions += set.value().revision();
  }
  return revisions;
}

// Conditions read the properties that are views of records, too.
ClusterState with_viewed_properties(ClusterState state, const model::ComputerView& computers) {
  for (const auto& [id, set] : computers.loaded) {
    for (const records::PropertyView& view : records::kPropertyViews) {
      Value value = Value::multi_sz(read_view(set, view));
      if (validate(*find(ObjectKind::kNode, view.property), value))
        value = Value::multi_sz({"(too long for a condition)"});
      state.put_property(ObjectKind::kNode, state.node(id)->name(), view.property, value);
    }
  }
  return state;
}

}  // namespace

void Api::get_state(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const std::uint64_t since = arguments.number("since", 0, kNoLimit);
  const std::string known = arguments.text("known", "");
  if (!accepts(call, arguments)) return;
  with_live(call, model::LiveData::kAllVms, [=, this](const CallPtr& common, LiveByVm reports) {
    const std::uint64_t state_hash = node_.state().hash();
    const ViewPtr view = computer_view();
    answer_aside(common, [=, live = std::move(reports)](const ClusterState& state) {
      const std::string hash = std::to_string(state_hash + load_converted(state, *view));
      if (view->error) return checked_response(view, {});
      pb::RowBatch batch;
      add_to_batch(batch, std::string(kStateHashKey), hash);
      if (hash != known) add_state_rows(batch, with_viewed_properties(state, *view), since);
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
