#include "tools/backend/processes/reset.h"

#include <algorithm>
#include <atomic>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/base/units.h"
#include "cluster/property/property_table.h"
#include "cluster/state/core_groups.h"
#include "cluster/vm/vm_state.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/processes/birth.h"
#include "tools/backend/processes/fault_injector.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kMostChoresAtOnce = 16;
constexpr std::chrono::milliseconds kTaskWait{500};  // then the cluster is looked at anew

// One thing that is not as it should be.
struct Chore {
  std::string what;                   // "web is there"
  std::function<void(Client&)> mend;  // empty: that comes by itself
};

void wait_a_while_for(Client& client, std::uint64_t task) {
  client.poll("/v1/tasks/" + std::to_string(task), kTaskWait);
}

// The next steps; what they leave undone is seen in the next round.
void remove_vm(Client& client, const json::object& vm) {
  const std::string path = "/v1/vms/" + percent_encoded(text_in(vm, "name"));
  if (!is_null_in(vm, "job_id")) {
    client.write("POST", path + "/cancel-migration");
    wait_a_while_for(client, number_in(vm, "job_id"));
  }
  const json::object& task = object_in(vm, "task");
  const bool is_merging =
      static_cast<VmState>(enum_value_in(vm, "state")) == VmState::kMergingDrives;
  if (text_in(task, "kind") == "move-storage" || (is_merging && !task.empty())) {
    client.write("POST", "/v1/tasks/" + plain_in(task, "id") + "/cancel");
    return;
  }
  const auto state = static_cast<VmState>(enum_value_in(vm, "state"));
  if (state != VmState::kTurnedOff && state != VmState::kSaved) {
    wait_a_while_for(client, task_in(client.write("POST", path + "/turn-off")));
  }
  client.write("DELETE", path);
}

// Each with a client of its own thread. What was refused is returned, by the chore.
std::vector<std::optional<Error>> mend_side_by_side(const Client& client,
                                                    const std::vector<Chore>& chores) {
  std::vector<std::optional<Error>> refusals(chores.size());
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    Client own(client.directory(), client.description(), client.limit());
    for (std::size_t i = next++; i < chores.size(); i = next++) {
      try {
        if (chores[i].mend) chores[i].mend(own);
      } catch (const Failure& failure) {
        refusals[i] = failure.error;
      }
    }
  };
  std::vector<std::future<void>> workers(std::min(chores.size(), kMostChoresAtOnce));
  for (std::future<void>& worker : workers) worker = std::async(std::launch::async, work);
  for (std::future<void>& worker : workers) worker.get();
  return refusals;
}

// Looks at the cluster and mends what it sees, until it sees nothing: a request may be refused
// because the cluster is in the middle of something, or another one has to come first.
class Resetting {
 public:
  explicit Resetting(Client& client) : client_(client) {
    const pb::Bootstrap bootstrap = bootstrap_in(client.directory());
    for (const pb::Bootstrap::Property& property : bootstrap.properties()) {
      const Result<Value> value = decode_value(property.value());
      if (!value) fail(value.error());
      set_at_birth_[property.name()] = to_text(value.value());
    }
  }

  ResetDone run() {
    const std::uint64_t faults = heal();
    // One round mends nearly everything, so the second follows without a pause.
    if (!is_nothing_left() &&
        !poll_until_true(client_.limit(), [this] { return is_nothing_left(); })) {
      fail(Code::kTimeout,
           "The cluster has not finished resetting after " +
               show_duration_ms(static_cast<std::uint64_t>(client_.limit().count())) + ": " + left_,
           "Check it with `failsim status`, or create a new cluster: failsim down && failsim up "
           "--fresh");
    }
    remove_file(client_.directory().coverage_file());
    return {faults, nodes_.size(), groups_.size(), properties_.size()};
  }

