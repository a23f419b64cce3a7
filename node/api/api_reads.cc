// The reading half of the interface.
#include <algorithm>
#include <limits>
#include <utility>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include "cluster/state/object_name.h"
#include "cluster/state/storage_spaces.h"
#include "node/api/api.h"
#include "node/api/metrics.h"
#include "node/api/model_json.h"
#include "node/api/problem_list.h"
#include "node/api/render.h"
#include "node/api/vm_list.h"
#include "node/http/error_json.h"
#include "node/model/classes.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

constexpr std::uint64_t kLongestWaitMs = 60'000;

// Whether it costs less to write what happened since than to copy the state for another thread.
bool are_few(const ClusterState& state, std::uint64_t since) {
  constexpr int kFew = 100;
  auto row = state.events().upper_bound(since);
  for (int i = 0; i < kFew && row != state.events().end(); ++i) ++row;
  return row == state.events().end();
}

// Events with a number greater than `since`, oldest first.
HttpResponse events_after(const ClusterState& state, std::uint64_t since, std::uint64_t limit) {
  json::array events;
  const auto& rows = state.events();
  for (auto row = rows.upper_bound(since); row != rows.end() && events.size() < limit; ++row) {
    events.push_back(render::event(*row->second, state));
  }
  return {200, json::serialize(events)};
}

}  // namespace

void Api::get_status(const CallPtr& call) {
  answer(call,
         render::status(node_.state(), {node_.self(), node_.process_id(), node_.leader(),
                                        node_.has_quorum(), node_.subnet(), node_.guest_count()}));
}

// As this node sees it, also without a quorum.
void Api::get_health(const CallPtr& call) {
  answer(call, boost::json::object{{"quorum", node_.has_quorum()}});
}

void Api::get_quorum(const CallPtr& call) {
  answer(call, render::quorum(node_.state(), node_.quorum(), node_.self(), node_.has_quorum()));
}

void Api::get_vms(const CallPtr& call) {
  with_live(call, model::LiveData::kAllVms,
            [this](const CallPtr& common, LiveByVm live) { answer_vms(common, std::move(live)); });
}

// To fill in a short list costs the loop less than to wake another thread.
void Api::answer_vms(const CallPtr& call, LiveByVm live) {
  constexpr std::size_t kShortList = 256;
  std::shared_ptr<const ClusterState> state = node_.snapshot();
  if (vm_list_ != nullptr && vm_list_->state() == state) {
    return call->respond({200, vm_list_->text(live, computer_view())});
  }
  node_.work_aside([this, call, state = std::move(state), live = std::move(live),
                    view = computer_view()] {
    auto list = std::make_shared<const VmList>(state);
    const HttpResponse answer{200, list->text(live, view)};
    if (state->vms().size() > kShortList) list.reset();
    return [this, call, list, answer] {
      vm_list_ = list;
      call->respond(answer);
    };
  });
}

// Also without a quorum, when they are needed most: then only what the node knows of itself.
void Api::get_metrics(const CallPtr& call) {
  coalesce(call, [this](const CallPtr& common) {
    observe_cluster(node_, [this, common](const diagnosis::NodeView& view, LiveByVm live) {
      answer_aside(common, [view, live = std::move(live), own = metrics_.read(node_),
                            now = node_.wall_time(), computers = computer_view()](const ClusterState& state) {
        Exposition out = own;
        if (view.is_current) {
          add_model_metrics({.state = state, .live = &live, .clock_ns = now}, out);
          add_vm_counts(state, out);
        }
        if (!is_witness(view.self))
          add_problem_metrics(diagnosis::diagnose(state, {now, &view, &live, problems_of(model::programs_in({.state = state, .computers = computers}))}), out);
        add_windows_metrics(state, view.self, view.is_current, now, out);
        return HttpResponse{200, out.text(), kMetricsContentType};
      });
    });
  });
}

void Api::get_task(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const std::uint64_t wait_ms = arguments.number("wait_ms", 0, kLongestWaitMs);
  if (!accepts(call, arguments)) return;
  const auto id = parse_number(call->names[0], kNoLimit);
  if (!id) return refuse(call, no_such_task(call->names[0]));
  after_read(call, [this, call, id = *id, wait_ms] {
    const auto attempt = [this, call, id](bool is_last) -> std::optional<HttpResponse> {
      const pb::Task* const task = node_.state().task(id);
      if (task == nullptr) {
        return HttpResponse{404, error_body(no_such_task(call->names[0]))};
      }
      if (!task->complete() && !is_last) return std::nullopt;
      const model::Snapshot snapshot{node_.state()};
      return HttpResponse{
          200, json::serialize(json_of(model::task_object(model::kTask, snapshot, *task)))};
    };
    waiters_.wait(static_cast<Duration>(wait_ms) * kMillisecond, attempt, call->respond,
                  call->request.asker);
  });
}

void Api::get_repairs(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const std::uint64_t wait_ms = arguments.number("wait_ms", 0, kLongestWaitMs);
  if (!accepts(call, arguments)) return;
  after_read(call, [this, call, wait_ms] {
    const auto attempt = [this](bool is_last) -> std::optional<HttpResponse> {
      if (repairs_end_at(node_.state()) && !is_last) return std::nullopt;
      const model::Snapshot snapshot{.state = node_.state(), .clock_ns = node_.wall_time()};
      json::array volumes;
      for (const model::Object& job : model::kStorageJob.list(snapshot))
        volumes.emplace_back(json_of(model::Object{&model::kVolume, &snapshot, job.key}));
      return HttpResponse{200, json::serialize(volumes)};
    };
    waiters_.wait(static_cast<Duration>(wait_ms) * kMillisecond, attempt, call->respond,
                  call->request.asker);
  });
}

void Api::get_events(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const std::uint64_t since = arguments.number("since", 0, kNoLimit);
  const std::uint64_t limit = arguments.number("limit", kNoLimit, kNoLimit);
  const std::uint64_t wait_ms = arguments.number("wait_ms", 0, kLongestWaitMs);
  if (!accepts(call, arguments)) return;
  after_read(call, [this, call, since, limit, wait_ms] {
    const auto attempt = [this, since](bool is_last) -> std::optional<HttpResponse> {
      const auto& rows = node_.state().events();
      if (rows.upper_bound(since) == rows.end() && !is_last) return std::nullopt;
      return HttpResponse();  // to be written
    };
    const auto write = [this, call, since, limit](const HttpResponse&) {
      if (are_few(node_.state(), since)) {
        return call->respond(events_after(node_.state(), since, limit));
      }
      answer_aside(call, [since, limit](const ClusterState& state) {
        return events_after(state, since, limit);
      });
    };
    event_followers_.wait(static_cast<Duration>(wait_ms) * kMillisecond, attempt, write,
                          call->request.asker);
  });
}

}  // namespace failsim::node
