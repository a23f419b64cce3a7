// The shell of PowerShell remoting. It has a sandboxed PowerShell of its own, and relays the
// protocol's fragments between WS-Management and that process without changing them.
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

#include <sys/socket.h>

#include "cluster/base/units.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/windows/gateway/shell/host.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/psrp.h"
#include "tools/windows/gateway/wsman/shell.h"
#include "tools/windows/gateway/wsman/stream_encoding.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostPipelines = 32;
// All pipelines share one socket, so the whole session waits once this much output is unread.
constexpr std::size_t kMostUnreceivedBytes = 64 * kMebibyte;

// One thread runs the process and serves its requests to the cluster. Another reads its output.
class RemotingShell final : public Shell, public std::enable_shared_from_this<RemotingShell> {
 public:
  RemotingShell(cli::ClusterDirectory directory, const Computer& computer, StreamEncoding encoding)
      : directory_(std::move(directory)), encoding_(encoding), session_({}, {computer}) {
    outputs_[std::string(kSessionId)];
  }

  void start(const Hosts& hosts, std::string creation) {
    FileDescriptor theirs;
    std::tie(socket_, theirs) = connected_pair();
    std::thread([self = shared_from_this(), &hosts, theirs = std::move(theirs)] {
      self->run_process(hosts, theirs.get());
    }).detach();
    std::thread([self = shared_from_this(), creation = std::move(creation)] {
      self->write({"Data", std::string(kSessionId), creation});
      self->read_output();
    }).detach();
  }

  std::string begin_command(const Request& request) override {
    const Element& content = request.content();
    const std::string id = canonical_guid(content.attribute("CommandId")).value_or(random_guid());
    const std::string fragments = StreamEncoding().decode(content["Arguments"]);
    {
      const std::lock_guard lock(mutex_);
      if (outputs_.size() > kMostPipelines) {
        throw Fault{Fault::kQuotaLimit, "This session has " + std::to_string(kMostPipelines) +
                                            " pipelines whose output has not been received."};
      }
      if (!outputs_.try_emplace(id).second) {
        throw Fault{Fault::kInvalidParameter, "A pipeline has that CommandId already."};
      }
    }
    exchange({"Command", id}, request);
    exchange({"Data", id, fragments}, request);
    return around("rsp:CommandResponse", leaf("rsp:CommandId", id));
  }

  std::string receive(const Request& request) override {
    const Element& desired = request.content()["DesiredStream"];
    const std::string id = id_in(desired);
    std::unique_lock lock(mutex_);
    cli::wait_in_cluster_time(directory_, changed_, lock, receive_time(request), [&] {
      return end_ || !outputs_.contains(id) || !outputs_.at(id).unreceived.empty();
    });
    const auto found = outputs_.find(id);
    if (found == outputs_.end()) throw no_such_command();
    std::deque<std::string>& unreceived = found->second.unreceived;
    if (unreceived.empty()) throw end_ ? ended() : nothing_received();

    const std::string tag =
        of_command("rsp:Stream Name=\"stdout\"", desired.attribute("CommandId"));
    std::string xml;
    for (; !unreceived.empty(); unreceived.pop_front()) {
      const std::string stream = around(tag, encoding_.encode(unreceived.front()));
      if (!xml.empty() && xml.size() + stream.size() > room_for_streams(request)) break;
      xml += stream;
      unreceived_bytes_ -= unreceived.front().size();
    }
    changed_.notify_all();
    if (unreceived.empty() && found->second.pipeline.has_ended()) {
      outputs_.erase(found);
      lock.unlock();
      write({"Close", id});
      xml += command_state(desired.attribute("CommandId"), 0);
    }
    return around("rsp:ReceiveResponse", xml);
  }

  void send(const Request& request) override {
    for (const Element& stream : request.content().children) {
      const std::string id = id_in(stream);
      if (!is_open(id)) throw no_such_command();
      exchange({"Data", id, encoding_.decode(stream), stream.attribute("Name") == "pr"}, request);
    }
  }

  // Clients also send `terminate` for a pipeline that has ended.
  void signal(const Request& request) override {
    const std::string id = id_in(request.content());
    if (id == kSessionId || !is_open(id)) return;
    exchange({"Signal", id}, request);
    if (!trimmed(request.content()["Code"].text).ends_with("erminate")) return;
    write({"Close", id});
    const std::lock_guard lock(mutex_);
    const auto found = outputs_.find(id);
    if (found == outputs_.end()) return;
    for (const std::string& dropped : found->second.unreceived) unreceived_bytes_ -= dropped.size();
    outputs_.erase(found);
    changed_.notify_all();
  }

  void close() override { finish("The session is closed."); }

 private:
  struct Output {
    std::deque<std::string> unreceived;
    PipelineOutput pipeline;
    std::uint64_t acknowledgements = 0;
  };

  static std::string id_in(const Element& naming) {
    const std::string text = naming.attribute("CommandId");
    const auto id = canonical_guid(text.empty() ? kSessionId : text);
    if (!id) throw no_such_command();
    return *id;
  }

