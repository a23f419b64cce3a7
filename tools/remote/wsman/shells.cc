#include "tools/remote/wsman/shells.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "tools/remote/coverage.h"
#include "tools/remote/text.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostShells = 64;  // for each account
constexpr std::size_t kMostCommandsOfShell = 32;
// A shell that nobody has used for so long gives way to a new one.
constexpr std::chrono::minutes kForgottenAfter{2};
constexpr Duration kLongestReceive = 60 * kSecond;
constexpr std::size_t kAroundStreamsBytes = 4096;

std::string of_command(std::string_view tag, const std::string& id) {
  return std::string(tag) + " CommandId=\"" + escaped(id) + "\"";
}

std::string receive(Job& job, const std::string& id, const Request& request) {
  const Job::Output output =
      job.take(std::chrono::nanoseconds(std::min(request.timeout, kLongestReceive)),
               (request.most_answer_bytes - kAroundStreamsBytes) / 4 * 3);
  if (output.out.empty() && output.err.empty() && !output.exit) {
    // The Go client knows it by the word.
    throw Fault{Fault::kTimedOut, "The command has written nothing within the OperationTimeout."};
  }
  std::string xml;
  const auto add = [&](const std::string& name, const std::string& bytes) {
    const std::string tag = of_command("rsp:Stream Name=\"" + name + "\"", id);
    if (!bytes.empty()) xml += around(tag, base64_of(bytes));
    if (output.exit) xml += around(tag + " End=\"true\"", "");
  };
  add("stdout", output.out);
  add("stderr", output.err);
  const std::string state =
      std::string(kShell) + "/CommandState/" + (output.exit ? "Done" : "Running");
  xml += around(of_command("rsp:CommandState", id) + " State=\"" + state + "\"",
                output.exit ? leaf("rsp:ExitCode", std::to_string(*output.exit)) : "");
  return around("rsp:ReceiveResponse", xml);
}

}  // namespace

std::string Shells::serve(Hosts& hosts, const Request& request) {
  const std::string& user = hosts.account().user;
  const Element& content = request.content();
  std::unique_lock lock(mutex_);
  if (request.asks(kTransfer, "Create")) return create(user, request);
  Shell& shell = shell_of(user, request);
  if (request.asks(kShell, "Command")) return begin(hosts, shell, request);
  if (request.asks(kShell, "Receive")) {
    const std::shared_ptr<Job> job = command_of(shell, content["DesiredStream"]);
    lock.unlock();
    return receive(*job, content["DesiredStream"].attribute("CommandId"), request);
  }
  if (request.asks(kShell, "Send")) {
    for (const Element& stream : content.children) {
      const auto bytes = bytes_of_base64(stream.text);
      if (!bytes) throw Fault{Fault::kInvalidParameter, "The stream is not in base64."};
      const std::string end = stream.attribute("End");
      hosts.feed(command_of(shell, stream), *bytes, is_same_word(end, "true") || end == "1");
    }
    return "<rsp:SendResponse/>";
  }
  if (request.asks(kShell, "Signal")) {
    command_of(shell, content)->cancel();
    if (trimmed(content["Code"].text).ends_with("erminate")) {
      shell.commands.erase(content.attribute("CommandId"));
    }
    return "<rsp:SignalResponse/>";
  }
  if (request.asks(kTransfer, "Delete")) {
    for (const auto& [id, job] : shell.commands) job->cancel();
    shells_[user].erase(text_of(request.selectors, "ShellId"));
    return "";
  }
  note_asked(hosts.directory(), {{"action", request.action, false}});
  throw Fault{Fault::kActionNotSupported, "Shells do not support this action."};
}

std::string Shells::create(const std::string& user, const Request& request) {
  const auto now = std::chrono::steady_clock::now();
  std::map<std::string, Shell>& open = shells_[user];
  if (open.size() >= kMostShells) {
    const auto oldest = std::min_element(
        open.begin(), open.end(), [](auto& a, auto& b) { return a.second.used < b.second.used; });
    if (now - oldest->second.used < kForgottenAfter) {
      throw Fault{Fault::kQuotaLimit, user + " has " + std::to_string(kMostShells) +
                                          " shells open, which is the limit. Close one."};
    }
    for (const auto& [id, job] : oldest->second.commands) job->cancel();
    open.erase(oldest);
  }
  const std::string asked = text_of(request.options, "WINRS_CODEPAGE");
  const auto code_page = parse_count(asked.empty() ? "437" : trimmed(asked), 1, kUtf8CodePage);
  if (!code_page || !is_code_page(code_page.value())) {
    throw Fault{Fault::kInvalidOptions, "There is no code page " + shortened(asked) + "."};
  }
  Shell shell{code_page.value()};
  shell.used = now;
  for (const Element& variable : request.content()["Environment"].children) {
    shell.environment[variable.attribute("Name")] = variable.text;
  }
  const std::string id = random_guid();
  open.emplace(id, std::move(shell));
  return around("x:ResourceCreated",
                reference_xml(request.resource, {text_property("ShellId", id)})) +
         around("rsp:Shell", leaf("rsp:ShellId", id) + leaf("rsp:ResourceUri", request.resource) +
                                 leaf("rsp:Owner", user) + leaf("rsp:InputStreams", "stdin") +
                                 leaf("rsp:OutputStreams", "stdout stderr"));
}

Shells::Shell& Shells::shell_of(const std::string& user, const Request& request) {
  const auto found = shells_[user].find(text_of(request.selectors, "ShellId"));
  if (found == shells_[user].end()) {
    throw Fault{Fault::kInvalidSelectors, "That shell is closed. Open another."};
  }
  found->second.used = std::chrono::steady_clock::now();
  return found->second;
}

std::string Shells::begin(Hosts& hosts, Shell& shell, const Request& request) {
  if (shell.commands.size() >= kMostCommandsOfShell) {
    std::erase_if(shell.commands, [](const auto& one) { return one.second->is_collected(); });
  }
  if (shell.commands.size() >= kMostCommandsOfShell) {
    throw Fault{Fault::kQuotaLimit, "This shell has " + std::to_string(kMostCommandsOfShell) +
                                        " commands whose output has not been received."};
  }
  std::string line = request.content()["Command"].text;
  for (const Element& part : request.content().children) {
    if (part.name == "Arguments") line += " " + part.text;
  }
  const std::string id = random_guid();
  shell.commands[id] = hosts.begin(line, shell.environment, shell.code_page);
  return around("rsp:CommandResponse", leaf("rsp:CommandId", id));
}

std::shared_ptr<Job> Shells::command_of(const Shell& shell, const Element& naming) {
  const auto found = shell.commands.find(naming.attribute("CommandId"));
  if (found == shell.commands.end()) {
    throw Fault{Fault::kInvalidParameter, "The shell has no command with that CommandId."};
  }
  return found->second;
}

}  // namespace failsim::remote
