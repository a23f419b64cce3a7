#include "tools/windows/gateway/wsman/shells.h"

#include <algorithm>

#include "tools/windows/gateway/coverage.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/shell.h"
#include "tools/windows/gateway/wsman/stream_encoding.h"

namespace failsim::remote {

struct ShellKind {
  std::string_view resource;
  std::string_view plural;
  std::size_t most;  // for each account
  std::string_view input_streams;
  std::string_view output_streams;
  std::shared_ptr<Shell> (*open)(Hosts& hosts, const Request& create, const Computer& computer);
};

namespace {

constexpr ShellKind kShellKinds[] = {
    {"http://schemas.microsoft.com/wbem/wsman/1/windows/shell/cmd", "shells", 64, "stdin",
     "stdout stderr", open_command_shell},
    {"http://schemas.microsoft.com/powershell/Microsoft.PowerShell", "remoting sessions", 8,
     "stdin pr", "stdout", open_remoting_shell}};
// A shell that nobody has used for so long gives way to a new one.
constexpr std::chrono::minutes kForgottenAfter{2};

const ShellKind* shell_kind(std::string_view resource) {
  for (const ShellKind& kind : kShellKinds) {
    if (is_same_word(kind.resource, resource)) return &kind;
  }
  return nullptr;
}

std::string shell_xml(const Request& create, const ShellKind& kind, const std::string& id,
                      const std::string& owner) {
  const std::string name = create.content().attribute("Name");
  const bool is_compressed = StreamEncoding(create).is_compressed();
  std::string xml = leaf("rsp:ShellId", id);
  if (!name.empty()) xml += leaf("rsp:Name", name);
  xml += leaf("rsp:ResourceUri", create.resource);
  xml += leaf("rsp:Owner", owner);
  xml += leaf("rsp:InputStreams", kind.input_streams);
  xml += leaf("rsp:OutputStreams", kind.output_streams);
  xml += leaf("rsp:CompressionMode", is_compressed ? "XpressCompression" : "NoCompression");
  xml += leaf("rsp:State", "Connected");
  return around("rsp:Shell", xml);
}

}  // namespace

bool Shells::is_shell(std::string_view resource) {
  // The URI kShell stands for all kinds.
  return shell_kind(resource) != nullptr || is_same_word(resource, kShell);
}

std::string Shells::serve(Hosts& hosts, const Request& request, const Computer& computer) {
  if (request.asks(kTransfer, "Create")) return create(hosts, request, computer);
  const std::string& user = hosts.account().user;
  const Open open = find(user, request, computer);
  const std::shared_ptr<Shell>& shell = open.shell;
  if (request.asks(kTransfer, "Get")) return open.xml;
  if (request.asks(kShell, "Command")) return shell->begin_command(request);
  if (request.asks(kShell, "Receive")) return shell->receive(request);
  if (request.asks(kShell, "Send")) {
    shell->send(request);
    return "<rsp:SendResponse/>";
  }
  if (request.asks(kShell, "Signal")) {
    shell->signal(request);
    return "<rsp:SignalResponse/>";
  }
  if (request.asks(kTransfer, "Delete")) {
    shell->close();
    const std::lock_guard lock(mutex_);
    std::erase_if(of_user_[user], [&shell](const auto& one) { return one.second.shell == shell; });
    return "";
  }
  note_asked(hosts.directory(), {{"action", request.action, false}});
  throw Fault{Fault::kActionNotSupported, "Shells do not support this action."};
}

Enumerations::Items Shells::list(const std::string& user, const Request& request,
                                 const Computer& computer) {
  if (request.content().has("Filter")) {
    throw Fault{Fault::kFilterNotSupported, "An enumeration of shells cannot have a filter."};
  }
  const ShellKind* const kind = shell_kind(request.resource);
  Enumerations::Items items;
  const std::lock_guard lock(mutex_);
  for (const auto& [id, open] : of_user_[user]) {
    if (open.computer.process != computer.process || (kind != nullptr && open.kind != kind))
      continue;
    items.push_back(
        enumeration_item(request, open.xml, open.kind->resource, {text_property("ShellId", id)}));
  }
  return items;
}

std::string Shells::create(Hosts& hosts, const Request& request, const Computer& computer) {
  const ShellKind* const kind = shell_kind(request.resource);
  if (kind == nullptr) throw Fault{Fault::kNotFound, "The resource URI names no kind of shell."};
  const std::string& user = hosts.account().user;
  const std::string id =
      canonical_guid(request.content().attribute("ShellId")).value_or(random_guid());
  const std::string xml = shell_xml(request, *kind, id, user);
  const std::lock_guard lock(mutex_);
  OpenById& open = of_user_[user];
  make_room(open, *kind, user);
  if (open.contains(id)) throw Fault{Fault::kInvalidParameter, "A shell has that ShellId already."};
  open[id] = {kind->open(hosts, request, computer), kind, computer, xml,
              std::chrono::steady_clock::now()};
  return around("x:ResourceCreated",
                reference_xml(request.resource, {text_property("ShellId", id)})) +
         xml;
}

void Shells::make_room(OpenById& open, const ShellKind& kind, const std::string& user) {
  std::size_t count = 0;
  auto oldest = open.end();
  for (auto one = open.begin(); one != open.end();) {
    if (one->second.computer.is_gone()) {
      one->second.shell->close();
      one = open.erase(one);
      continue;
    }
    if (one->second.kind == &kind) {
      ++count;
      if (oldest == open.end() || one->second.used < oldest->second.used) oldest = one;
    }
    ++one;
  }
  if (count < kind.most) return;
  if (std::chrono::steady_clock::now() - oldest->second.used < kForgottenAfter) {
    throw Fault{Fault::kQuotaLimit, user + " has " + std::to_string(kind.most) + " " +
                                        std::string(kind.plural) +
                                        " open, which is the limit. Close one."};
  }
  oldest->second.shell->close();
  open.erase(oldest);
}

// A shell exists only on the computer on which it was opened.
Shells::Open Shells::find(const std::string& user, const Request& request,
                          const Computer& computer) {
  const std::lock_guard lock(mutex_);
  OpenById& open = of_user_[user];
  const auto found = open.find(canonical_guid(text_of(request.selectors, "ShellId")).value_or(""));
  if (found == open.end() || found->second.computer.process != computer.process) {
    throw Fault{Fault::kInvalidSelectors, "That shell is closed. Open another."};
  }
  found->second.used = std::chrono::steady_clock::now();
  return found->second;
}

}  // namespace failsim::remote
