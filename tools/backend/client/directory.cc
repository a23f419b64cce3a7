#include "tools/backend/client/directory.h"

#include <algorithm>
#include <fstream>
#include <sstream>

#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

#include "cluster/base/incarnation.h"
#include "cluster/base/units.h"
#include "cluster/wire/frame.h"
#include "node/base/endings.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

json::value pid_or_null(const RunningProcesses& processes, const std::string& name) {
  const RunningChild* child = processes.find(name);
  if (child == nullptr || !is_alive(child->process)) return nullptr;
  return child->process.pid;
}

ClusterNames names_in(const json::object& description) {
  ClusterNames names;
  const auto read = [&](const char* key, void (ClusterNames::*set)(NodeId, std::string_view)) {
    NodeId id = 0;
    for (const json::value& name : array_in(description, optional_key(key))) {
      (names.*set)(++id, name.is_string() ? std::string(name.get_string()) : "");
    }
  };
  read("node_names", &ClusterNames::name_node);
  read("site_names", &ClusterNames::name_site);
  read("network_names", &ClusterNames::name_network);
  return names;
}

bool is_name_byte(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
         c == '_' || c == '-';
}

}  // namespace

void check_name(const std::string& what, const std::string& name) {
  const std::string shown = "\"" + shortened(name) + "\" cannot be the name of a " + what;
  const std::string next =
      "Use at most 64 letters, digits, '.', '_' and '-', beginning with a letter or digit.";
  if (name.empty()) fail_usage("A " + what + " needs a name that is not empty.", next);
  if (name.size() > 64) fail_usage(shown + ": it is longer than 64 bytes.", next);
  if (!std::all_of(name.begin(), name.end(), is_name_byte)) {
    fail_usage(shown + ": it contains a character that is not allowed.", next);
  }
  if (name.front() == '.' || name.front() == '_' || name.front() == '-') {
    fail_usage(shown + ": it begins with a punctuation mark.", next);
  }
}

std::string ClusterDescription::node_address(std::uint32_t node) const {
  return subnet + "." + std::to_string(node);
}

const RunningChild* RunningProcesses::find(const std::string& name) const {
  for (const RunningChild& child : children) {
    if (child.name == name) return &child;
  }
  return nullptr;
}

std::uint64_t ClusterDirectory::place() const {
  struct stat found = {};
  return ::stat(path_.c_str(), &found) == 0 ? found.st_ino : 0;
}

bool ClusterDirectory::has_place(std::uint64_t noted) const {
  return (noted ^ place()) % (std::uint64_t{1} << kPlaceBits) == 0;
}

void ClusterDirectory::refuse_others() const {
  struct stat found = {};
  if (::stat(path_.c_str(), &found) != 0 || found.st_uid == ::geteuid()) return;
  fail(Code::kAccessDenied, "The directory " + path_.string() + " belongs to another user.",
       "Run the command as that user, or choose your own directory with --dir.");
}

std::optional<ClusterDescription> ClusterDirectory::description() const {
  refuse_others();
  const std::optional<std::string> text = read_own_file(cluster_file());
  if (!text) return std::nullopt;
  const std::optional<json::object> object = parse_object(*text);
  const ClusterDescription found =
      object ? ClusterDescription{text_in(*object, "name"_opt),
                                  text_in(*object, "subnet"_opt),
                                  static_cast<std::uint32_t>(number_in(*object, "nodes"_opt)),
                                  number_in(*object, "node_memory_bytes"),
                                  number_in(*object, "record_limit_bytes"),
                                  number_in(*object, "place"_opt),
                                  names_in(*object),
                                  flag_in(*object, "is_virtual"_opt)}
             : ClusterDescription{};
  if (found.name.empty() || found.subnet.empty() || found.nodes == 0 ||
      found.nodes > kMaximumNodes) {
    fail(Code::kInvalidData, cluster_file().string() + " does not describe a cluster.",
         "Restore the file, or create a cluster in another directory.");
  }
  return found;
}

