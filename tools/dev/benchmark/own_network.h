// A private network namespace with only a loopback device, and the same default congestion control
// as the other measurements. The constructing thread, and everything that it starts, stays in the
// namespace for the lifetime of the object. Without the privilege to create one, nothing changes.
#pragma once

#include "storage/posix_file.h"

namespace failsim::bench {

class OwnNetwork {
 public:
  OwnNetwork();
  ~OwnNetwork();
  OwnNetwork(const OwnNetwork&) = delete;
  OwnNetwork& operator=(const OwnNetwork&) = delete;

 private:
  FileDescriptor former_;
  bool exists_ = false;
};

}  // namespace failsim::bench
