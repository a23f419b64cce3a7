#include "node/runtime/node_start.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <random>

#include "cluster/base/incarnation.h"
#include "node/base/boottime.h"
#include "node/base/log.h"
#include "storage/recording.h"

namespace failsim::node {
namespace {

std::uint64_t random_number() {
  std::random_device device;
  return (static_cast<std::uint64_t>(device()) << 32) | device();
}

std::int64_t wall_time_origin() {
  const auto unix_time = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::nanoseconds>(unix_time).count() - boottime_now();
}

MemberConfig member_config(const StoreIdentity& identity, Incarnation incarnation,
                           bool prevents_quorum, Incarnation boot_incarnation) {
  MemberConfig config = member_of(identity);
  config.boot_incarnation = boot_incarnation;
  config.prevents_quorum = prevents_quorum;
  config.incarnation = incarnation;
  config.random_seed = random_number();
  config.wall_time_origin_ns = wall_time_origin();
  return config;
}

// An older copy of the database repeats the numbers of starts that are recorded already.
std::uint64_t unused_start_number(const std::string& directory, Incarnation incarnation) {
  std::uint64_t unused = overall_start_of(incarnation);
  std::error_code unreadable;  // Creating the files reports this.
  for (const auto& file : std::filesystem::directory_iterator(directory, unreadable)) {
    const std::string name = file.path().filename().string();
    std::uint64_t number = 0;
    std::from_chars(name.data() + (name.find('-') + 1), name.data() + name.size(), number);
    const bool is_used = name == recording_name(number) || name == observations_name(number);
    if (is_used) unused = std::max(unused, number + 1);
  }
  return unused;
}

// A member waits for a leader before it stands itself, and a new cluster has none to wait for. So
// on its first start a founder is as if it had begun earlier, and stood still since. What is left
// of the wait lets the links come up.
Time time_of_start(const StoreIdentity& identity, std::uint64_t number) {
  constexpr Duration kHeadStart = 350 * kMillisecond;
  const bool is_founder = identity.node <= static_cast<NodeId>(identity.bootstrap.nodes_size());
  return boottime_now() - (is_founder && number == 1 ? kHeadStart : 0);
}

std::unique_ptr<ObservationLog> observation_log(const StoreIdentity& identity,
                                                Incarnation incarnation, std::uint64_t number,
                                                const std::string& directory,
                                                std::uint64_t limit_bytes) {
  if (limit_bytes == 0) return nullptr;
  auto created = ObservationLog::create(directory + "/" + observations_name(number), limit_bytes,
                                        identity.node, incarnation);
  if (created) return created.take();
  log(Level::kWarning, "record: guest activity is not recorded: " + created.error().message);
  return nullptr;
}

}  // namespace

NodeStart::NodeStart(const StoreIdentity& identity, Incarnation incarnation,
                     const Recovered& recovered, const std::string& directory,
                     std::uint64_t record_limit_bytes, bool prevents_quorum,
                     Incarnation boot_incarnation)
    : number_(unused_start_number(directory, incarnation)),
      observations_(observation_log(identity, incarnation, number_, directory, record_limit_bytes)),
      member_(member_config(identity, incarnation, prevents_quorum, boot_incarnation)),
      at_(time_of_start(identity, number_)),
      recorder_(record_limit_bytes == 0 ? Recorder()
                                        : Recorder(directory + "/" + recording_name(number_),
                                                   record_limit_bytes, member_, recovered, at_)) {}

}  // namespace failsim::node
