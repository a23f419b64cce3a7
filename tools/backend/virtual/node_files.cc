#include "tools/backend/virtual/node_files.h"

#include <fstream>

#include "cluster/base/units.h"
#include "node/base/endings.h"
#include "node/base/log.h"
#include "node/runtime/local_events.h"
#include "node/runtime/node_files.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {

void NodeFiles::log(const Member& member, const std::string& text, node::Level level) const {
  constexpr std::uint32_t kInformation = 3;
  const std::uint32_t least = kInformation - static_cast<std::uint32_t>(level);
  if (member.state().cluster_dword("ClusterLogLevel") < least) return;
  const fs::path path = host_.options().directory.node_log(member.self());
  std::ofstream file(path, std::ios::app);
  file << node::log_line(wall_time(), level, text) << std::flush;
  const std::uint64_t limit = member.state().cluster_dword("ClusterLogSize") * kMebibyte / 2;
  std::error_code error;
  if (file && static_cast<std::uint64_t>(file.tellp()) >= limit)
    fs::rename(path, path.string() + ".older", error);
  if (!file || error) host_.say(path.string() + " cannot be written");
}

void NodeFiles::add_events(const Member& member, const std::vector<LocalEvent>& events) const {
  if (events.empty()) return;
  const auto error = node::add_local_events(host_.options().directory.node(member.self()),
                                            stamped(events, member.state(), wall_time()));
  if (error) host_.say(error->message);
}

void NodeFiles::note_end(const sim::Process& process) const {
  const Member& member = process.member();
  if (process.was_asked_to_leave()) add_events(member, {service_end_event(kServiceStopped)});
  if (!member.is_failed()) return;
  if (member.ending() != Ending::kEvicted) {
    return add_events(
        member,
        {service_end_event(member.ending() == Ending::kRejoins ? kOverruled : kServiceHalted)});
  }
  const fs::path mark = host_.options().directory.node(member.self()) / node::kEvictedFile;
  if (const auto error = node::write_file_atomically(mark, "")) host_.say(error->message);
}

}  // namespace failsim::cli