  bool is_open(const std::string& id) {
    const std::lock_guard lock(mutex_);
    return outputs_.contains(id);
  }

  Fault ended() const { return fault_of({Code::kOperationAborted, *end_, ""}); }

  // The first reason counts.
  void finish(const std::string& reason) {
    session_.cancel();
    ::shutdown(socket_.get(), SHUT_RDWR);
    const std::lock_guard lock(mutex_);
    if (!end_) end_ = reason;
    changed_.notify_all();
  }

  void run_process(const Hosts& hosts, int socket) {
    const std::optional<cli::Failure> failure = cli::failure_in([&] {
      Host host(hosts.sandbox().value(), hosts.directory(), hosts.account(), session_.computer(),
                {socket, socket, socket});
      finish("PowerShell has exited with " + std::to_string(host.serve(session_)) + ".");
    });
    if (failure) finish(failure->error.message);
  }

  void write(const Packet& packet) {
    const std::string line = line_of(packet);
    const std::lock_guard lock(writing_);
    for (std::string_view rest = line; !rest.empty();) {
      const ssize_t count = ::send(socket_.get(), rest.data(), rest.size(), MSG_NOSIGNAL);
      if (count < 0 && errno == EINTR) continue;
      if (count < 0) return finish("PowerShell has stopped reading from the gateway.");
      rest.remove_prefix(static_cast<std::size_t>(count));
    }
  }

  // PowerShell may process a packet before an earlier one that it has not acknowledged yet.
  void exchange(const Packet& packet, const Request& request) {
    std::unique_lock lock(mutex_);
    const auto count = [&] {
      const auto found = outputs_.find(packet.id);
      return found == outputs_.end() ? std::nullopt : std::optional(found->second.acknowledgements);
    };
    const auto before = count();
    lock.unlock();
    write(packet);
    lock.lock();
    if (!cli::wait_in_cluster_time(directory_, changed_, lock, receive_time(request),
                                   [&] { return end_ || count() != before; })) {
      if (unreceived_bytes_ >= kMostUnreceivedBytes) {
        throw Fault{Fault::kQuotaLimit, "This session has " + show_size(kMostUnreceivedBytes) +
                                            " of unread output. Receive it first."};
      }
      throw Fault{Fault::kTimedOut, "PowerShell has not answered within the OperationTimeout."};
    }
    if (end_) throw ended();
  }

  void read_output() {
    std::string unread;
    char bytes[1 << 16];
    while (true) {
      const ssize_t count = ::recv(socket_.get(), bytes, sizeof bytes, 0);
      if (count < 0 && errno == EINTR) continue;
      if (count <= 0) return;
      unread.append(bytes, static_cast<std::size_t>(count));
      std::size_t begin = 0;
      for (std::size_t end = 0; (end = unread.find('\n', begin)) != unread.npos; begin = end + 1) {
        // Other lines are what a script has written to the console. Windows drops them, too.
        if (auto packet = parse_packet(unread.substr(begin, end - begin))) take(std::move(*packet));
      }
      unread.erase(0, begin);
      if (unread.size() > kLongestXmlBytes)
        return finish("PowerShell wrote a line that was too long.");
    }
  }

  // Waits while the client does not keep up.
  void take(Packet packet) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return end_ || unreceived_bytes_ < kMostUnreceivedBytes; });
    const auto found = outputs_.find(packet.id);
    if (end_ || found == outputs_.end()) return;
    if (packet.kind.ends_with("Ack")) {
      ++found->second.acknowledgements;
    } else if (packet.kind == "Data" && !packet.fragments.empty()) {
      if (packet.id != kSessionId) found->second.pipeline.take(packet.fragments);
      unreceived_bytes_ += packet.fragments.size();
      found->second.unreceived.push_back(std::move(packet.fragments));
    }
    changed_.notify_all();
  }

  const cli::ClusterDirectory directory_;
  const StreamEncoding encoding_;
  Job session_;  // It has no command, and serves to cancel the process.
  FileDescriptor socket_;
  std::mutex writing_;

  std::mutex mutex_;
  std::condition_variable changed_;
  // The key is the ID of a pipeline, or kSessionId for the output of the session itself.
  std::map<std::string, Output> outputs_;
  std::size_t unreceived_bytes_ = 0;
  std::optional<std::string> end_;  // why the session has ended
};

}  // namespace

std::shared_ptr<Shell> open_remoting_shell(Hosts& hosts, const Request& create,
                                           const Computer& computer) {
  std::string creation = StreamEncoding().decode(create.content()["creationXml"]);
  if (creation.empty()) throw Fault{Fault::kInvalidParameter, "The shell has no creationXml."};
  if (!hosts.sandbox()) cli::fail(hosts.sandbox().error());
  auto shell = std::make_shared<RemotingShell>(
      hosts.directory(), computer.process ? computer : computer_of_gateway(hosts.directory()),
      StreamEncoding(create));
  shell->start(hosts, std::move(creation));
  return shell;
}

}  // namespace failsim::remote
