#include "tools/backend/simulation/shared_volume.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace failsim::sim {
namespace {

constexpr Duration kSyncMin = 50 * kMicrosecond;
constexpr Duration kSyncMax = 2 * kMillisecond;
// The volume process makes all waiting requests durable with one sync, so its queue is short
// however many guests write. This is well below the smallest GuestWaitThreshold.
constexpr Duration kLongestQueue = 100 * kMillisecond;

bool is_recorded(const pb::VolumeRequest& request) {
  return request.has_register_() || request.has_append();
}

void append_idle_period(Volume& volume, const SharedVolume::IdleWriter& writer) {
  [[maybe_unused]] const pb::VolumeReply reply =
      volume.handle_appends(writer.first_append, writer.counter());
  assert(reply.code() == 0);
}

}  // namespace

SharedVolume::SharedVolume(EventQueue& queue, Network& network, std::uint64_t seed,
                           Mistakes mistakes)
    : queue_(queue), network_(network), random_(seed), mistakes_(mistakes) {
  open();
  network_.set_rule_added([this](NodeId from, NodeId to) {
    if (from == kVolumeSite) wake_writers(to);
    if (to == kVolumeSite) wake_writers(from);
    if (disturbed_ && (from == kVolumeSite || to == kVolumeSite)) disturbed_();
  });
}

void SharedVolume::open() {
  auto opened = Volume::open(disk_, mistakes_);
  assert(opened.ok());
  volume_ = opened.take();
  ++starts_;
  if (rules_.is_failing()) disk_.power_off_after(0);
}

VolumeMemory SharedVolume::content() const {
  VolumeMemory copy = disk_;
  copy.crash(0);
  const std::unique_ptr<Volume> volume = Volume::open(copy).take();
  for (const auto& [vm, writer] : idle_writers_) append_idle_period(*volume, writer);
  return copy;
}

void SharedVolume::start_from(VolumeMemory content) {
  wake_writers();
  volume_.reset();
  disk_ = std::move(content);
  open();
}

std::optional<Error> SharedVolume::apply(const std::vector<pb::VolumeRequest>& requests) {
  wake_writers();
  for (const pb::VolumeReply& reply : volume_->handle_batch(requests)) {
    if (reply.code() != 0) return Error{static_cast<Code>(reply.code()), reply.message(), ""};
  }
  return std::nullopt;
}

StorageRules::Id SharedVolume::add(const StorageRule& rule) {
  wake_writers();
  if (rule.does == fault::Effect::kFailWrites) disk_.power_off_after(0);
  const StorageRules::Id id = rules_.add(rule);
  if (disturbed_) disturbed_();
  return id;
}

bool SharedVolume::is_healthy_for(NodeId node) const {
  return !rules_.is_stalled() && !rules_.is_failing() &&
         network_.healthy_delay(node, kVolumeSite, Traffic::kOther) &&
         network_.healthy_delay(kVolumeSite, node, Traffic::kOther);
}

void SharedVolume::remove(StorageRules::Id rule) {
  const bool has_failed = rules_.is_failing();
  rules_.remove(rule);
  if (has_failed && !rules_.is_failing()) restart();
  if (rules_.is_stalled()) return;
  std::deque<std::function<void()>> held_up = std::exchange(held_up_, {});
  for (std::function<void()>& action : held_up) queue_.after(0, std::move(action));
}

void SharedVolume::when_not_stalled(std::function<void()> action) {
  if (rules_.is_stalled()) {
    held_up_.push_back(std::move(action));
  } else {
    action();
  }
}

void SharedVolume::restart() {
  volume_.reset();
  disk_.crash(random_.below(disk_.unsynced() + 1));
  open();
}

bool SharedVolume::raise_recovery_epoch(std::uint64_t to) {
  if (rules_.is_stalled() || rules_.is_failing()) return false;
  wake_writers();
  pb::VolumeRequest request;
  request.mutable_raise_recovery_epoch()->set_from(volume_->recovery_epoch());
  request.mutable_raise_recovery_epoch()->set_to(to);
  return volume_->handle(request).code() == 0;
}

