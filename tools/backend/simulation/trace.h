// The trace of a world: one hash over every fact of it, and the facts as lines if somebody reads.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <ostream>
#include <string_view>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"

namespace failsim::sim {

class Trace {
 public:
  // `lines` may be null.
  explicit Trace(std::ostream* lines) : lines_(lines) {}

  // A fact: what happened to which node (kNoNode: to none), and the numbers that make it this one.
  void note(Time now, NodeId node, std::string_view kind,
            std::initializer_list<std::uint64_t> numbers, std::string_view text = {}) {
    mix(static_cast<std::uint64_t>(now));
    mix(node);
    mix(kind);
    for (const std::uint64_t number : numbers) mix(number);
    if (!text.empty()) mix(text);
    if (lines_ != nullptr) write(now, node, kind, numbers, text);
  }

  std::uint64_t hash() const { return hash_; }

 private:
  void mix(std::uint64_t number) {
    hash_ = (hash_ ^ number) * 0xff51afd7ed558ccdu;
    hash_ ^= hash_ >> 32;
  }
  void mix(std::string_view text);
  void write(Time now, NodeId node, std::string_view kind,
             std::initializer_list<std::uint64_t> numbers, std::string_view text);

  std::uint64_t hash_ = 0x9e3779b97f4a7c15u;
  std::ostream* lines_;
};

}  // namespace failsim::sim
