// The cluster shared volume as an actor of the virtual world: the code of the volume process behind
// the network, on a disk that can be slow, stand still and fail.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/random.h"
#include "storage/proto/volume.pb.h"
#include "storage/volume.h"
#include "storage/volume_memory.h"
#include "tools/backend/simulation/event_queue.h"
#include "tools/backend/simulation/network.h"
#include "tools/backend/simulation/storage_rules.h"

namespace failsim::sim {

class SharedVolume {
 public:
  // An append or a registration was accepted as a new record.
  using Recorded = std::function<void(const pb::VolumeRequest&, NodeId, Incarnation)>;
  // A request was refused, with the code of the answer.
  using Refused = std::function<void(Code)>;
  // The reply is null if the request or its answer was lost.
  using Answered = std::function<void(const pb::VolumeRequest&, const pb::VolumeReply*)>;
  // A guest whose appends are certain to succeed, and are therefore not sent one by one.
  struct IdleWriter {
    NodeId node = kNoNode;
    pb::VolumeRequest first_append;
    std::function<std::uint64_t()> counter;
    // This is called before anything that could affect an append, and must call end_idle().
    std::function<void()> wake;
  };

  SharedVolume(EventQueue& queue, Network& network, std::uint64_t seed, Mistakes mistakes);

  void set_recorded(Recorded recorded) { recorded_ = std::move(recorded); }
  void set_refused(Refused refused) { refused_ = std::move(refused); }
  // It is called when a fault begins that may affect the requests of any node.
  void set_disturbed(std::function<void()> disturbed) { disturbed_ = std::move(disturbed); }
  // It is called when a request turns out to take much longer than usual.
  void set_late(std::function<void()> late) { late_ = std::move(late); }
  // Returns true if no fault affects the node's requests.
  bool is_healthy_for(NodeId node) const;
  // The node's process `writer` asks; the answer comes through the network, or null after a while.
  void ask(NodeId from, Incarnation writer, pb::VolumeRequest&& request, Answered&& answered);
  // A volume that fails refuses everything until the rule is gone; then its process starts anew.
  StorageRules::Id add(const StorageRule& rule);
  void remove(StorageRules::Id rule);
  // The process dies and is started again: what was not synced is lost.
  void restart();
  // At once; false if it stalls or fails.
  bool raise_recovery_epoch(std::uint64_t to);

  // Counts a quantum that a guest has simulated as an event, and returns the total of all guests.
  std::uint64_t count_quantum() { return ++quanta_; }
  // Returns the mean time until the reply, if the append is certain to succeed.
  std::optional<Duration> predict_append(NodeId from, const pb::VolumeRequest& append) const;
  void begin_idle(IdleWriter writer);
  // Adds the appends of the idle period to the journal.
  void end_idle(const std::string& vm);

  // Its journals lack the appends of guests that are still idle, which content() includes.
  const Volume& volume() const { return *volume_; }
  // Returns a copy of the up-to-date files, without any fault of the disk.
  VolumeMemory content() const;
  // Replaces the files with such a copy. Call it before the run.
  void start_from(VolumeMemory content);
  // Performs the requests at once, and returns the first refusal. Call it before the run.
  std::optional<Error> apply(const std::vector<pb::VolumeRequest>& requests);

 private:
  struct Question {
    NodeId from = kNoNode;
    Incarnation writer = 0;
    pb::VolumeRequest request;
    Answered answered;
    pb::VolumeReply reply;
    std::uint64_t starts = 0;  // The value of starts_ when the request arrived.
    Time asked_at = 0;
  };
  // A closure that holds only this handle and the volume needs no allocation.
  using Pending = std::list<Question>::iterator;

  void arrive(Pending question);
  void perform(Pending question);
  void answer(Pending question, const pb::VolumeReply* reply);
  void notice_lateness(const Question& question) const;
  void open();
  // Wakes the idle guests of one node, or of all.
  void wake_writers(std::optional<NodeId> node = std::nullopt);
  void when_not_stalled(std::function<void()> action);

  EventQueue& queue_;
  Network& network_;
  Random random_;
  Mistakes mistakes_;
  VolumeMemory disk_;
  std::unique_ptr<Volume> volume_;
  Recorded recorded_;
  Refused refused_;
  std::function<void()> disturbed_;
  std::function<void()> late_;
  StorageRules rules_;
  std::list<Question> questions_;              // until they are answered or lost
  std::deque<std::function<void()>> held_up_;  // by a stall
  Time busy_until_ = 0;                        // one request after another
  std::uint64_t starts_ = 0;
  std::uint64_t quanta_ = 0;
  std::map<std::string, IdleWriter> idle_writers_;
};

}  // namespace failsim::sim
