#include "node/faults/fault_files.h"

#include <algorithm>
#include <sstream>

#include <fcntl.h>
#include <unistd.h>

#include "storage/posix_file.h"

namespace failsim::node {

std::string FaultFiles::path_of(NodeId node, std::uint64_t id) const {
  return folder_ / (std::to_string(node) + "." + std::to_string(id));
}

Result<std::vector<FaultFiles::Entry>> FaultFiles::read(
    const std::function<bool(NodeId)>& is_wanted) const {
  std::vector<Entry> entries;
  std::error_code failure;
  for (const auto& file : std::filesystem::directory_iterator(folder_, failure)) {
    Entry entry;
    char dot = 0;
    std::istringstream name(file.path().filename());
    if (!(name >> entry.node >> dot >> entry.fault.id) || !is_wanted(entry.node)) continue;
    const Result<std::optional<std::string>> content = failsim::read_file(file.path());
    if (!content) return content.error();
    const std::optional<std::string>& found = content.value();
    if (!found) continue;  // The fault has just ended.
    std::istringstream text(*found);
    std::string line;
    std::getline(text >> entry.fault.since >> entry.fault.until >> std::ws, line);
    std::getline(text, entry.fault.by, '\0');
    Result<fault::Order> order = fault::parse_order(line);
    if (!order) return order.error();
    entry.fault.order = order.take();
    entries.push_back(std::move(entry));
  }
  if (failure) return system_error("list", folder_);
  std::ranges::sort(entries, {},
                    [](const Entry& one) { return std::pair(one.fault.id, one.node); });
  return entries;
}

// The file is not synced, because no fault outlives the machine.
std::optional<Error> FaultFiles::write(NodeId node, const FaultInForce& fault) const {
  const std::string draft = folder_ / ("draft-" + std::to_string(::getpid()));
  const Result<FileDescriptor> file = open_file(draft, O_WRONLY | O_CREAT | O_TRUNC);
  if (!file) return file.error();
  const std::string text = std::to_string(fault.since) + " " + std::to_string(fault.until) + " " +
                           fault::to_text(fault.order) + "\n" + fault.by;
  if (auto error = write_all(file.value(), draft, 0, text)) return error;
  return rename_file(draft, path_of(node, fault.id));
}

std::optional<Error> FaultFiles::remove(NodeId node, std::uint64_t id) const {
  return remove_file(path_of(node, id));
}

}  // namespace failsim::node
