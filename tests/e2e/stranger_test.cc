// Another user of the machine, who knows where everything listens and does not know the secret.
//
// As root the stranger is "nobody"; otherwise it is a process of this user that does not use what
// it could read.
#include <functional>
#include <regex>

#include <arpa/inet.h>
#include <fcntl.h>
#include <grp.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/proto/message.pb.h"
#include "cluster/proto/state.pb.h"
#include "cluster/wire/frame.h"
#include "node/volume/volume_frame.h"
#include "storage/posix_file.h"
#include "tests/e2e/running_cluster.h"
#include "tests/storage/volume_requests.h"

namespace failsim::test {
namespace {

constexpr uid_t kNobody = 65534;

sockaddr_in place(const std::string& address, std::uint16_t port) {
  sockaddr_in there = {};
  there.sin_family = AF_INET;
  there.sin_port = htons(port);
  EXPECT_EQ(::inet_pton(AF_INET, address.c_str(), &there.sin_addr), 1);
  return there;
}

const sockaddr* plain(const sockaddr_in& address) {
  return reinterpret_cast<const sockaddr*>(&address);
}

// Everything that comes until the other side closes or is silent for a second.
std::string hear_all(int socket) {
  const timeval second{1, 0};
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &second, sizeof second);
  std::string heard;
  char bytes[4096];
  for (ssize_t got = 0; (got = ::recv(socket, bytes, sizeof bytes, 0)) > 0;) {
    heard.append(bytes, static_cast<std::size_t>(got));
  }
  return heard;
}

class StrangerTest : public RunningCluster {
 protected:
  // Done by a process of another user; gives what it returns.
  static std::string as_stranger(const std::function<std::string()>& deed) {
    int channel[2];
    EXPECT_EQ(::pipe2(channel, O_CLOEXEC), 0);
    const pid_t child = ::fork();
    if (child == 0) {
      const bool is_other = ::geteuid() != 0 || (::setgroups(0, nullptr) == 0 &&
                                                 ::setgid(kNobody) == 0 && ::setuid(kNobody) == 0);
      const std::string result = is_other ? deed() : "still root";
      const ssize_t told = ::write(channel[1], result.data(), result.size());
      ::_exit(told == static_cast<ssize_t>(result.size()) ? 0 : 1);
    }
    ::close(channel[1]);
    const FileDescriptor answer(channel[0]);
    std::string result;
    char bytes[4096];
    for (ssize_t got = 0; (got = ::read(answer.get(), bytes, sizeof bytes)) > 0;) {
      result.append(bytes, static_cast<std::size_t>(got));
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    EXPECT_EQ(status, 0);
    return result;
  }

  // What is answered there to these words of a stranger.
  static std::string answer_to(const std::string& address, std::uint16_t port,
                               const std::string& words) {
    return as_stranger([&] {
      const FileDescriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
      const sockaddr_in there = place(address, port);
      if (::connect(socket.get(), plain(there), sizeof there) != 0) return std::string("no port");
      ::send(socket.get(), words.data(), words.size(), MSG_NOSIGNAL);
      return hear_all(socket.get());
    });
  }

  // As node-1 counts them itself.
  std::uint64_t turned_away() {
    const auto answer = client().ask(1, "/v1/nodes/node-1", cli::Client::Milliseconds(5'000));
    const json::object node = cli::parse_object(answer.body).value_or(json::object{});
    return number_in(object_in(node, "transport"), "dropped_unproven");
  }
  std::string log_of(std::uint32_t node) const {
    return cli::read_file(cluster().node_log(node)).value_or("");
  }
};

TEST_F(StrangerTest, CannotTakeADiskAway) {
  object("vm create web --memory 16MiB --start");
  wait_for_counter_above("web", 2);
  const std::string address = description().volume_address();
  for (const pb::VolumeRequest& request :
       {register_request("web", Epoch{0, 1'000'000}), raise_request(0, 9)}) {
    EXPECT_EQ(answer_to(address, cli::kVolumePort, node::encode_volume_frame(request)), "");
  }
  wait_for_counter_above("web", counter("web") + 3);
}

TEST_F(StrangerTest, CannotSpeakForANode) {
  pb::PeerMessage hello;
  hello.set_version(kWireVersion);
  hello.set_from(2);
  hello.set_to(1);
  const std::string words = encode_frame(hello.SerializeAsString());
  const std::string address = description().node_address(1);
  EXPECT_EQ(answer_to(address, cli::kPeerPort, words), "");
  EXPECT_EQ(answer_to(address, cli::kMigrationPort, words + std::string(100, 'x')), "");
  EXPECT_GE(turned_away(), 1u);
}

// Where a node was, somebody else listens now.
TEST_F(StrangerTest, IsToldNothingAtTheAddressOfADeadNode) {
  ASSERT_EQ(run("node kill node-1").exit, 0);
  const std::string address = description().node_address(1);
  const FileDescriptor listener(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const int on = 1;
  ::setsockopt(listener.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const sockaddr_in here = place(address, cli::kApiPort);
  // The port is free once the system has done away with the process.
  ASSERT_TRUE(until([&] { return ::bind(listener.get(), plain(here), sizeof here) == 0; }));
  ASSERT_EQ(::listen(listener.get(), 8), 0);
  const std::unique_ptr<Program> asking = begin("vm list");
  std::string heard;
  {
    const FileDescriptor caller(::accept(listener.get(), nullptr, nullptr));
    ASSERT_GE(caller.get(), 0);
    const std::string lie(48, 'x');  // as long as the proof that is asked for
    EXPECT_EQ(::send(caller.get(), lie.data(), lie.size(), MSG_NOSIGNAL), 48);
    heard = hear_all(caller.get());
  }
  EXPECT_EQ(heard.size(), 20u) << "a magic number and a random one";
  EXPECT_EQ(heard.find(cluster().token()), std::string::npos);
  const Outcome outcome = asking->wait();
  EXPECT_EQ(outcome.exit, 0) << outcome.err;
}

TEST_F(StrangerTest, FloodsNoLog) {
  const std::string address = description().node_address(1);
  const std::string sent = as_stranger([&] {
    const FileDescriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    const sockaddr_in there = place(address, cli::kPeerPort);
    for (int i = 0; i < 2'000; ++i) {
      pb::PeerMessage made_up;
      made_up.set_version(9);
      made_up.set_from(static_cast<NodeId>(1'000 + i));
      const std::string datagram = encode_frame(made_up.SerializeAsString());
      ::sendto(socket.get(), datagram.data(), datagram.size(), 0, plain(there), sizeof there);
    }
    return std::string("all");
  });
  EXPECT_EQ(sent, "all");
  EXPECT_TRUE(until([&] { return turned_away() > 100; }));
  const std::string log = log_of(1);
  const std::regex line("stranger: ");
  const auto lines =
      std::distance(std::sregex_iterator(log.begin(), log.end(), line), std::sregex_iterator());
  EXPECT_GE(lines, 1);
  EXPECT_LE(lines, 12);
}

TEST_F(StrangerTest, CannotReadWhatAClusterWrites) {
  object("vm create web --memory 16MiB --start");
  struct stat found = {};
  ASSERT_EQ(::stat(directory_.c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777u, 0700u);
  for (const auto& entry : cli::fs::recursive_directory_iterator(directory_)) {
    if (::lstat(entry.path().c_str(), &found) != 0) continue;  // gone meanwhile
    EXPECT_EQ(found.st_mode & 077u, 0u) << entry.path();
  }
}

// ---- Directories --------------------------------------------------------------------------------

using OtherDirectory = ClusterTest;

TEST_F(OtherDirectory, OfOnesOwnIsClosedToOthers) {
  cli::fs::create_directories(directory_);
  ASSERT_EQ(::chmod(directory_.c_str(), 0755), 0);
  up();
  struct stat found = {};
  ASSERT_EQ(::stat(directory_.c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777u, 0700u);
}

TEST_F(OtherDirectory, OfSomebodyElseIsRefused) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can give a directory away";
  cli::fs::create_directories(directory_);
  ASSERT_EQ(::chown(directory_.c_str(), kNobody, kNobody), 0);
  for (const char* words : {"up --detach", "status", "down", "vm list"}) {
    const Outcome outcome = run_text(words);
    EXPECT_NE(outcome.exit, 0) << words;
    EXPECT_NE(outcome.err.find("belongs to another user"), std::string::npos) << outcome.err;
  }
}

TEST_F(OtherDirectory, WithALinkInItIsRefused) {
  up();
  ASSERT_EQ(run("down").exit, 0);
  cli::fs::rename(directory_ / "volume", base_ / "elsewhere");
  cli::fs::create_directory_symlink(base_ / "elsewhere", directory_ / "volume");
  const Outcome outcome = run_text("up --detach");
  EXPECT_NE(outcome.exit, 0);
  EXPECT_NE(outcome.err.find("volume is a symbolic link"), std::string::npos) << outcome.err;
}

}  // namespace
}  // namespace failsim::test