void SharedVolume::ask(NodeId from, Incarnation writer, pb::VolumeRequest&& request,
                       Answered&& answered) {
  const auto question = questions_.emplace(questions_.end());
  question->from = from;
  question->asked_at = queue_.now();
  question->writer = writer;
  question->request = std::move(request);
  question->answered = std::move(answered);
  network_.send_stream(
      from, kVolumeSite,
      Parcel{Traffic::kOther, [this, question] { arrive(question); },
             [this, question] { answer(question, nullptr); }, question->request.ByteSizeLong()});
}

void SharedVolume::arrive(Pending question) {
  question->starts = starts_;
  const Duration sync = random_.duration(kSyncMin, kSyncMax + 1);
  busy_until_ = std::min(std::max(queue_.now(), busy_until_) + sync, queue_.now() + kLongestQueue);
  queue_.at(busy_until_,
            [this, question] { when_not_stalled([this, question] { perform(question); }); });
}

void SharedVolume::perform(Pending question) {
  auto& [from, writer, request, answered, reply, starts, asked_at] = *question;
  notice_lateness(*question);
  if (starts != starts_) return answer(question, nullptr);
  if (request.epoch().recovery() > volume_->recovery_epoch()) wake_writers();
  if (const auto idle = idle_writers_.find(request.vm()); idle != idle_writers_.end()) {
    std::exchange(idle->second.wake, {})();
  }
  const VolumeVm* before = volume_->vm(request.vm());
  const Epoch epoch = before == nullptr ? Epoch{} : before->epoch;
  const std::uint64_t counter = before == nullptr ? 0 : before->last_counter;
  reply = volume_->handle(request);
  if (reply.code() != 0 && refused_) refused_(static_cast<Code>(reply.code()));
  const VolumeVm* after = volume_->vm(request.vm());
  const bool changed =
      after != nullptr && (after->epoch != epoch || after->last_counter != counter);
  if (changed && is_recorded(request) && recorded_) recorded_(request, from, writer);
  network_.send_stream(
      kVolumeSite, from,
      Parcel{Traffic::kOther, [this, question] { answer(question, &question->reply); },
             [this, question] { answer(question, nullptr); }, reply.ByteSizeLong()});
}

void SharedVolume::notice_lateness(const Question& question) const {
  constexpr Duration kUsualLatency = 50 * kMillisecond;
  if (late_ && queue_.now() - question.asked_at > kUsualLatency) late_();
}

void SharedVolume::answer(Pending question, const pb::VolumeReply* reply) {
  notice_lateness(*question);
  question->answered(question->request, reply);
  questions_.erase(question);
}

// ---- Idle guests --------------------------------------------------------------------------------

std::optional<Duration> SharedVolume::predict_append(NodeId from,
                                                     const pb::VolumeRequest& append) const {
  if (rules_.is_stalled() || rules_.is_failing()) return std::nullopt;
  const Epoch epoch{append.epoch().recovery(), append.epoch().counter()};
  const VolumeVm* vm = volume_->vm(append.vm());
  if (vm == nullptr || vm->epoch != epoch || epoch.recovery != volume_->recovery_epoch() ||
      vm->last_counter + 1 != append.append().counter() || idle_writers_.contains(append.vm())) {
    return std::nullopt;
  }
  const auto there = network_.healthy_delay(from, kVolumeSite, Traffic::kOther);
  const auto back = network_.healthy_delay(kVolumeSite, from, Traffic::kOther);
  if (!there || !back) return std::nullopt;
  return *there + (kSyncMin + kSyncMax) / 2 + *back;
}

void SharedVolume::begin_idle(IdleWriter writer) {
  std::string vm = writer.first_append.vm();
  idle_writers_.emplace(std::move(vm), std::move(writer));
}

void SharedVolume::end_idle(const std::string& vm) {
  append_idle_period(*volume_, idle_writers_.at(vm));
  idle_writers_.erase(vm);
}

void SharedVolume::wake_writers(std::optional<NodeId> node) {
  for (auto next = idle_writers_.begin(); next != idle_writers_.end();) {
    IdleWriter& writer = (next++)->second;  // Waking erases the entry.
    if (!node || writer.node == *node) std::exchange(writer.wake, {})();
  }
}

}  // namespace failsim::sim
