// Tells the keepers of guest programs (tools/guest/keeper.h) what their VMs do here.
//
// A keeper connects to a socket in the abstract namespace, and sends the ID of a VM. The node then
// sends a pb::HostReport whenever that changes. Only the node's own user may connect, and nothing
// that a keeper sends has an effect on the cluster. A keeper that does not read loses its
// connection, so it cannot delay a guest.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>

#include <boost/asio/posix/stream_descriptor.hpp>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"
#include "node/faults/switchboard.h"
#include "storage/posix_file.h"

namespace failsim::node {

class Hypervisor;  // node/hypervisor/hypervisor.h

// Returns a connection to the feed of the node with this address and process, which has been asked
// about the VM. Returns nothing if that process does not listen.
std::optional<FileDescriptor> subscribe_to_guest(const std::string& address, int process,
                                                 const std::string& vm_id);

// Only the thread of the event loop may use it.
class GuestFeed {
 public:
  struct Applied {
    const ClusterState& state;
    Index index = 0;
  };
  // It returns nothing while the node's state may be older than its process.
  using ReadState = std::function<std::optional<Applied>()>;

  // `hypervisor` outlives the feed. Without faults, there is no latency between sites either.
  GuestFeed(boost::asio::io_context& io, Hypervisor& hypervisor, bool has_faults,
            ReadState read_state);
  ~GuestFeed();

  std::optional<Error> listen(const std::string& address);
  void state_changed();
  // Call it whenever a fault begins, ends, pauses or resumes.
  void set_faults(std::vector<FaultInForce> faults);

 private:
  class Channel;
  struct Subscriber;

  void await_connection();
  void await_message(std::list<Subscriber>::iterator subscriber);
  void update(Subscriber& subscriber, const Applied& applied);

  boost::asio::io_context& io_;
  Hypervisor& hypervisor_;
  const bool has_faults_;
  const ReadState read_state_;
  boost::asio::posix::stream_descriptor listener_;
  std::list<Subscriber> subscribers_;
  std::vector<FaultInForce> faults_;
};

}  // namespace failsim::node
