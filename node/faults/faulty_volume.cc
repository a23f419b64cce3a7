#include "node/faults/faulty_volume.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "cluster/base/error.h"

namespace failsim::node {
namespace {

// How often a blocked link is looked at.
constexpr Duration kVolumeLook = 5 * kMillisecond;

struct Asked {
  pb::VolumeRequest request;
  VolumePort::Callback callback;
  Passage to_volume;
  bool is_sent = false;
  std::optional<pb::VolumeReply> reply;
  Passage to_node;
};

// A probe asks whether a write would succeed.
bool writes(const pb::VolumeRequest& request) {
  return request.has_register_() || request.has_append() || request.has_write_state() ||
         request.has_delete_files() || request.has_drop_state() || request.has_probe();
}

pb::VolumeReply failure(Code code, const char* message) {
  pb::VolumeReply reply;
  reply.set_code(static_cast<std::uint32_t>(code));
  reply.set_message(message);
  return reply;
}

// One thread calls back, in the order of the requests.
class FaultyVolume final : public VolumePort {
 public:
  FaultyVolume(std::shared_ptr<VolumePort> volume, NodeId self, Switchboard& switchboard)
      : volume_(std::move(volume)),
        self_(self),
        switchboard_(switchboard),
        thread_([this] { run(); }) {}
  ~FaultyVolume() override { stop(); }

  void submit(pb::VolumeRequest request, Callback callback) override {
    const auto asked = std::make_shared<Asked>();
    asked->to_volume =
        switchboard_.passage(self_, fault::kVolumeEnd, Traffic::kOther, request.ByteSizeLong());
    asked->request = std::move(request);
    asked->callback = std::move(callback);
    const std::lock_guard lock(mutex_);
    if (is_stopping_) return;
    asked_.push_back(asked);
    changed_.notify_one();
  }

  void stop() override {
    volume_->stop();
    {
      const std::lock_guard lock(mutex_);
      is_stopping_ = true;
      changed_.notify_one();
    }
    if (thread_.joinable()) thread_.join();
  }

 private:
  using AskedPtr = std::shared_ptr<Asked>;

  bool passes(NodeId from, NodeId to, const Passage& passage) const {
    return switchboard_.due(passage) <= switchboard_.now() &&
           !switchboard_.is_cut(from, to, Traffic::kOther);
  }

  void run() {
    std::unique_lock lock(mutex_);
    while (true) {
      if (const AskedPtr next = next_to_send()) {
        lock.unlock();
        send(next);
        lock.lock();
      } else if (const AskedPtr answered = next_to_answer()) {
        lock.unlock();
        answered->callback(*answered->reply);
        lock.lock();
      } else if (is_stopping_ && asked_.empty()) {
        return;
      } else {
        wait(lock);
      }
    }
  }

  // The first that is not sent, if it is its time.
  AskedPtr next_to_send() {
    for (const AskedPtr& asked : asked_) {
      if (asked->is_sent) continue;
      if (is_stopping_) {
        asked->reply = failure(Code::kOperationAborted, "The node stops.");
      } else if (!passes(self_, fault::kVolumeEnd, asked->to_volume)) {
        return nullptr;
      }
      asked->is_sent = true;
      return is_stopping_ ? nullptr : asked;
    }
    return nullptr;
  }

  // The oldest, if its answer is here.
  AskedPtr next_to_answer() {
    if (asked_.empty()) return nullptr;
    const AskedPtr first = asked_.front();
    if (!is_stopping_) {
      if (!first->reply || !passes(fault::kVolumeEnd, self_, first->to_node)) return nullptr;
    } else if (!first->reply) {
      first->reply = failure(Code::kOperationAborted, "The node stops.");
    }
    asked_.pop_front();
    return first;
  }

  void send(const AskedPtr& asked) {
    if (switchboard_.volume_refuses_writes() && writes(asked->request)) {
      return take(asked, failure(Code::kWriteFault, "The shared volume refuses every write."));
    }
    volume_->submit(asked->request,
                    [this, asked](const pb::VolumeReply& reply) { take(asked, reply); });
  }

  void take(const AskedPtr& asked, const pb::VolumeReply& reply) {
    const Passage passage =
        switchboard_.passage(fault::kVolumeEnd, self_, Traffic::kOther, reply.ByteSizeLong());
    const std::lock_guard lock(mutex_);
    if (asked->reply) return;  // the node stops, and has been told so
    asked->reply = reply;
    asked->to_node = passage;
    changed_.notify_one();
  }

  // Until something comes, or what waits may be due.
  void wait(std::unique_lock<std::mutex>& lock) {
    const bool has_due = std::any_of(asked_.begin(), asked_.end(), [](const AskedPtr& asked) {
      return !asked->is_sent || asked->reply.has_value();
    });
    if (has_due) {
      changed_.wait_for(lock, std::chrono::nanoseconds(kVolumeLook));
    } else {
      changed_.wait(lock);
    }
  }

  const std::shared_ptr<VolumePort> volume_;
  const NodeId self_;
  Switchboard& switchboard_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<AskedPtr> asked_;  // in the order of the requests
  bool is_stopping_ = false;
  std::thread thread_;  // last: starts when the rest is there
};

}  // namespace

std::shared_ptr<VolumePort> faulty_volume(std::shared_ptr<VolumePort> volume, NodeId self,
                                          Switchboard& switchboard) {
  return std::make_shared<FaultyVolume>(std::move(volume), self, switchboard);
}

}  // namespace failsim::node
