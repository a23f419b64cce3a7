#include "tools/windows/gateway/shell/host.h"

#include <csignal>
#include <thread>

#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "tools/windows/gateway/coverage.h"
#include "tools/windows/gateway/shell/shutdown.h"
#include "tools/windows/gateway/shell/task_scheduler.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr std::chrono::minutes kLongestStart{2};
// A patch night on real processes takes several minutes for each node.
constexpr std::chrono::hours kLongestJob{8};
constexpr std::chrono::milliseconds kBetweenLooks{100};
constexpr timeval kLongestSend{30, 0};
constexpr std::size_t kLongestLineBytes = std::size_t{2} << 20;
constexpr std::size_t kMostAsked = 500;
constexpr const char* kMissingCommandTarget = "missing-command";
constexpr int kEndedBySignal = 128;  // Bubblewrap adds the number of the signal.

[[noreturn]] void give_up(const std::string& why) {
  cli::fail(Code::kOperationAborted, "PowerShell was terminated. " + why, "");
}

// What has come, which may be nothing yet; no value at its end.
std::optional<std::string> arrived(const FileDescriptor& socket) {
  char bytes[1 << 16];
  const ssize_t count = ::recv(socket.get(), bytes, sizeof bytes, MSG_DONTWAIT);
  if (count > 0) return std::string(bytes, static_cast<std::size_t>(count));
  return count < 0 && (errno == EAGAIN || errno == EINTR) ? std::optional("") : std::nullopt;
}

Job nobodys_job() {
  return {{}, {}};
}

}  // namespace

std::pair<FileDescriptor, FileDescriptor> connected_pair() {
  int ends[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
    cli::fail_errno("Starting PowerShell failed", "Check the limits of this user.");
  }
  ::setsockopt(ends[0], SOL_SOCKET, SO_SNDTIMEO, &kLongestSend, sizeof kLongestSend);
  return {FileDescriptor(ends[0]), FileDescriptor(ends[1])};
}

json::object answer_request(const cli::ClusterDirectory& directory, const Account& account,
                            const json::object& request) {
  cli::request_origin() = cli::text_in(request, "origin"_opt);
  unsigned status = 200;
  json::value body;
  try {
    Access access(directory, account);
    const std::string target = cli::text_in(request, "target");
    const json::object arguments =
        cli::parse_object(cli::text_in(request, "body")).value_or(json::object());
    notice_boots_before(arguments);
    if (target == kMissingCommandTarget) {
      note_missing_command(directory, cli::text_in(arguments, "call"));
    } else if (target == kShutdownTarget) {
      body = request_shutdown(access, arguments);
    } else if (target == kStartTaskTarget) {
      body = request_task_start(access, arguments);
    } else {
      body = access.ask(cli::text_in(request, "method"), target, arguments);
    }
  } catch (const cli::Failure& failure) {
    status = http_status(failure.error.code);
    body = json::object{{"error", cli::to_json(failure.error)}};
  }
  return {{"status", status}, {"body", json::serialize(body)}};
}

Host::Host(const Sandbox& sandbox, cli::ClusterDirectory directory, Account account,
           const Computer& computer, const std::array<int, 3>& standard)
    : directory_(std::move(directory)), account_(std::move(account)) {
  FileDescriptor channel;
  std::tie(channel_, channel) = connected_pair();
  process_ = sandbox.start(account_, computer,
                           {"-NoLogo", "-NoProfile", "-ConfigurationFile",
                            "/failsim/host/remoting.pssc", "-SSHServerMode"},
                           {standard[0], standard[1], standard[2], channel.get()});
}

Host::Host(const Sandbox& sandbox, cli::ClusterDirectory directory, Account account,
           const std::function<bool()>& has_time, const std::string& program)
    : directory_(std::move(directory)), account_(std::move(account)) {
  {
    const FileDescriptor input(::open("/dev/null", O_RDONLY | O_CLOEXEC));
    FileDescriptor output;
    FileDescriptor errors;
    FileDescriptor channel;
    std::tie(output_, output) = connected_pair();
    std::tie(errors_, errors) = connected_pair();
    std::tie(channel_, channel) = connected_pair();
    process_ = sandbox.start(account_, {directory_.names().node(1)},
                             {"-NoProfile", "-NonInteractive", "-File", "/failsim/host/" + program},
                             {input.get(), output.get(), errors.get(), channel.get()});
  }
  Job start = nobodys_job();
  const Clock::time_point deadline = Clock::now() + kLongestStart;
  while (const auto message = next(start, deadline)) {
    if (!message->contains("may_warm_up")) return;
    send({{"has_time", has_time()}});
  }
  const std::string said = start.take(1000).err;
  cli::fail(Code::kOperationAborted, "PowerShell did not start: " + as_one_line(trimmed(said)), "");
}

