// Performs the faults that leave the VMs fewer places to go. They precede the program, and last.
#include <algorithm>

#include "tools/analysis/sweep/faults/active_fault.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/operations/rest.h"

namespace failsim::cli::sweep {
namespace {

class PausedFromStart final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    const bool has_other_node = std::ranges::any_of(
        context_.run.start.nodes,
        [&](const auto& node) { return node.first != step().node && node.second == "Up"; });
    hit({step().node});
    context_.patient.write("POST", "/v1/nodes/" + percent_encoded(step().node) + "/pause",
                           {{"drain", has_other_node}});
    wait_for_rest(context_.patient);
    return {};
  }
};

// The other nodes can together take only half of the fullest node's VMs.
class LittleMemory final : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

  Reply before_serving(const Request&) override {
    const json::array nodes = context_.patient.get("/v1/nodes").as_array();
    const auto used = [](const json::value& node) {
      return node.at("memory_in_use_bytes").to_number<std::int64_t>();
    };
    const std::int64_t left = used(*std::ranges::max_element(nodes, {}, used)) /
                              (2 * std::max<std::int64_t>(std::ssize(nodes) - 1, 1));
    for (const json::value& node : nodes) {
      const NodeId id = id_of_member(node.as_object());
      if (runs_service(directory(), id))
        take_memory(id, node.at("memory_bytes").to_number<std::int64_t>() - used(node) - left);
    }
    hit();
    return {};
  }

 private:
  // One fault takes at most 1 TiB.
  void take_memory(NodeId node, std::int64_t bytes) {
    constexpr std::int64_t kMostMebibytes = 1 << 20;
    for (std::int64_t mebibytes = bytes >> 20; mebibytes > 0; mebibytes -= kMostMebibytes) {
      inject("memory-pressure " + node_name(node) +
             " bytes=" + std::to_string(std::min(mebibytes, kMostMebibytes)) + "MiB");
    }
  }
};

}  // namespace

const MakeFault kBeginWithPausedNode = make_fault<PausedFromStart>;
const MakeFault kBeginWithLittleMemory = make_fault<LittleMemory>;

}  // namespace failsim::cli::sweep
