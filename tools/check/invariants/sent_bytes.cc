#include "tools/check/invariants/sent_bytes.h"

#include <string>
#include <utility>

namespace failsim::invariants {

void SentBytes::received(TaskId job, std::uint64_t attempt, std::uint64_t bytes) {
  Received& received = jobs_[job];
  // A restored snapshot or a forced quorum can use the ID of a job again.
  if (received.attempt != attempt || bytes == 0) received = {attempt};
  received.bytes += bytes;
}

void SentBytes::round_ended(TaskId job, std::uint64_t attempt, std::uint32_t number) {
  const auto found = jobs_.find(job);
  if (found == jobs_.end() || found->second.attempt != attempt) return;
  Received& received = found->second;
  received.by_round[number] = received.bytes - std::exchange(received.before_round, received.bytes);
}

void SentBytes::row(const pb::Task& task, Findings& findings) const {
  const pb::MigrationJob& job = task.job();
  const auto found = jobs_.find(task.id());
  if (found == jobs_.end() || found->second.attempt != job.attempt()) return;
  findings.evaluated("S41");
  const Received& received = found->second;
  const auto add = [&](const std::string& what) {
    findings.add("S41", "job " + std::to_string(task.id()) + " of VM " + job.vm() + " " + what);
  };
  for (const pb::MigrationRound& round : job.rounds()) {
    const auto bytes = received.by_round.find(round.number());
    if (bytes != received.by_round.end() && bytes->second == round.sent_bytes()) continue;
    return add("records " + std::to_string(round.sent_bytes()) + " bytes for round " +
               std::to_string(round.number() + 1) + ", in which its target received " +
               std::to_string(bytes == received.by_round.end() ? 0 : bytes->second));
  }
  constexpr std::uint64_t kBytesOfPage = 4096;
  const pb::MigrationStatistics& statistics = job.statistics();
  const std::uint64_t sent = statistics.bytes_sent() - statistics.followed_pages() * kBytesOfPage;
  const bool has_succeeded = task.complete() && task.error() == 0;
  if (sent > received.bytes || (has_succeeded && sent != received.bytes)) {
    return add("records " + std::to_string(sent) + " bytes as sent, but its target received " +
               std::to_string(received.bytes));
  }
  const std::uint32_t listed = job.rounds().empty() ? 0 : job.rounds().rbegin()->number() + 1;
  if (has_succeeded && listed != statistics.rounds()) {
    add("counts " + std::to_string(statistics.rounds()) + " rounds, but lists " +
        std::to_string(listed));
  }
}

}  // namespace failsim::invariants