void ClusterDirectory::write_description(const ClusterDescription& description) const {
  json::object object = {{"format", 1},
                         {"name", description.name},
                         {"subnet", description.subnet},
                         {"nodes", description.nodes},
                         {"node_memory_bytes", description.node_memory_bytes},
                         {"record_limit_bytes", description.record_limit_bytes},
                         {"place", description.place}};
  const auto write = [&object](const char* key, const std::vector<std::string>& names) {
    if (!names.empty()) object[key] = json::array(names.begin(), names.end());
  };
  if (description.is_virtual) object["is_virtual"] = true;
  write("node_names", description.names.own_nodes());
  write("site_names", description.names.own_sites());
  write("network_names", description.names.own_networks());
  replace_file(cluster_file(), json::serialize(object) + "\n");
}

// Threads of the supervisor ask, too, and try again: a file that cannot be read names no node.
json::object ClusterDirectory::read_leniently() const {
  std::ostringstream text;
  text << std::ifstream(cluster_file()).rdbuf();
  return parse_object(text.str()).value_or(json::object());
}

std::vector<NodeId> ClusterDirectory::nodes() const {
  const std::uint64_t last = number_in(read_leniently(), "nodes"_opt);
  std::vector<NodeId> nodes;
  for (NodeId node = 1; node <= last && node <= kLastNode; ++node) {
    if (!is_evicted(node)) nodes.push_back(node);
  }
  return nodes;
}

std::vector<NodeId> ClusterDirectory::members() const {
  std::vector<NodeId> members = nodes();
  std::error_code absent;
  for (const NodeId witness : kWitnesses) {
    if (fs::exists(node(witness) / "db", absent) && !is_evicted(witness))
      members.push_back(witness);
  }
  return members;
}

ClusterNames ClusterDirectory::names() const {
  return names_in(read_leniently());
}

std::optional<NodeId> ClusterDirectory::member_named(const std::string& name) const {
  const NodeId member = names().find_node(name);
  return std::ranges::count(members(), member) != 0 ? std::optional(member) : std::nullopt;
}

std::string ClusterDirectory::child_name(const std::string& name) const {
  NodeId member = ClusterNames().find_node(name);  // spares reading the file
  if (member == kNoNode) member = names().find_node(name);
  return member == kNoNode ? name : node_name(member);
}

bool ClusterDirectory::is_evicted(NodeId member) const {
  std::error_code absent;
  return fs::exists(node(member) / node::kEvictedFile, absent);
}

void ClusterDirectory::set_evicted(NodeId member, bool is_evicted) const {
  if (!is_evicted) return remove_file(node(member) / node::kEvictedFile);
  make_directories(node(member));
  replace_file(node(member) / node::kEvictedFile, "");
}

std::uint32_t ClusterDirectory::generation(NodeId id) const {
  const fs::path file = node(id) / "generation";
  const Result<std::uint64_t> number =
      parse_count(read_own_file(file).value_or("0"), 0, kLastGeneration);
  if (!number)
    fail(Code::kInvalidData, file.string() + " is damaged.", "Restore the file from a copy.");
  return static_cast<std::uint32_t>(number.value());
}

void ClusterDirectory::set_generation(NodeId id, std::uint32_t generation) const {
  replace_file(node(id) / "generation", std::to_string(generation));
}

