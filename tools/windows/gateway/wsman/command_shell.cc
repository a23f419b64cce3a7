// The shell of WinRS, which runs command lines as jobs.
#include <map>
#include <mutex>

#include "cluster/base/units.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/shell.h"
#include "tools/windows/gateway/wsman/stream_encoding.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostCommandsOfShell = 32;

class CommandShell final : public Shell {
 public:
  CommandShell(Hosts& hosts, JobSettings settings, StreamEncoding encoding)
      : hosts_(hosts), settings_(std::move(settings)), encoding_(encoding) {}

  std::string begin_command(const Request& request) override {
    std::string line = request.content()["Command"].text;
    for (const Element& part : request.content().children) {
      if (part.name == "Arguments") line += " " + part.text;
    }
    // Behind the gateway's own address, the computer can change from one command to the next.
    JobSettings settings = settings_;
    if (!settings.computer.process) settings.computer = computer_of_gateway(hosts_.directory());

    const std::lock_guard lock(mutex_);
    if (commands_.size() >= kMostCommandsOfShell) {
      std::erase_if(commands_, [](const auto& one) { return one.second->is_collected(); });
    }
    if (commands_.size() >= kMostCommandsOfShell) {
      throw Fault{Fault::kQuotaLimit, "This shell has " + std::to_string(kMostCommandsOfShell) +
                                          " commands whose output has not been received."};
    }
    const std::string id = random_guid();
    commands_[id] = hosts_.begin(line, std::move(settings));
    return around("rsp:CommandResponse", leaf("rsp:CommandId", id));
  }

  std::string receive(const Request& request) override {
    const Element& desired = request.content()["DesiredStream"];
    const std::shared_ptr<Job> command = command_of(desired);
    const std::size_t most_bytes = room_for_streams(request) / 4 * 3;
    command->wait_for_output(hosts_.directory(), receive_time(request), most_bytes);
    const Job::Output output = command->take(most_bytes);
    if (output.out.empty() && output.err.empty() && !output.exit) throw nothing_received();
    const std::string id = desired.attribute("CommandId");
    std::string xml;
    const auto add = [&](const std::string& name, const std::string& bytes) {
      const std::string tag = of_command("rsp:Stream Name=\"" + name + "\"", id);
      if (!bytes.empty()) xml += around(tag, encoding_.encode(bytes));
      if (output.exit) xml += around(tag + " End=\"true\"", "");
    };
    add("stdout", output.out);
    add("stderr", output.err);
    return around("rsp:ReceiveResponse", xml + command_state(id, output.exit));
  }

  void send(const Request& request) override {
    for (const Element& stream : request.content().children) {
      const std::string end = stream.attribute("End");
      hosts_.feed(command_of(stream), encoding_.decode(stream),
                  is_same_word(end, "true") || end == "1");
    }
  }

  void signal(const Request& request) override {
    const Element& content = request.content();
    command_of(content)->cancel();
    if (!trimmed(content["Code"].text).ends_with("erminate")) return;
    const std::lock_guard lock(mutex_);
    commands_.erase(content.attribute("CommandId"));
  }

  void close() override {
    const std::lock_guard lock(mutex_);
    for (const auto& [id, job] : commands_) job->cancel();
  }

 private:
  std::shared_ptr<Job> command_of(const Element& naming) {
    const std::lock_guard lock(mutex_);
    const auto found = commands_.find(naming.attribute("CommandId"));
    if (found == commands_.end()) throw no_such_command();
    return found->second;
  }

  Hosts& hosts_;
  const JobSettings settings_;
  const StreamEncoding encoding_;
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<Job>> commands_;
};

}  // namespace

std::shared_ptr<Shell> open_command_shell(Hosts& hosts, const Request& create,
                                          const Computer& computer) {
  const std::string asked = text_of(create.options, "WINRS_CODEPAGE");
  const auto code_page = parse_count(asked.empty() ? "437" : trimmed(asked), 1, kUtf8CodePage);
  if (!code_page || !is_code_page(code_page.value())) {
    throw Fault{Fault::kInvalidOptions, "There is no code page " + shortened(asked) + "."};
  }
  JobSettings settings{computer, code_page.value()};
  settings.folder = trimmed(create.content()["WorkingDirectory"].text);
  for (const Element& variable : create.content()["Environment"].children) {
    settings.environment[variable.attribute("Name")] = variable.text;
  }
  return std::make_shared<CommandShell>(hosts, std::move(settings), StreamEncoding(create));
}

}  // namespace failsim::remote
