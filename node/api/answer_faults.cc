#include "node/api/answer_faults.h"

#include <algorithm>
#include <iterator>

#include "cluster/base/units.h"
#include "cluster/fault/answer.h"

namespace failsim::node {

Result<fault::Order> as_failpoint(const fault::Order& order) {
  if (!fault::is_answer(*order.kind)) return order;
  const std::string& operation = order.on.from.names.front();
  if (const auto number = scriptable_number(operation)) return fault::failpoint_of(order, *number);
  std::vector<std::string_view> known;
  for (const HttpRoute& route : scriptable_routes()) known.push_back(route.operation);
  const std::string near = nearest(operation, known);
  return Error{
      Code::kInvalidParameter,
      "There is no operation \"" + shortened(operation) + "\" whose answer can be scripted.",
      near.empty() ? "They are listed at the end of: failsim help --markdown http"
                   : "Did you mean \"" + near + "\"?"};
}

ScriptedAnswer take_scripted_answer(const HttpRoute* route, ArmedPoints& points,
                                    bool passes_prepared) {
  ScriptedAnswer scripted;
  const auto operation = route == nullptr ? std::nullopt : scriptable_number(route->operation);
  if (!operation) return scripted;
  // A request gets one error, so the next fault with an error waits for the next request.
  const auto refuses = [route](const ArmedPoints::Drawn& drawn) {
    return drawn.term.action != fault::Term::Action::kOff &&
           fault::scripted_error(drawn.term, route->operation, drawn.id).has_value();
  };
  auto all_drawn = points.take(fault::point_of_operation(*operation), refuses);
  if (passes_prepared && std::ranges::none_of(all_drawn, refuses)) {
    std::ranges::copy(points.take(*fault::find_point(fault::kFailPoint), refuses),
                      std::back_inserter(all_drawn));
  }
  for (const auto& drawn : all_drawn) {
    if (drawn.term.action == fault::Term::Action::kOff) continue;
    scripted.faults.push_back(drawn.id);
    scripted.delay = std::max(scripted.delay, drawn.lease);
    scripted.error = fault::scripted_error(drawn.term, route->operation, drawn.id);
  }
  return scripted;
}

}  // namespace failsim::node
