// Performs the faults of roles, volumes and networks. They precede a monitor, and last.
#include "cluster/state/resource_view.h"
#include "tools/analysis/sweep/faults/active_fault.h"
#include "tools/analysis/sweep/faults/monitor_scope.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/rest.h"

namespace failsim::cli::sweep {
namespace {

class ObjectFault : public ActiveFault {
 public:
  using ActiveFault::ActiveFault;

 protected:
  // Records the fault, and returns its targets: all candidates, or one if the step has a node.
  std::vector<std::string> strike(std::vector<std::string> candidates) {
    if (step().node.empty()) {
      hit();
      return candidates;
    }
    hit({step().node});
    return {candidates.at(0)};
  }

  // The monitor must not start before the cluster shows the fault.
  void await_state(const std::string& path, const std::string& state) {
    Client& client = context_.patient;
    const bool is_shown = poll_until_true(client, client.limit(), [&] {
      return enum_name_in(client.get(path).as_object(), "state") == state;
    });
    if (!is_shown) fail(Code::kTimeout, path + " did not reach the state " + state + ".", "");
  }
};

class FailedRoles final : public ObjectFault {
 public:
  using ObjectFault::ObjectFault;

  Reply before_serving(const Request&) override {
    const EndState& start = context_.run.start;
    std::vector<std::string> paths;
    for (const std::string& name : strike(online_roles(start, step().node))) {
      const pb::Vm& group = *start.cluster.group(name);
      if (group.is_unclustered()) {
        context_.patient.write("POST", "/v1/vms/" + percent_encoded(name) + "/turn-off");
        continue;
      }
      const std::string resource = percent_encoded(
          start.cluster.vm(name) != nullptr ? vm_resource(name)
                                            : resources_in(start.cluster, group).at(0).name);
      context_.patient.write("PUT", "/v1/property?name=RestartAction&object=resource/" + resource,
                             {{"value", 0}});
      context_.patient.write("POST", paths.emplace_back("/v1/resources/" + resource) + "/fail");
    }
    for (const std::string& path : paths) await_state(path, "Failed");
    wait_for_rest(context_.patient);
    return {};
  }
};

class OfflineVolumes final : public ObjectFault {
 public:
  using ObjectFault::ObjectFault;

  Reply before_serving(const Request&) override {
    for (const std::string& name : strike(online_volumes(context_.run.start, step().node))) {
      const std::string path = "/v1/volumes/" + percent_encoded(name);
      context_.patient.write("POST", path + "/offline");
      await_state(path, "Unavailable");
    }
    wait_for_rest(context_.patient);
    return {};
  }
};

class NetworkOutage final : public ObjectFault {
 public:
  using ObjectFault::ObjectFault;

  Reply before_serving(const Request&) override {
    const EndState& start = context_.run.start;
    const NetworkId network = redundant_network(start);
    inject("link-cut all<->all network=" + std::to_string(network));
    hit();
    await_state("/v1/networks/" + percent_encoded(start.cluster.names().network(network)), "Down");
    wait_for_rest(context_.patient);
    return {};
  }
};

}  // namespace

const MakeFault kBeginWithFailedRoles = make_fault<FailedRoles>;
const MakeFault kBeginWithOfflineVolumes = make_fault<OfflineVolumes>;
const MakeFault kBeginWithNetworkDown = make_fault<NetworkOutage>;

}  // namespace failsim::cli::sweep