 private:
  std::uint64_t heal() {
    std::set<std::uint64_t> faults;
    try {
      for (const json::value& part : FaultInjector(client_, "failsim reset", 0).heal({})) {
        faults.insert(number_in(part.as_object(), "id"));
      }
    } catch (const Failure& failure) {
      if (failure.error.code != Code::kInvalidState) throw;  // of --no-faults: there are none
    }
    return faults.size();
  }

  bool is_nothing_left() {
    const auto running = client_.directory().supervised();
    if (!running) {
      fail(Code::kConnectionRefused, "Cluster " + client_.description().name + " does not run.",
           "Create a new cluster with: failsim up --fresh --detach");
    }
    chores_.clear();
    look_at_processes(*running);
    if (chores_.empty() && !look_at_cluster(*running)) return false;
    if (chores_.empty()) return true;
    const std::vector<std::optional<Error>> refusals = mend_side_by_side(client_, chores_);
    left_ = chores_[0].what + "." + (refusals[0] ? " " + refusals[0]->message : "");
    return false;
  }

  void look_at_processes(const RunningProcesses& running) {
    for (const NodeId member : client_.directory().members()) {
      const std::string name = client_.directory().names().node(member);
      const RunningChild* const child = running.find(node_name(member));
      if (child != nullptr && is_alive(child->process)) continue;
      nodes_.insert(name);
      chores_.push_back({name + " does not run", [member](Client& client) {
                           start_node(client.directory(), client.description(), member,
                                      client.limit());
                         }});
    }
  }

  // False if it cannot tell yet, as while its quorum comes back.
  bool look_at_cluster(const RunningProcesses& running) {
    try {
      look_at_groups();
      look_at_core_groups();
      look_at_volumes();
      look_at_configuration();
      look_at_properties(ObjectKind::kCluster, "cluster");
      const json::value networks = client_.get("/v1/networks");
      for (const json::value& network : networks.as_array()) {
        look_at_properties(ObjectKind::kNetwork,
                           percent_encoded("network/" + text_in(network.as_object(), "name")));
      }
      const json::value nodes = client_.get("/v1/nodes");
      for (const json::value& node : nodes.as_array()) look_at_node(node.as_object(), running);
      return true;
    } catch (const Failure& failure) {
      left_ = failure.error.message;
      return false;
    }
  }

  void look_at_groups() {
    const json::value vms = client_.get("/v1/vms");
    for (const json::value& vm : vms.as_array()) {
      const std::string name = text_in(vm.as_object(), "name");
      groups_.insert(name);
      chores_.push_back({"VM '" + name + "' is there",
                         [vm](Client& client) { remove_vm(client, vm.as_object()); }});
    }
    const json::value groups = client_.get("/v1/groups");
    for (const json::value& group : groups.as_array()) {
      if (flag_in(group.as_object(), "has_vm")) continue;
      const std::string name = text_in(group.as_object(), "name");
      groups_.insert(name);
      ask("group '" + name + "' is there", "DELETE", "/v1/groups/" + percent_encoded(name),
          {{"resources", true}});
    }
  }

  void look_at_volumes() {
    const json::value volumes = client_.get("/v1/volumes");
    for (const json::value& volume : volumes.as_array()) {
      if (flag_in(volume.as_object(), "is_as_at_birth")) continue;
      const std::string name = text_in(volume.as_object(), "name");
      ask("volume '" + name + "' is there", "DELETE", "/v1/volumes/" + percent_encoded(name));
    }
  }

  void look_at_configuration() {
    for (const ObjectKind kind : kConfigurationKinds) {
      const std::string type(name(kind));
      const json::value objects = client_.get("/v1/objects/" + type + "?select=name,is_created");
      for (const json::value& one : objects.as_array()) {
        if (!flag_in(one.as_object(), "is_created")) continue;
        const std::string object = type + "/" + text_in(one.as_object(), "name");
        ask(object + " is there", "DELETE", "/v1/configuration/" + percent_encoded(object));
      }
    }
  }

