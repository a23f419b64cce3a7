// Where the messages of the stream go, to one reader.
#pragma once

#include <cstddef>

#include "node/http/server.h"

namespace failsim::node {

inline constexpr std::size_t kMostReaders = 512;
// A reader that has this much to take gets nothing more until it has less.
inline constexpr std::size_t kMostUnsentBytes = std::size_t{256} << 10;

class Outlet {
 public:
  virtual ~Outlet() = default;

  virtual void send(const Body& message) = 0;
  virtual std::size_t unsent_bytes() const = 0;
  virtual bool is_open() const = 0;
  virtual void close() = 0;
};

}  // namespace failsim::node
