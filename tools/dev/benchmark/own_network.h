// A private network namespace with only a loopback device, and the same default congestion control
// as the other measurements. The constructing thread, and everything that it starts, stays in the
// namespace for the lifetime of the object.
#pragma once

#include <cstdint>

#include "storage/posix_file.h"

namespace failsim::bench {

class OwnNetwork {
 public:
  OwnNetwork();
  ~OwnNetwork();
  OwnNetwork(const OwnNetwork&) = delete;
  OwnNetwork& operator=(const OwnNetwork&) = delete;

  // Returns false if this process may not create a namespace; it then stays in its original one.
  bool exists() const { return exists_; }
  // Limits the bandwidth of the loopback device. Throws a cli::Failure unless exists().
  void shape(std::uint32_t gigabits_per_second) const;

 private:
  FileDescriptor former_;
  bool exists_ = false;
};

}  // namespace failsim::bench
