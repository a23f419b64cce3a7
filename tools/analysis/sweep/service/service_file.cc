#include "tools/analysis/sweep/service/service_file.h"

#include <algorithm>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/base/errors.h"
#include "tools/base/file_text.h"
#include "tools/base/files.h"
#include "tools/base/yaml_documents.h"

namespace failsim::cli::sweep {
namespace {

using scenario::Mapping;
using scenario::position_of;

constexpr const char* kVersionKey = "failsim-service";
constexpr std::size_t kLongestServiceName = 63;
constexpr const char* kNameCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";

class ServiceReader {
 public:
  explicit ServiceReader(scenario::Problems& problems) : problems_(problems) {}

  ServiceFile read(const YAML::Node& root) {
    Mapping top(root, "a service file", problems_);
    if (!top.is_valid()) return file_;
    if (top.text(kVersionKey) != "1")
      problems_.add(top.position(), "This is not a service file of version 1.",
                    "Begin it with the line failsim-service: 1");
    read_services(top.take("services"), top.position());
    const bool has_own_address = file_.services.size() == 1;
    file_.workload = command_in(top, "workload", has_own_address);
    file_.check = command_in(top, "check", has_own_address);
    top.read("max-unavailable", parse_duration, file_.max_unavailable);
    top.finish({kVersionKey, "services", "workload", "check", "max-unavailable"});
    return file_;
  }

 private:
  void read_services(const YAML::Node& all, scenario::Position fallback) {
    if (!all || !all.IsMap() || all.size() == 0 || all.size() > kMostServices) {
      return problems_.add(
          all ? position_of(all) : fallback,
          "The key services needs 1 to " + std::to_string(kMostServices) + " services.",
          "Write each name on an indented line, with its command below it.");
    }
    for (const auto& entry : all) add_name(entry.first);
    for (auto service = file_.services.begin(); const auto& entry : all) {
      Service& one = *service++;
      Mapping keys(entry.second, "the service " + one.name, problems_);
      if (!keys.is_valid()) continue;
      if (!keys.has("command"))
        problems_.add(keys.position(), "The service " + one.name + " has no command.", "");
      one.setup = command_in(keys, "setup", true);
      one.command = command_in(keys, "command", true);
      one.healthcheck = command_in(keys, "healthcheck", true);
      keys.finish({"setup", "command", "healthcheck"});
    }
  }

  // These are the names of Docker Compose. The names of VMs ignore the letter case.
  void add_name(const YAML::Node& key) {
    const std::string name = key.IsScalar() ? key.Scalar() : "";
    if (name.empty() || name.size() > kLongestServiceName || name.find_first_of("_.-") == 0 ||
        name.find_first_not_of(kNameCharacters) != std::string::npos) {
      problems_.add(position_of(key),
                    "\"" + shortened(name) + "\" cannot be the name of a service.",
                    "Use up to 63 letters, digits, dots, hyphens and underscores, and begin with a "
                    "letter or a digit.");
    } else if (std::ranges::count(file_.services, failsim::folded(name), [](const Service& one) {
                 return failsim::folded(one.name);
               }) != 0) {
      problems_.add(position_of(key), "Two services are called " + name + ".", "Rename one.");
    }
    file_.services.push_back({name});
  }

  Command command_in(Mapping& keys, const std::string& key, bool has_own_address) {
    const YAML::Node node = keys.take(key);
    if (!node) return {};
    Command words;
    if (node.IsScalar() && !node.Scalar().empty()) words = {"sh", "-c", node.Scalar()};
    if (node.IsSequence() && std::all_of(node.begin(), node.end(),
                                         [](const YAML::Node& word) { return word.IsScalar(); })) {
      for (const YAML::Node& word : node) words.push_back(word.Scalar());
    }
    const scenario::Position position = keys.position_of_key(key);
    if (words.empty() || boost::join(words, "").find('\0') != std::string::npos) {
      problems_.add(position, key + " must be a line for sh, or a list of words.",
                    "Put a text in quotes if it begins with a brace, as \"{address}\" does, or if "
                    "it contains a colon and a space.");
    }
    for (const std::string& word : words) {
      with_addresses(word, [&](const std::string& name) {
        if (name.empty() && !has_own_address) {
          problems_.add(position, key + " runs in no VM, so {address} is ambiguous.",
                        "Write {address:NAME}.");
        } else if (!name.empty() && std::ranges::count(file_.services, name, &Service::name) == 0) {
          problems_.add(
              position,
              key + " names the VM \"" + shortened(name) + "\", but the file has no such service.",
              "");
        }
        return name;
      });
    }
    return words;
  }

  scenario::Problems& problems_;
  ServiceFile file_;
};

}  // namespace

std::string with_addresses(const std::string& word,
                           const std::function<std::string(const std::string&)>& address_of) {
  constexpr std::string_view kOpening = "{address";
  std::string text;
  std::size_t copied = 0;
  for (std::size_t at = 0; (at = word.find(kOpening, at)) != std::string::npos;) {
    const std::size_t begin = std::exchange(at, at + kOpening.size());
    const std::size_t name = word[at] == ':' ? at + 1 : at;
    const std::size_t end = name == at ? at : word.find_first_not_of(kNameCharacters, name);
    // "${address}" is a variable of the shell.
    if (end >= word.size() || word[end] != '}' || (name != at && end == name) ||
        (begin != 0 && word[begin - 1] == '$'))
      continue;
    text += word.substr(copied, begin - copied) + address_of(word.substr(name, end - name));
    copied = at = end + 1;
  }
  return text + word.substr(copied);
}

ServiceFile parse_service_file(std::string_view bytes, std::vector<scenario::Problem>& problems) {
  ServiceFile file;
  const scenario::DecodedText decoded = scenario::decode_text(bytes);
  if (decoded.problem) {
    problems = {*decoded.problem};
    return file;
  }
  scenario::Problems found;
  problems = scenario::read_document(
      decoded.text, "service file", found,
      [&](const YAML::Node& root) { file = ServiceReader(found).read(root); });
  return file;
}

ServiceFile read_service_file(const fs::path& path) {
  constexpr std::size_t kProblemsShown = 20;
  std::error_code absent;
  const std::uintmax_t size = fs::file_size(path, absent);
  if (absent)
    fail_usage(as_one_line(path.string()) + " cannot be read: " + absent.message() + ".", "");
  if (size > kLongestServiceFile)
    fail_usage("A service file can have at most " + show_size(kLongestServiceFile) + ".", "");
  std::vector<scenario::Problem> problems;
  ServiceFile file = parse_service_file(read_file(path).value_or(""), problems);
  file.path = path;
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < std::min(problems.size(), kProblemsShown); ++i)
    lines.push_back(scenario::to_line(path.string(), problems[i]));
  if (!lines.empty()) fail_usage(boost::join(lines, "\n"), "");
  return file;
}

}  // namespace failsim::cli::sweep
