// Reads one YAML mapping of a cluster file. Keys are case-insensitive, and each value keeps its
// position for error messages.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/base/yaml_node.h"

namespace failsim::whatif {

// The fields are const, because assigning to a YAML::Node would modify the document.
struct Entry {
  const std::string key;
  const scenario::Position position;  // of the key
  const YAML::Node value;
};

class Entries {
 public:
  // A null `node` has no entries. `what` names the mapping in messages, for example "A node". A
  // list is read as a mapping if each item is a name, or a mapping with the key `name`.
  Entries(const YAML::Node& node, const std::string& what, scenario::Problems& problems);

  // Returns null if there is none. `key` is in lower case. The names that Windows has for the key
  // are accepted too, such as OwnerNode for owner.
  const Entry* take(const std::string& key);
  // Removes one of the entries of rest().
  void skip(const Entry& entry) {
    is_taken_[static_cast<std::size_t>(&entry - entries_.data())] = true;
  }
  // Returns the entries that take() was not called for, in file order.
  std::vector<const Entry*> rest() const;
  // The keys that were asked for.
  const std::vector<std::string>& known() const { return known_; }

 private:
  void add(const YAML::Node& key, const YAML::Node& value, std::set<std::string>& keys);
  void add_item(const YAML::Node& item, const std::string& what, std::set<std::string>& keys);

  scenario::Problems* problems_;
  std::vector<Entry> entries_;
  std::vector<std::string> folded_keys_;
  std::vector<std::string> known_;
  std::vector<bool> is_taken_;
};

// One text, or those of a list; nothing behind the key is one that is empty.
Result<std::vector<std::string>> texts_in(const Entry& entry);
// The same, but a text that is not in a list may have several names with commas between them.
Result<std::vector<std::string>> names_in(const Entry& entry);
Result<std::string> text_in(const Entry& entry);

}  // namespace failsim::whatif
