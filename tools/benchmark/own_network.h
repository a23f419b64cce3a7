// A network with nothing but loopback, where the default congestion control is that of the other
// measurements. The thread that makes it lives there for as long as the object does, and so does
// what it starts meanwhile.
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

  // False if this process may not make one: then it is where it was.
  bool exists() const { return exists_; }
  // From now on its loopback carries no more than this. A cli::Failure unless it exists.
  void shape(std::uint32_t gigabits_per_second) const;

 private:
  FileDescriptor former_;
  bool exists_ = false;
};

}  // namespace failsim::bench
