// The data port of a node: accepts connections, reads who they are for, and hands them on.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <thread>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "node/guard/auth_failure_log.h"
#include "node/guard/proof.h"
#include "node/hypervisor/channel.h"
#include "node/hypervisor/frames.h"
#include "node/hypervisor/transfer.pb.h"

namespace failsim::node {

class DataListener {
 public:
  // Takes the socket if the connection is expected; otherwise leaves it, and its peer is told that
  // nobody expects it. Called on the listener's thread.
  using Accept = std::function<bool(const pb::TransferHello& hello, FileDescriptor& socket)>;

  static Result<std::unique_ptr<DataListener>> open(const std::string& address, std::uint16_t port,
                                                    const Secret& secret, Accept accept);
  ~DataListener();
  void stop();  // idempotent

 private:
  // A connection that has not said yet what it is for.
  struct Visitor {
    FileDescriptor socket;
    Callee callee;
    Time until = 0;
    std::string bytes = {};
    bool is_answered = false;  // what it began with
    bool is_proven = false;    // it belongs to the cluster
    bool is_gone = false;      // nothing more will come, or is wanted
  };

  DataListener(FileDescriptor socket, std::string address, const Secret& secret, Accept accept);
  void run();
  void accept_all();
  // Whether so many bytes have come.
  bool has_said(Visitor& visitor, std::size_t bytes);
  bool has_proven(Visitor& visitor);
  // True when the visitor has left: handed on, or closed.
  bool listen_to(Visitor& visitor);
  // Of whom the whole hello was read.
  void hand_on(Visitor& visitor, std::uint32_t checksum);

  FileDescriptor socket_;
  const std::string address_;
  const Secret secret_;
  const Accept accept_;
  AuthFailureLog strangers_{"the data port"};
  Signal signal_;
  std::list<Visitor> visitors_;
  std::thread thread_;
};

}  // namespace failsim::node