  // The core groups stay, but without the resources that were added to them.
  void look_at_core_groups() {
    const json::value groups = client_.get("/v1/objects/group?where=is_core%3DTRUE");
    for (const json::value& group : groups.as_array()) {
      const std::string name = text_in(group.as_object(), "name");
      look_at_properties(ObjectKind::kGroup, percent_encoded("group/" + name));
      for (const json::value& resource : array_in(group.as_object(), "resources")) {
        look_at_resource_of_core_group(plain(resource));
      }
    }
  }

  void look_at_resource_of_core_group(const std::string& name) {
    const std::string path = "/v1/resources/" + percent_encoded(name);
    const json::object resource = client_.get(path).as_object();
    const std::string state = enum_name_in(resource, "state");
    const std::string what = "resource '" + name + "' is " + state;
    if (!flag_in(resource, "is_core")) {
      return state == "Offline" ? ask(what, "DELETE", path) : ask(what, "POST", path + "/offline");
    }
    look_at_properties(ObjectKind::kResource, percent_encoded("resource/" + name));
    const bool is_witness = name != kClusterName && name != kClusterIpAddress;
    if (state != "Online" && !is_witness) ask(what, "POST", path + "/online");
  }

  void look_at_node(const json::object& node, const RunningProcesses& running) {
    const std::string name = text_in(node, "name");
    const std::string state = enum_name_in(node, "state");
    const RunningChild* const child = running.find(client_.directory().child_name(name));
    const auto instance = static_cast<std::uint32_t>(number_in(node, "incarnation"));
    if (is_kept_out(node)) {
      nodes_.insert(name);
      ask(name + " is in quarantine", "POST", "/v1/nodes/" + name + "/clear-quarantine");
    } else if (state == "Paused") {
      nodes_.insert(name);
      ask(name + " is paused", "POST", "/v1/nodes/" + name + "/resume");
    } else if (state != "Up" || child == nullptr || child->instance != instance) {
      chores_.push_back({name + " has not joined", nullptr});
    }
    look_at_properties(ObjectKind::kNode, "node/" + name);
  }

  void look_at_properties(ObjectKind kind, const std::string& object) {
    const json::value properties = client_.get("/v1/properties?object=" + object);
    for (const json::value& value : properties.as_array()) {
      const json::object& property = value.as_object();
      const std::string name = text_in(property, "name");
      const PropertySpec* const spec = find(kind, name);
      if (spec == nullptr || spec->access == Access::kReadOnly || spec->is_creation_only) continue;
      if (name == "PersistentState") continue;  // it follows from the requested state
      if (name == "Metric") continue;           // AutoMetric resets it
      const bool was_set = kind == ObjectKind::kCluster && set_at_birth_.contains(name);
      const auto text_of = [&property](const char* field) {
        return property.at(field).is_string() ? text_in(property, field)
                                              : plain(property.at(field));
      };
      const std::string born = was_set ? set_at_birth_.at(name) : text_of("default");
      if (text_of("value") == born) continue;
      write_property(object, name, born);
    }
  }

  void write_property(const std::string& object, const std::string& name, const std::string& to) {
    const std::string target = "/v1/property?object=" + object + "&name=" + name;
    properties_.insert(target);
    ask(name + " of " + object + " is not '" + to + "'", "PUT", target, {{"value", to}});
  }

  void ask(std::string what, const char* method, const std::string& target,
           const json::object& body = {}) {
    chores_.push_back(
        {std::move(what), [=](Client& client) { client.write(method, target, body); }});
  }

  Client& client_;
  std::map<std::string, std::string> set_at_birth_;  // properties of the cluster
  std::vector<Chore> chores_;                        // of this round
  std::string left_;                                 // after the last one, for people
  // What was mended in any round.
  std::set<std::string> nodes_;
  std::set<std::string> groups_;
  std::set<std::string> properties_;
};

}  // namespace

ResetDone reset_cluster(Client& client) {
  return Resetting(client).run();
}

}  // namespace failsim::cli
