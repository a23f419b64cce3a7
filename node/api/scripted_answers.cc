#include "node/api/scripted_answers.h"

#include <optional>
#include <utility>

#include <boost/json/parse.hpp>

#include "cluster/fault/answer.h"
#include "cluster/state/vm_row.h"
#include "node/api/answer_faults.h"
#include "node/api/api.h"
#include "node/api/arguments.h"
#include "node/api/governing_route.h"
#include "node/api/service.h"
#include "node/base/log.h"

namespace failsim::node {
namespace {

// A request to migrate that was accepted, and whose response waits for the end of the Setup phase.
struct HeldMigration {
  static constexpr int kMaxPolls = 300;  // Each poll waits up to 10 ms.

  void poll(int polls_left) const {
    const std::string target = "/v1/tasks/" + std::to_string(task) + "?wait_ms=10";
    serve({"GET", target, "", ""}, [held = *this, polls_left](const HttpResponse& answer) {
      if (answer.status != 200) return held.respond(held.accepted);
      const boost::json::value row = boost::json::parse(answer.body.text());
      const std::string message = fault::injected_failure_message(held.armed.term.word);
      if (row.at("error").is_object() && row.at("error").at("message").as_string() == message) {
        return held.fail(message);
      }
      const bool is_in_setup =
          row.at("migration_status") == "Queued" || row.at("migration_status") == "Setup";
      is_in_setup&& polls_left > 0 ? held.poll(polls_left - 1) : held.respond(held.accepted);
    });
  }

  void fail(const std::string& message) const {
    Error error = *fault::scripted_error(armed.term, "migrate", armed.id);
    error.message = message;
    call_after(armed.lease, [error, late = respond] { late(response_of(error)); });
  }

  HttpHandler serve;
  std::function<void(Duration, std::function<void()>)> call_after;
  ArmedPoints::Drawn armed;
  Respond respond;
  HttpResponse accepted = {};
  std::uint64_t task = 0;
};

// Returns the fault that may fail the migration which this request begins.
std::optional<ArmedPoints::Drawn> scripted_failure_of(const HttpRequest& request,
                                                      const ArmedPoints& board) {
  static const fault::PointId kPoint = *fault::find_point(fault::kFailPoint);
  auto armed = board.find_armed(kPoint, fault::kScriptedFailWord);
  const HttpRoute* const route = armed ? find_route(request.method, request.target) : nullptr;
  return route != nullptr && route->operation == "migrate" ? armed : std::nullopt;
}

bool asks_for_live_migration(const HttpRequest& request, const ClusterState& state) {
  const std::optional<Target> target = parse_target(request.target);
  const pb::Vm* const vm = target ? state.vm(state.vm_name(target->path.at(2))) : nullptr;
  return vm != nullptr && !is_off(*vm) &&
         Arguments::of_body(request.body).text("type", "live") == "live";
}

}  // namespace

HttpHandler with_scripted_answers(HttpHandler serve, ArmedPoints& board, NodeService& node) {
  const auto call_after = std::bind_front(&NodeService::call_after, &node);
  return [serve = std::move(serve), &board, &node, call_after](const HttpRequest& request,
                                                               Respond respond) {
    const auto armed = scripted_failure_of(request, board);
    const bool is_live = armed && asks_for_live_migration(request, node.state());
    const HttpRoute* const route = governing_route(request.method, request.target, request.body);
    const ScriptedAnswer scripted = take_scripted_answer(route, board, armed && !is_live);
    for (const std::uint64_t fault : scripted.faults) {
      log(Level::kInfo, "answer: fault " + std::to_string(fault) + " changes the response to " +
                            std::string(route->operation));
    }
    if (scripted.delay > 0) {
      respond = [call_after, delay = scripted.delay, late = std::move(respond)](HttpResponse made) {
        call_after(delay, [late, answer = std::move(made)] { late(answer); });
      };
    }
    if (scripted.error) return respond(response_of(*scripted.error));
    if (is_live) {
      respond = [held = HeldMigration{serve, call_after, *armed, std::move(respond)}](
                    const HttpResponse& made) mutable {
        if (made.status != 200) return held.respond(made);
        held.accepted = made;
        held.task = boost::json::parse(made.body.text()).at("task").to_number<std::uint64_t>();
        held.poll(HeldMigration::kMaxPolls);
      };
    }
    serve(request, std::move(respond));
  };
}

}  // namespace failsim::node
