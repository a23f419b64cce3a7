#include "tools/backend/virtual/node_files.h"

#include <fstream>

#include "cluster/base/units.h"
#include "node/base/endings.h"
#include "node/base/log.h"
#include "node/runtime/local_events.h"
#include "node/runtime/node_files.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {

void NodeFiles::log(const Member& member, const std::string& text) const {
  constexpr std::uint32_t kInformation = 3;
  if (member.state().cluster_dword("ClusterLogLevel") < kInformation) return;
  const fs::path path = host_.options().directory.node_log(member.self());
  std::ofstream file(path, std::ios::app);
  file << node::log_line(wall_time(), node::Level::kInfo, text) << std::flush;
  const std::uint64_t limit = member.state().cluster_dword("ClusterLogSize") * kMebibyte / 2;
  std::error_code error;
  if (file && static_cast<std::uint64_t>(file.tellp()) >= limit)
    fs::rename(path, path.string() + ".older", error);
  if (!file || error) host_.say(path.string() + " cannot be written");
}

void NodeFiles::add_event(const Member& member, std::uint16_t id) const {
  const LocalEvent event{wall_time() + member.state().cluster().passed_ns(), id};
  const auto error = node::add_local_event(host_.options().directory.node(member.self()), event);
  if (error) host_.say(error->message);
}

void NodeFiles::note_end(const sim::Process& process) const {
  const Member& member = process.member();
  if (process.was_asked_to_leave()) add_event(member, kServiceStopped);
  if (!member.is_failed()) return;
  if (member.ending() != Ending::kEvicted) {
    return add_event(member, member.ending() == Ending::kRejoins ? kOverruled : kServiceHalted);
  }
  const fs::path mark = host_.options().directory.node(member.self()) / node::kEvictedFile;
  if (const auto error = node::write_file_atomically(mark, "")) host_.say(error->message);
}

}  // namespace failsim::cli