bool Host::run(Job& job) {
  const Clock::time_point deadline = Clock::now() + kLongestJob;
  send(job.order());
  while (const auto message = next(job, deadline)) {
    job.write(Job::Stream::kOut, cli::text_in(*message, "stdout"_opt));
    job.write(Job::Stream::kErr, cli::text_in(*message, "stderr"_opt));
    if (!message->contains("exit")) continue;
    finish(job, *message);
    return !cli::flag_in(*message, "is_spent");
  }
  if (job.is_canceled()) return false;
  // The script has called [Environment]::Exit, or the process was killed.
  const int status = process_->exit_status();
  if (status > kEndedBySignal && status < kEndedBySignal + SIGRTMIN) {
    job.write(Job::Stream::kErr, "PowerShell was killed by signal " +
                                     std::to_string(status - kEndedBySignal) + ".\r\n");
  }
  job.finish(status);
  return false;
}

int Host::serve(Job& session) {
  const Clock::time_point deadline = Clock::now() + kLongestJob;
  while (next(session, deadline)) {
  }
  return session.is_canceled() ? kExitFailed : process_->exit_status();
}

bool Host::is_healthy() {
  Job job = nobodys_job();
  pass_on_output(job);
  return arrived(channel_) == "" && !process_->excess();
}

std::optional<json::object> Host::next(Job& job, Clock::time_point deadline) {
  while (!job.is_canceled()) {
    if (Clock::now() >= next_look_) {
      if (const auto excess = process_->excess()) give_up(*excess);
      if (Clock::now() >= deadline) give_up("It exceeded its time limit.");
      if (job.computer().is_gone()) job.cancel();
      next_look_ = Clock::now() + kBetweenLooks;
    }
    std::optional<json::object> message = take_message();
    if (!message) {
      if (!read_more(job)) break;
      continue;
    }
    if (message->contains("ask")) {
      // A script must not act between the end of its computer and the next periodic check.
      job.computer().is_gone()
          ? job.cancel()
          : send(answer_request(directory_, account_, cli::object_in(*message, "ask")));
    } else if (message->contains("read")) {
      send(job.take_input());
    } else {
      return message;
    }
  }
  return std::nullopt;
}

// False at the end of the channel. While the client does not keep up, nothing is read.
bool Host::read_more(Job& job) {
  if (job.is_full()) {
    std::this_thread::sleep_for(kBetweenLooks);
    return true;
  }
  const bool is_open = wait({}, kBetweenLooks);
  pass_on_output(job);
  return is_open;
}

bool Host::wait(const std::vector<int>& others, std::chrono::milliseconds limit) {
  std::vector<pollfd> watched = {
      {channel_.get(), POLLIN, 0}, {output_.get(), POLLIN, 0}, {errors_.get(), POLLIN, 0}};
  for (const int other : others) watched.push_back({other, POLLIN, 0});
  ::poll(watched.data(), watched.size(), static_cast<int>(limit.count()));
  const std::optional<std::string> more = arrived(channel_);
  unread_ += more.value_or("");
  return more.has_value();
}

std::optional<json::object> Host::take_message() {
  const std::size_t end = unread_.find('\n');
  if (end == std::string::npos) {
    if (unread_.size() > kLongestLineBytes)
      give_up("It sent the gateway a line that was too long.");
    return std::nullopt;
  }
  std::optional<json::object> message = cli::parse_object(unread_.substr(0, end));
  unread_.erase(0, end + 1);
  if (!message) give_up("It sent the gateway a line that was not JSON.");
  return message;
}

std::string Host::take_output() {
  std::string output;
  for (FileDescriptor* const socket : {&output_, &errors_}) {
    std::optional<std::string> text;
    do {
      text = arrived(*socket);
      output += text.value_or("");
    } while (text && !text->empty() && output.size() < kLongestLineBytes);
    if (!text) *socket = FileDescriptor();
  }
  return output;
}

// If the process has ended, the caller sees the end of the channel.
void Host::interrupt() {
  ::send(output_.get(), "!", 1, MSG_NOSIGNAL | MSG_DONTWAIT);
}

void Host::pass_on_output(Job& job) {
  const auto pass_on = [&](FileDescriptor& socket, Job::Stream stream) {
    std::optional<std::string> text = "";
    do {
      job.write(stream, *text);
      text = arrived(socket);
    } while (text && !text->empty() && !job.is_full() && !job.is_canceled());
    text ? job.write(stream, *text) : void(socket = FileDescriptor());
  };
  pass_on(output_, Job::Stream::kOut);
  pass_on(errors_, Job::Stream::kErr);
}

void Host::send(const json::object& message) {
  const std::string line = json::serialize(message) + "\n";
  for (std::string_view rest = line; !rest.empty();) {
    const ssize_t count = ::send(channel_.get(), rest.data(), rest.size(), MSG_NOSIGNAL);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) give_up("It stopped reading from the gateway.");
    rest.remove_prefix(static_cast<std::size_t>(count));
  }
}

void Host::finish(Job& job, const json::object& message) {
  std::vector<Asked> asked;
  for (const json::value& one : cli::array_in(message, "asked")) {
    if (!one.is_object() || asked.size() >= kMostAsked) continue;
    const json::object& row = one.get_object();
    asked.push_back(
        {cli::text_in(row, "kind"), cli::text_in(row, "name"), cli::flag_in(row, "is_there")});
  }
  try {
    note_asked(directory_, asked);
  } catch (const cli::Failure& failure) {
    return job.fail(failure.error);
  }
  const std::int64_t* const exit = message.at("exit").if_int64();
  job.finish(exit == nullptr ? kExitFailed : *exit);
}

}  // namespace failsim::remote
