#include "tools/windows/gateway/shell/single_cmdlet.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "tools/base/table.h"
#include "tools/windows/gateway/coverage.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

struct Noun {
  std::string_view collection;
  std::string_view columns;  // "Heading=key"
};

constexpr Noun kCluster{"status", "Name=cluster"};
constexpr Noun kNode{"nodes", "Name=name, Id=id, State=state"};
constexpr Noun kGroup{"groups", "Name=name, OwnerNode=owner_node, State=state"};
constexpr Noun kResource{"resources",
                         "Name=name, State=state, OwnerGroup=group, ResourceType=type"};
constexpr Noun kNetwork{"networks", "Name=name, State=state"};
constexpr Noun kVm{"vms", "Name=name, State=power_state, ComputerName=owner_node"};

struct Cmdlet {
  std::string_view name;
  const Noun& noun;
  std::string_view verb = {};  // of the interface; without one it only reads
  // Beside Name, with their keys in the request: "Node=to" takes a value, "Drain:drain" none.
  std::string_view parameters = {};
};

constexpr Cmdlet kCmdlets[] = {
    {"Get-Cluster", kCluster},
    {"Get-ClusterNode", kNode},
    {"Suspend-ClusterNode", kNode, "pause", "TargetNode=to, Drain:drain, Wait:"},
    {"Resume-ClusterNode", kNode, "resume", "Failback=failback"},
    {"Get-ClusterGroup", kGroup},
    {"Start-ClusterGroup", kGroup, "online"},
    {"Stop-ClusterGroup", kGroup, "offline"},
    {"Move-ClusterGroup", kGroup, "move", "Node=to"},
    {"Move-ClusterVirtualMachineRole", kGroup, "move", "Node=to"},
    {"Get-ClusterResource", kResource},
    {"Start-ClusterResource", kResource, "online"},
    {"Stop-ClusterResource", kResource, "offline"},
    {"Get-ClusterNetwork", kNetwork},
    {"Get-VM", kVm},
    {"Start-VM", kVm, "start"},
    {"Stop-VM", kVm, "shutdown", "Force:"},
    {"Save-VM", kVm, "save"},
    {"Suspend-VM", kVm, "pause"},
    {"Resume-VM", kVm, "resume"}};

// The values under the keys of their parameters, the name under "name".
std::optional<json::object> bound(const Cmdlet& cmdlet, const std::vector<std::string>& words) {
  const std::vector<std::string> parameters =
      list_in("Name=name, " + std::string(cmdlet.parameters));
  json::object values;
  std::size_t position = 0;
  for (auto word = words.begin(); word != words.end(); ++word) {
    auto parameter = parameters.begin() + static_cast<std::ptrdiff_t>(position);
    if (word->starts_with('-')) {
      parameter = std::find_if(parameters.begin(), parameters.end(), [&](const std::string& one) {
        return is_same_word(one.substr(0, one.find_first_of("=:")), word->substr(1));
      });
    } else if (position < parameters.size()) {
      ++position;
    }
    if (parameter == parameters.end()) return std::nullopt;
    const std::string key = parameter->substr(parameter->find_first_of("=:") + 1);
    if (parameter->find('=') == std::string::npos) {
      if (!word->starts_with('-')) return std::nullopt;
      if (!key.empty()) values[key] = true;
    } else {
      if (word->starts_with('-')) ++word;
      if (word == words.end()) return std::nullopt;
      values[key] = key == "failback" ? folded(*word) : *word;
    }
  }
  return values;
}

std::vector<json::object> rows_named(Access& access, const Noun& noun, const std::string& name) {
  if (&noun == &kCluster) return {access.one("/v1/status")};
  return name.empty() ? access.all(noun.collection)
                      : std::vector{access.one(path_of(noun.collection, name))};
}

// A state is a word in a table, and a number in JSON; one object is no list.
std::string shown(const Noun& noun, const std::vector<json::object>& rows, bool is_json) {
  cli::Row headings;
  std::vector<cli::Row> lines(rows.size() + 1);
  json::array objects(rows.size(), json::object());
  for (const std::string& column : list_in(noun.columns)) {
    const std::vector<std::string> sides = list_in(column, '=');
    headings.push_back(sides[0]);
    lines[0].emplace_back(sides[0].size(), '-');
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const json::value& value = rows[i].at(sides[1]);
      lines[i + 1].push_back(cli::plain(value));
      objects[i].get_object()[sides[0]] =
          value.is_object() ? value.at("value") : json::value(cli::plain(value));
    }
  }
  if (is_json) return (rows.size() == 1 ? serialize(objects[0]) : serialize(objects)) + "\r\n";
  std::string text;
  for (const char c : "\n" + cli::format_table(headings, lines) + "\n") {
    text += c == '\n' ? "\r\n" : std::string(1, c);
  }
  return text;
}

}  // namespace

std::optional<CmdletCall> parse_cmdlet_call(std::string_view script) {
  script = trimmed(script);
  // What clients put before every script.
  if (begins_with_word(script, "$ProgressPreference")) {
    script = trimmed(script.substr(script.find_first_of(";\n") + 1));
  }
  if (script.find_first_of("\r\n") != script.npos) return std::nullopt;
  CmdletCall call;
  while (!script.empty() && script.front() != '|') {
    const bool is_quoted = script.front() == '\'' || script.front() == '"';
    const std::size_t end = is_quoted ? script.find(script.front(), 1) : script.find_first_of(" |");
    if (is_quoted && end == script.npos) return std::nullopt;
    const std::string_view word = is_quoted ? script.substr(1, end - 1) : script.substr(0, end);
    if (word.empty() ||
        word.find_first_of(is_quoted ? "$`*?" : "$`*?;,(){}@&<>#'\"") != word.npos) {
      return std::nullopt;
    }
    call.name.empty() ? void(call.name = word) : void(call.words.emplace_back(word));
    script = trimmed(script.substr(word.size() + (is_quoted ? 2 : 0)));
  }
  if (!script.empty()) {
    script = trimmed(script.substr(1));
    call.is_json =
        is_same_word(script, "ConvertTo-Json") || is_same_word(script, "ConvertTo-Json -Compress");
    if (!call.is_json) return std::nullopt;
  }
  return call.name.empty() ? std::nullopt : std::optional(call);
}

bool run_single_cmdlet(Access& access, Job& job) {
  const Command command = job.command();
  const std::optional<CmdletCall> call = parse_cmdlet_call(command.text);
  if (command.kind == Command::Kind::kFile || !call) return false;
  const auto cmdlet =
      std::find_if(std::begin(kCmdlets), std::end(kCmdlets),
                   [&](const Cmdlet& one) { return is_same_word(one.name, call->name); });
  if (cmdlet == std::end(kCmdlets)) return false;
  std::optional<json::object> values = bound(*cmdlet, call->words);
  if (!values || (!cmdlet->verb.empty() && !values->contains("name"))) return false;

  note_asked(access.directory(), {{"cmdlet", std::string(cmdlet->name)}});
  const std::string name = cli::text_in(*values, "name"_opt);
  values->erase("name");
  if (!cmdlet->verb.empty()) {
    access.perform(path_of(cmdlet->noun.collection, name) + "/" + std::string(cmdlet->verb),
                   *values);
  }
  // Those of Hyper-V that change something are silent.
  if (cmdlet->verb.empty() || &cmdlet->noun != &kVm) {
    const std::vector<json::object> rows = rows_named(access, cmdlet->noun, name);
    if (!rows.empty()) job.write(Job::Stream::kOut, shown(cmdlet->noun, rows, call->is_json));
  }
  job.finish(0);
  return true;
}

}  // namespace failsim::remote
