#include "node/api/scripted_answers.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "cluster/fault/answer.h"
#include "node/api/governing_route.h"
#include "node/base/log.h"
#include "node/http/error_json.h"

namespace failsim::node {
namespace {

struct Scripted {
  std::optional<Error> error;  // of the oldest fault that has one
  Duration delay = 0;          // the longest
};

Scripted scripted_for(const HttpRequest& request, FailpointBoard& board) {
  Scripted scripted;
  const HttpRoute* const route = governing_route(request.method, request.target, request.body);
  const auto operation = route == nullptr ? std::nullopt : scriptable_number(route->operation);
  if (!operation) return scripted;
  const auto no_dice = [](std::uint64_t) { return std::uint64_t{0}; };
  // A request gets one error, so the next fault with an error waits for the next request.
  const auto refuses = [route](const FailpointBoard::Drawn& drawn) {
    return drawn.term.action != fault::Term::Action::kOff &&
           fault::scripted_error(drawn.term, route->operation, drawn.id).has_value();
  };
  for (const auto& drawn : board.pass(fault::point_of_operation(*operation), no_dice, refuses)) {
    if (drawn.term.action == fault::Term::Action::kOff) continue;
    log(Level::kInfo, "answer: fault " + std::to_string(drawn.id) + " scripts that of " +
                          std::string(route->operation));
    scripted.delay = std::max(scripted.delay, drawn.lease);
    scripted.error = fault::scripted_error(drawn.term, route->operation, drawn.id);
  }
  return scripted;
}

}  // namespace

HttpHandler with_scripted_answers(HttpHandler serve, FailpointBoard& board,
                                  std::function<void(Duration, std::function<void()>)> call_after) {
  return [serve = std::move(serve), &board, call_after = std::move(call_after)](
             const HttpRequest& request, Respond respond) {
    const Scripted scripted = scripted_for(request, board);
    if (scripted.delay > 0) {
      respond = [call_after, delay = scripted.delay, late = std::move(respond)](HttpResponse made) {
        call_after(delay, [late, answer = std::move(made)] { late(answer); });
      };
    }
    if (!scripted.error) return serve(request, std::move(respond));
    respond({http_status(scripted.error->code), error_body(*scripted.error)});
  };
}

}  // namespace failsim::node
