// The route for a node's Windows event log.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/subnet.h"
#include "cluster/state/object_name.h"
#include "cluster/windows_log/node_log.h"
#include "node/api/api.h"
#include "node/api/json_words.h"
#include "node/api/render.h"
#include "node/base/time_text.h"

namespace failsim::node {
namespace {

boost::json::array log_entries(const ClusterState& state, NodeId node,
                               const std::vector<LocalEvent>& local) {
  boost::json::array entries;
  const std::string computer = state.names().node(node) + "." + std::string(kDomain);
  for (const WindowsLogEntry& entry : windows_log(state, node, local)) {
    const WindowsEvent& event = *entry.event;
    boost::json::array data;
    for (const std::string& value : entry.data) {
      data.push_back(
          boost::json::object{{"name", text(event.values[data.size()].name)}, {"value", value}});
    }
    entries.push_back(boost::json::object{
        {"time", rfc3339_utc(entry.wall_time_ns)},
        {"event_id", event.id},
        {"level", named(static_cast<std::uint32_t>(event.level), name(event.level))},
        {"record_id", entry.record_id},
        {"computer", computer},
        {"provider", text(event.origin.provider)},
        {"provider_guid", text(event.origin.provider_guid)},
        {"log", text(event.origin.log)},
        {"task", named(event.task.value, event.task.name)},
        {"keywords", static_cast<std::int64_t>(event.keywords())},
        {"meaning", text(event.meaning)},
        {"message", entry.message},
        {"data", std::move(data)},
        {"has_user_data", event.origin.has_user_data},
        {"properties", boost::json::array(entry.data.begin(), entry.data.end())},
        {"event",
         entry.source == nullptr ? boost::json::value() : render::event(*entry.source, state)}});
  }
  return entries;
}

}  // namespace

void Api::get_event_log(const CallPtr& call) {
  const auto respond = [this, call] {
    const pb::Node* node = node_.state().find_node(call->names[0]);
    if (node == nullptr) return refuse(call, no_such_node(call->names[0]));
    answer_aside(
        call, [id = node->id(), local = node_.local_events(node->id())](const ClusterState& state) {
          return HttpResponse{200, boost::json::serialize(log_entries(state, id, local))};
        });
  };
  if (!node_.has_quorum()) return respond();
  // The log matters most when the quorum has just been lost, so a failed read is no refusal.
  node_.read([respond](Code) { respond(); });
}

}  // namespace failsim::node
