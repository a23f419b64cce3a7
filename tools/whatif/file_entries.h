// A mapping of the file of a cluster: keys whatever their case, each value with its place.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/scenario/yaml_node.h"

namespace failsim::whatif {

// Assigning to a YAML::Node would change the document, so an entry is only ever made.
struct Entry {
  const std::string key;
  const scenario::Position position;  // of the key
  const YAML::Node value;
};

class Entries {
 public:
  // Where nothing stands behind a key there are none. `what` names it in messages: "A node".
  Entries(const YAML::Node& node, const std::string& what, scenario::Problems& problems);

  // Null if there is none. `key` is in lower case.
  const Entry* take(const std::string& key);
  // Those that nobody has taken, in the order of the file.
  std::vector<const Entry*> rest() const;
  // The keys that were asked for.
  const std::vector<std::string>& known() const { return known_; }

 private:
  std::vector<Entry> entries_;
  std::vector<std::string> folded_keys_;
  std::vector<std::string> known_;
};

// One text, or those of a list; nothing behind the key is one that is empty.
Result<std::vector<std::string>> texts_in(const Entry& entry);
Result<std::string> text_in(const Entry& entry);

}  // namespace failsim::whatif
