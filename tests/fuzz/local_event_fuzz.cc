// Checks that each accepted line of a node's local events is written and read back unchanged.
#include "cluster/windows_log/node_log.h"
#include "tests/fuzz/target.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace failsim;
  const std::optional<LocalEvent> event = parse_local_event(std::string(data, data + size));
  if (!event) return 0;
  require(parse_local_event(local_event_line(*event)) == event);
  const std::size_t expected = find_windows_event(event->id) == nullptr ? 0 : 1;
  require(windows_log(ClusterState(), 1, {*event}).size() == expected);
  return 0;
}
