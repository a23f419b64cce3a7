// Serves the requests that `failsim reset` and `failsim snapshot save` send to the cluster
// database.
#include <utility>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "node/api/api.h"

namespace failsim::node {

void Api::reset_database(const CallPtr& call) {
  Arguments none = Arguments::of_body(call->request.body);
  if (!accepts(call, none)) return;
  pb::Request request;
  request.mutable_reset();
  ask(call, std::move(request), [call](const pb::Reply& reply) {
    const pb::ResetProgress& step = reply.reset();
    answer(call, {{"nodes", boost::json::array(step.nodes().begin(), step.nodes().end())},
                  {"groups", step.groups()},
                  {"settings", step.settings()},
                  {"remaining", step.remaining()},
                  {"task", reply.task()}});
  });
}

void Api::mark_snapshot(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  pb::Request request;
  request.mutable_mark_snapshot()->set_is_marked(arguments.flag("is_marked", true));
  if (!accepts(call, arguments)) return;
  ask(call, std::move(request), [call](const pb::Reply&) { answer(call, boost::json::object()); });
}

}  // namespace failsim::node
