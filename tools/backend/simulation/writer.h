// Writes to one property while a cluster is being broken: what was acknowledged must not be lost.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cluster/base/random.h"
#include "cluster/property/property_table.h"
#include "tools/backend/simulation/client.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {

// What a request writes to a property that a Writer may write, too; nothing if it does not.
struct Described {
  std::string name;  // of the register: S7
  std::string value;
};
std::optional<Described> described(const pb::Request& request);

// Writes unique values to one property, one after another, and reads it back: S7.
class Writer {
 public:
  Writer(World& world, std::uint64_t seed, ObjectKind kind, std::string object);
  void begin() { act(); }
  void stop() { is_stopping_ = true; }
  const Client& client() const { return client_; }
  // The final value, as this state has it.
  void check(const ClusterState& state);
  std::uint64_t acknowledged() const { return acknowledged_; }

 private:
  void act();
  void write();
  void next();

  World& world_;
  Random random_;
  const ObjectKind kind_;
  const std::string object_;
  const std::string register_;  // the name of what it writes
  Client client_;
  bool is_stopping_ = false;
  std::uint64_t written_ = 0;
  std::uint64_t acknowledged_ = 0;
};

}  // namespace failsim::sim
