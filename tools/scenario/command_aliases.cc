#include "tools/scenario/command_aliases.h"

#include <algorithm>

namespace failsim::scenario {

std::vector<Alias> aliases_for(const std::vector<std::string>& paths) {
  std::vector<Alias> all = {{"ls", "ps"},
                            {"vm stop", "vm shutdown"},
                            {"vm move", "migrate"},
                            {"vm migrate", "migrate"},
                            {"node drain", "node pause", "--drain"},
                            {"node rm", "node evict"}};
  std::erase_if(
      all, [&paths](const Alias& alias) { return std::ranges::count(paths, alias.path) == 0; });
  for (const std::string& path : paths) {
    const std::string group = path.substr(0, path.find(' ') + 1);
    const std::string word = path.substr(group.size());
    if (word == "list") all.push_back({group + "ls", path});
    if (word != "delete" && word != "remove") continue;
    all.push_back({group + "rm", path});
    all.push_back({group + (word == "delete" ? "remove" : "delete"), path});
  }
  return all;
}

}  // namespace failsim::scenario
