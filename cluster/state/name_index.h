// Names that people find whatever case they type them in.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/state/shared_map.h"

namespace failsim {

class NameIndex {
 public:
  void add(const std::string& name) {
    if (names_.contains(name)) return;
    names_.put(name);
    std::vector<std::string> alike = spellings(name);
    alike.push_back(name);
    folded_.put(folded(name), std::move(alike));
  }
  void remove(const std::string& name) {
    if (!names_.erase(name)) return;
    std::vector<std::string> alike = spellings(name);
    std::erase(alike, name);
    folded_.erase(folded(name));
    if (!alike.empty()) folded_.put(folded(name), std::move(alike));
  }
  // The name that is meant; as typed if there is none. A store of the first format may have two
  // that differ in their case alone: each is found by its own spelling.
  std::string find(const std::string& typed) const {
    if (names_.contains(typed)) return typed;
    const std::vector<std::string> alike = spellings(typed);
    return alike.empty() ? typed : alike.front();
  }

 private:
  std::vector<std::string> spellings(const std::string& name) const {
    const auto found = folded_.find(folded(name));
    return found == folded_.end() ? std::vector<std::string>() : found->second;
  }

  SharedMap<std::string> names_;
  SharedMap<std::string, std::vector<std::string>> folded_;  // the oldest spelling first
};

}  // namespace failsim