std::optional<RunningProcesses> ClusterDirectory::processes() const {
  const std::optional<std::string> text = read_own_file(processes_file());
  const std::optional<json::object> object = text ? parse_object(*text) : std::nullopt;
  if (!object) return std::nullopt;
  const std::uint64_t noted = number_in(*object, "place"_opt);
  if (noted != 0 && !has_place(noted)) return std::nullopt;  // of the one this was copied from
  RunningProcesses running;
  running.supervisor = mark_from_json(object_in(*object, "supervisor"));
  for (const json::value& child : array_in(*object, "children")) {
    if (!child.is_object()) continue;
    const json::object& row = child.get_object();
    running.children.push_back({text_in(row, "name"), mark_from_json(object_in(row, "process")),
                                static_cast<std::uint32_t>(number_in(row, "instance")),
                                flag_in(row, "is_frozen"_opt)});
  }
  // Any release may have written this file. The wire format rises with every store format.
  running.has_other_format = number_in(*object, "wire_format"_opt) != kWireVersion;
  if (!running.has_other_format)
    running.computers = node::computers_from_json(field_in(*object, "computers"));
  return running;
}

void ClusterDirectory::write_processes(const RunningProcesses& processes) const {
  json::array children;
  for (const RunningChild& child : processes.children) {
    children.push_back(json::object{
        {"name", child.name}, {"process", to_json(child.process)}, {"instance", child.instance}});
    if (child.is_frozen) children.back().as_object()["is_frozen"] = true;
  }
  const json::object object = {{"place", place()},
                               {"wire_format", kWireVersion},
                               {"supervisor", to_json(processes.supervisor)},
                               {"children", std::move(children)},
                               {"computers", node::computers_as_json(processes.computers)}};
  replace_file(processes_file(), json::serialize(object) + "\n");
}

std::optional<RunningProcesses> ClusterDirectory::supervised() const {
  std::optional<RunningProcesses> running = processes();
  if (running && !is_alive(running->supervisor)) return std::nullopt;
  return running;
}

bool ClusterDirectory::runs_in_other_namespace() const {
  const std::optional<RunningProcesses> running = processes();
  if (!running || !is_hidden(running->supervisor)) return false;
  const FileDescriptor lock(::open(lock_file().c_str(), O_RDONLY | O_CLOEXEC));
  return lock.get() >= 0 && ::flock(lock.get(), LOCK_SH | LOCK_NB) != 0;
}

void ClusterDirectory::require_same_formats() const {
  const std::optional<RunningProcesses> running = supervised();
  if (!running || !running->has_other_format) return;
  const std::string path = shell_word(path_.string());
  fail(Code::kInvalidState,
       "The cluster is still running under another release of failsim, which has other formats.",
       "Stop it and start it again: failsim down --dir " + path + " && failsim up --detach --dir " +
           path);
}

std::string ClusterDirectory::token() const {
  std::optional<std::string> text = read_own_file(token_file());
  if (!text) {
    fail(Code::kAccessDenied, "The token of the cluster is missing: " + token_file().string() + ".",
         "Restore the file, or create a cluster in another directory.");
  }
  while (!text->empty() && text->back() == '\n') text->pop_back();
  return *text;
}

node::Secret ClusterDirectory::secret() const {
  Result<node::Secret> secret = node::open_secret(path_.string());
  if (!secret) fail(secret.error());
  return secret.take();
}

json::object endpoints_of(const ClusterDirectory& directory, const ClusterDescription& description,
                          const RunningProcesses& processes) {
  json::array nodes;
  const ClusterNames names = directory.names();
  for (const NodeId node : directory.nodes()) {
    nodes.push_back(json::object{{"name", names.node(node)},
                                 {"id", node},
                                 {"address", description.node_address(node)},
                                 {"api_port", kApiPort},
                                 {"pid", pid_or_null(processes, node_name(node))}});
  }
  return {{"cluster", description.name},
          {"directory", directory.path().string()},
          {"backend", description.is_virtual ? "virtual" : "processes"},
          {"url", "http://" + description.control_address() + ":" + std::to_string(kApiPort)},
          {"token_file", directory.token_file().string()},
          {"volume", json::object{{"address", description.volume_address()},
                                  {"port", kVolumePort},
                                  {"pid", pid_or_null(processes, "volume")}}},
          {"nodes", std::move(nodes)}};
}

}  // namespace failsim::cli
