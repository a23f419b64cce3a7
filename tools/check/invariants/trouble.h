// Checks the invariants of node isolation and quarantine, using only what clients can see.
// invariants.h describes how checkers are used.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "tools/check/invariants/invariants.h"

namespace failsim::invariants {

// S32: a node in quarantine is not Up, and no more than a quarter of the nodes, but always one,
// are. S33: no VM of an isolated node is started elsewhere, unless it was left there by a former
// process.
class Troubles {
 public:
  void formed(std::size_t nodes) { nodes_ = nodes; }
  void added() { ++nodes_; }
  void evicted(const std::string& node) {
    --nodes_;
    cleared(node);
  }
  // Times as the events have them: clients may have turned the clock on.
  void quarantined(const std::string& node, std::uint64_t seconds, std::int64_t wall_time,
                   Findings& findings);
  void cleared(const std::string& node) { quarantined_until_.erase(node); }
  void is_up(const std::string& node, std::int64_t wall_time, Findings& findings);
  void isolated(const std::string& node) { isolated_.insert(node); }
  void not_isolated(const std::string& node) { isolated_.erase(node); }
  // Another process speaks for the node.
  void joined(const std::string& node) { joined_at_[node] = ++changes_; }
  void owned(const std::string& group) { owned_at_[group] = ++changes_; }
  void failed_over(const std::string& group, const std::string& from, Findings& findings) const;

 private:
  std::size_t nodes_ = 0;
  std::map<std::string, std::int64_t> quarantined_until_;
  std::set<std::string> isolated_;
  std::uint64_t changes_ = 0;  // so far: their order
  std::map<std::string, std::uint64_t> joined_at_;
  std::map<std::string, std::uint64_t> owned_at_;
};

}  // namespace failsim::invariants
