// The route for a node's Windows event log.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/state/object_name.h"
#include "cluster/windows_log.h"
#include "node/api/api.h"
#include "node/api/json_words.h"
#include "node/api/render.h"
#include "node/base/time_text.h"

namespace failsim::node {
namespace {

boost::json::array log_entries(const ClusterState& state, NodeId node,
                               const std::vector<LocalEvent>& local) {
  boost::json::array entries;
  for (const WindowsLogEntry& entry : windows_log(state, node, local)) {
    const WindowsEvent& event = *entry.event;
    const std::vector<std::string> properties = properties_of(entry, state);
    entries.push_back(boost::json::object{
        {"time", rfc3339_utc(entry.wall_time_ns)},
        {"event_id", event.id},
        {"level", named(static_cast<std::uint32_t>(event.level), name(event.level))},
        {"provider", text(event.provider())},
        {"log", text(event.log_name())},
        {"meaning", text(event.meaning)},
        {"properties", boost::json::array(properties.begin(), properties.end())},
        {"event",
         entry.source == nullptr ? boost::json::value() : render::event(*entry.source, state)}});
  }
  return entries;
}

}  // namespace

void Api::get_event_log(const CallPtr& call) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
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
