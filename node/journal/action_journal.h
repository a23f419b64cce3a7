// Stores the notes on faults and computers (node/incident/action_log.h) in a cluster's directory.
//
// The supervisor, the nodes and the command line each append whole lines. They take no lock,
// because any of them may be frozen. A note survives the death of every process, but is not synced.
// A snapshot includes the journal, so a restore takes it back together with the events.
#pragma once

#include <filesystem>
#include <optional>

#include "cluster/base/error.h"
#include "node/incident/action_log.h"

namespace failsim::node {

class ActionJournal {
 public:
  static constexpr const char* kFolder = "actions";
  static constexpr std::uint64_t kHalfBytes = 1 << 20;

  explicit ActionJournal(const std::filesystem::path& cluster_directory)
      : folder_(cluster_directory / kFolder) {}

  // Creates the journal, or discards its older half if it is full. Only the supervisor calls this.
  std::optional<Error> maintain() const;
  // A note without a time gets the present one. Nothing is written before the supervisor has
  // created the journal.
  std::optional<Error> append(incident::ActionNote note) const;
  // Notes that cannot be read count as discarded.
  incident::ActionLog read() const;
  // It also adds what has become of the guests' programs.
  void add_to(incident::Evidence& evidence) const;
  bool exists() const;

 private:
  std::filesystem::path newer_half() const { return folder_ / "journal.jsonl"; }
  std::filesystem::path older_half() const { return folder_ / "journal.jsonl.older"; }

  std::filesystem::path folder_;
};

}  // namespace failsim::node
