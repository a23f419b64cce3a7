// A flat map from member ID to a value, sorted by ID. It is meant for per-member data that is
// looked up or iterated for every message. Inserting or erasing a member invalidates references.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"

namespace failsim {

template <typename Value>
class MemberMap {
 public:
  bool empty() const { return entries_.empty(); }
  auto begin() const { return entries_.begin(); }
  auto end() const { return entries_.end(); }
  auto begin() { return entries_.begin(); }
  auto end() { return entries_.end(); }

  // Null if it has none.
  const Value* find(NodeId member) const { return find_in(entries_, member); }
  bool contains(NodeId member) const { return find(member) != nullptr; }
  // It has to have one.
  const Value& at(NodeId member) const { return there(find(member)); }
  Value& at(NodeId member) { return there(find_in(entries_, member)); }
  // A new one if it has none.
  Value& operator[](NodeId member) {
    if (Value* found = find_in(entries_, member)) return *found;
    const auto place = std::ranges::lower_bound(entries_, member, {}, &Entry::first);
    return entries_.emplace(place, member, Value())->second;
  }
  template <typename Predicate>
  void keep_only(Predicate stays) {
    std::erase_if(entries_, [&stays](const Entry& entry) { return !stays(entry.first); });
  }

 private:
  using Entry = std::pair<NodeId, Value>;

  template <typename Found>
  static Found& there(Found* found) {
    assert(found != nullptr);
    return *found;
  }

  // Numbers have few gaps: a member stands at its number, or a little before it.
  template <typename Entries>
  static auto find_in(Entries& entries, NodeId member) -> decltype(&entries[0].second) {
    std::size_t behind = std::min(std::size_t{member} + 1, entries.size());
    while (behind > 0 && entries[behind - 1].first > member) --behind;
    if (behind == 0 || entries[behind - 1].first != member) return nullptr;
    return &entries[behind - 1].second;
  }

  std::vector<Entry> entries_;
};

}  // namespace failsim
