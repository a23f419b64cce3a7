#include "tools/cli/aliases.h"

#include <algorithm>
#include <cstddef>
#include <iterator>

#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

using scenario::Alias;

// Returns the positions of the first two words that are not global options or their values.
std::vector<std::size_t> command_positions(const std::vector<std::string>& words) {
  std::vector<std::size_t> positions;
  for (std::size_t i = 0; i < words.size() && positions.size() < 2 && words[i] != "--"; ++i) {
    if (std::ranges::find(kGlobalOptionsWithValue, words[i]) != kGlobalOptionsWithValue.end()) {
      ++i;
    } else if (!words[i].starts_with('-')) {
      positions.push_back(i);
    }
  }
  return positions;
}

}  // namespace

const std::vector<Alias>& all_aliases() {
  static const std::vector<Alias> kAliases = [] {
    std::vector<std::string> paths;
    for (const Verb& verb : all_verbs()) paths.push_back(verb.path);
    return scenario::aliases_for(paths);
  }();
  return kAliases;
}

std::vector<std::string> aliases_of(const std::string& path) {
  std::vector<std::string> names;
  for (const Alias& alias : all_aliases()) {
    if (alias.path != path) continue;
    names.push_back(alias.name + (alias.flag.empty() ? "" : " (with " + alias.flag + ")"));
  }
  return names;
}

std::vector<std::string> expand_aliases(std::vector<std::string> words) {
  for (auto word = words.begin(); word != words.end() && *word != "--"; ++word) {
    for (const std::string format : {"text", "json", "csv"}) {
      if (*word == "-o" + format || *word == "-o=" + format) *word = "--output=" + format;
    }
  }
  const std::vector<std::size_t> positions = command_positions(words);
  std::string typed;
  for (const std::size_t position : positions) {
    typed += (typed.empty() ? "" : " ") + words[position];
    const auto alias = std::ranges::find(all_aliases(), typed, &Alias::name);
    if (alias == all_aliases().end()) continue;
    // "ls" is a valid name for a VM.
    const auto is_target = [](const std::string& word) {
      return word == "--to" || word.starts_with("--to=");
    };
    if (typed == "migrate ls" && std::ranges::any_of(words, is_target)) break;
    const std::size_t space = alias->path.find(' ');
    auto next = std::next(words.begin(), static_cast<std::ptrdiff_t>(position));
    if (position != positions.front()) {
      next = words.erase(next);
      if (!alias->flag.empty()) next = words.insert(next, alias->flag);
      if (space != std::string::npos) words.insert(next, alias->path.substr(space + 1));
    }
    words[positions.front()] = alias->path.substr(0, space);
    break;
  }
  return words;
}

}  // namespace failsim::cli
