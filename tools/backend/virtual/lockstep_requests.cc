#include "tools/backend/virtual/lockstep_requests.h"

#include "cluster/base/units.h"
#include "node/api/arguments.h"

namespace failsim::cli {
namespace {

class OpenRequest {
 public:
  OpenRequest(Lockstep& clock, const node::HttpRequest& request, node::Respond respond)
      : lockstep_(clock.weak_from_this()),
        began_(clock.now()),
        is_from_sweep_(request.user_agent == node::kSweepUserAgent),
        turn_(is_from_sweep_ ? clock.turn() : Lockstep::kNoTurn),
        client_(request.asker),
        respond_(std::move(respond)) {
    const auto limit = node::parse_number(request.time_limit, kMaximumDuration);
    limit_ = add_wait(clock, Lockstep::Kind::kStep,
                      limit ? began_ + static_cast<Duration>(*limit) : kNever, [this] {
                        finish({408, ""});
                      });
    if (is_from_sweep_) return;
    clock.count_program_wait();
    cost_ = clock.request_cost().of_next(request.method + request.target + request.body, began_,
                                         limit ? static_cast<Duration>(*limit) : kNever);
  }
  ~OpenRequest() { finish(node::no_response()); }
  OpenRequest(const OpenRequest&) = delete;
  OpenRequest& operator=(const OpenRequest&) = delete;

  void on_arrival(Lockstep& clock, std::function<void()> serve) const {
    add_wait(clock, Lockstep::Kind::kStep, began_ + cost_, std::move(serve));
  }

  void finish(node::HttpResponse response) {
    const std::shared_ptr<Lockstep> clock = lockstep_.lock();
    if (clock == nullptr || !respond_) return;
    clock->cancel(limit_);
    if (!is_from_sweep_) clock->request_cost().note_response(clock->now());
    response.time_taken = std::to_string(clock->now() - began_);
    add_wait(*clock, Lockstep::Kind::kSleep, clock->now(),
             std::bind_front(std::exchange(respond_, nullptr), std::move(response)));
  }

 private:
  Lockstep::WaitId add_wait(Lockstep& clock, Lockstep::Kind kind, Time due,
                            std::function<void()> end) const {
    return clock.add({kind, due, std::move(end), is_from_sweep_, turn_, std::nullopt, client_});
  }

  const std::weak_ptr<Lockstep> lockstep_;
  const Time began_;
  const bool is_from_sweep_;
  const Lockstep::TurnId turn_;
  const std::shared_ptr<const node::Asker> client_;
  node::Respond respond_;
  Lockstep::WaitId limit_ = 0;
  Duration cost_ = 0;
};

}  // namespace

node::HttpHandler with_lockstep(node::HttpHandler serve,
                                const std::shared_ptr<Lockstep>& lockstep) {
  return [serve = std::move(serve), weak = std::weak_ptr(lockstep)](node::HttpRequest request,
                                                                    const node::Respond& respond) {
    const std::shared_ptr<Lockstep> clock = weak.lock();
    if (clock == nullptr) return respond(node::no_response());
    const auto open = std::make_shared<OpenRequest>(*clock, request, respond);
    request.time_limit.clear();
    open->on_arrival(*clock, [serve, open, request = std::move(request)] {
      serve(request, std::bind_front(&OpenRequest::finish, open));
    });
  };
}

node::TakeTurn interception_turns(const std::shared_ptr<Lockstep>& lockstep) {
  return [weak = std::weak_ptr(lockstep)](const node::ActInTurn& act) {
    const std::shared_ptr<Lockstep> clock = weak.lock();
    if (clock == nullptr) return;
    const auto begin = [weak, act] {
      act([weak, turn = weak.lock()->begin_turn()] {
        if (const auto alive = weak.lock()) alive->end_turn(turn);
      });
    };
    clock->add({.kind = Lockstep::Kind::kStep, .due = clock->now(), .end = begin});
  };
}

}  // namespace failsim::cli
