// Finds the fault or the action that explains a symptom.
//
// A suspect is blamed only if its kind can produce the symptom, it targeted the object, and it was
// active at that time. A certain cause outranks a possible one. If several possible causes remain,
// none is blamed. The times that the functions take are on the clock of events.
#pragma once

#include <functional>
#include <vector>

#include "node/incident/suspects.h"

namespace failsim::incident {

using Suspects = std::vector<const Suspect*>;

struct Verdict {
  Suspects causes = {};      // Several causes explain the symptom only together.
  Suspects candidates = {};  // The evidence cannot decide among these.
  bool is_quorum_loss = false;

  bool is_empty() const { return causes.empty() && candidates.empty(); }
};

class Blame {
 public:
  Blame(const Evidence& evidence, const History& history);

  const std::vector<Suspect>& suspects() const { return suspects_; }
  // Returns the suspects that had an effect in this interval, the earliest first.
  Suspects active(std::int64_t from, std::int64_t to) const;
  // These return the time that is `span` earlier or later, not counting `time advance`.
  std::int64_t before(std::int64_t time, Duration span) const;
  std::int64_t after(std::int64_t time, Duration span) const { return before(time, -span); }

  Verdict for_exit(NodeId node, std::int64_t from, std::int64_t to) const;
  Verdict for_silence(NodeId node, std::int64_t from, std::int64_t to) const;
  Verdict for_freeze(NodeId node, std::int64_t from, std::int64_t to) const;
  Verdict for_lost_lease(NodeId node, std::int64_t time) const;
  // The verdict is empty unless the suspects left no node with a majority of the votes.
  Verdict for_lost_quorum(std::int64_t time) const;
  // With kNoNode, the symptom is that of the whole network.
  Verdict for_interface(NodeId node, NetworkId network, std::int64_t time) const;
  // Blames the latest suspect with this harm that targets the node or the VM.
  Verdict for_harm(Harm harm, NodeId node, const Role* vm, std::int64_t from,
                   std::int64_t to) const;
  // A transfer broke or, with `is_slow`, took too long.
  Verdict for_transfer(const fault::Link& link, const Role& vm, bool is_slow, std::int64_t from,
                       std::int64_t to) const;
  Verdict for_cancel(std::int64_t time) const;

 private:
  enum class Rank : std::uint8_t { kInnocent, kRemote, kPossible, kPartial, kCertain };
  Verdict best(std::int64_t from, std::int64_t to,
               const std::function<Rank(const Suspect&)>& rank) const;
  bool cover_all_networks(const Suspects& cuts) const;

  const History& history_;
  const std::vector<Suspect> suspects_;
  // Element i counts the suspects up to the last one before i that ends later. A search skips the
  // suspects in between, so its cost does not grow with the faults that are long over.
  std::vector<std::size_t> outlasted_by_;
};

}  // namespace failsim::incident
