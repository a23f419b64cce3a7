// The clocks, prompts and limits of a command that `failsim run` or a sweep runs.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/json/parse.hpp>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "storage/posix_file.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class CommandRun : public ClusterTest {
 protected:
  // Returns the outcome. The shell script runs in the test's folder.
  std::string run_script(const std::string& script, const std::string& options = "--on virtual") {
    std::vector<std::string> words = split("/usr/bin/env -C " + base_.string() + " " + launcher_ +
                                           FAILSIM_PROGRAM " run -n 1 -o json " + options);
    words.insert(words.end(), {"--", "bash", "-c", script});
    const Outcome outcome = run_program(words);
    shown_ = outcome.out + outcome.err;
    result_ = json::parse(outcome.out).as_object();
    return cli::plain_in(result_, "outcome");
  }

  static std::string python(const std::string& file) {
    return "python3 -B '" FAILSIM_SOURCE_DIR "/tests/e2e/clocks/" + file + "'";
  }

  std::string launcher_;
  json::object result_;
  std::string shown_;
};

TEST_F(CommandRun, TheWaitsOfTheShellTakeExactlyTheirVirtualTime) {
  EXPECT_EQ(run_script("bash '" FAILSIM_SOURCE_DIR "/tests/e2e/clocks/waits.sh'"), "done")
      << shown_;
  EXPECT_EQ(result_.at("exact_time"), true);
}

TEST_F(CommandRun, TheWaitsOfPythonTakeExactlyTheirVirtualTime) {
  EXPECT_EQ(run_script(python("waits.py")), "done") << shown_;
  EXPECT_EQ(result_.at("exact_time"), true);
}

TEST_F(CommandRun, TheReplacedCallsFollowTheirManualPages) {
  EXPECT_EQ(run_script(python("calls.py"), "--on virtual --timeout 1h"), "done") << shown_;
  EXPECT_EQ(result_.at("exact_time"), true);
}

// The parameter has a function of real_waits.py, and a part of the wait's name.
class CommandWithRealWait
    : public CommandRun,
      public testing::WithParamInterface<std::pair<std::string, std::string>> {};

TEST_P(CommandWithRealWait, FollowsRealTimeOnlyDuringTheWait) {
  namespace asio = boost::asio;
  asio::io_context io;
  const asio::ip::udp::socket datagrams(io, {asio::ip::address_v4::loopback(), 0});
  const asio::local::stream_protocol::acceptor server(io, (base_ / "outside-socket").string());
  ASSERT_EQ(::mkfifo((base_ / "outside-fifo").c_str(), 0600), 0);
  const FileDescriptor lock(::open((base_ / "outside-lock").c_str(), O_CREAT | O_CLOEXEC, 0600));
  ASSERT_EQ(::flock(lock.get(), LOCK_EX), 0);
  EXPECT_EQ(run_script("OUTSIDE_PORT=" + std::to_string(datagrams.local_endpoint().port()) +
                           " timeout 1000 " + python("real_waits.py") + " " + GetParam().first,
                       "--on virtual --timeout 1h"),
            "done")
      << shown_;
  EXPECT_EQ(result_.at("exact_time"), false);
  const std::string wait = cli::plain(result_.at("real_time_waits").at(0).at("wait"));
  EXPECT_NE(wait.find(GetParam().second), std::string::npos) << shown_;
}

INSTANTIATE_TEST_SUITE_P(
    Each, CommandWithRealWait,
    testing::Values(std::pair("system_call", "nanosleep"), std::pair("timerfd", "timerfd"),
                    std::pair("timer_with_thread", "timer"), std::pair("periodic_timer", "timer"),
                    std::pair("processor_timer", "timer"),
                    std::pair("socket_timeout", "SO_RCVTIMEO"),
                    std::pair("unix_socket", "outside-socket"), std::pair("datagram", "127.0.0.1:"),
                    std::pair("fifo", "FIFO"), std::pair("file_lock", "file lock")),
    [](const auto& test) { return test.param.first; });

TEST_F(CommandRun, SaysWhichWaitHasTakenRealTime) {
  const Outcome outcome = run_program(
      split("/usr/bin/env -C " + base_.string() +
            " " FAILSIM_PROGRAM " run -n 1 --on virtual -- env -u LD_PRELOAD sleep 0.2"));
  EXPECT_NE(outcome.out.find("had to follow real time"), std::string::npos) << outcome.out;
  EXPECT_NE(outcome.out.find("nanosleep in the process `sleep`."), std::string::npos);
}

TEST_F(CommandRun, TimeFollowsRealTimeForAProcessThatMayNotBeInspected) {
  // Root could inspect a process that is not dumpable.
  if (::geteuid() == 0) launcher_ = "setpriv --bounding-set=-sys_ptrace ";
  EXPECT_EQ(run_script("timeout 20 env -u LD_PRELOAD python3 -c 'import ctypes, time; "
                       "ctypes.CDLL(None).prctl(4, 0, 0, 0, 0); time.sleep(0.2)'"),
            "done")
      << shown_;
  EXPECT_EQ(result_.at("exact_time"), false);
}

TEST_F(CommandRun, TheTimeLimitEndsALoopThatPollsAChild) {
  EXPECT_EQ(
      run_script("python3 -c 'import subprocess\nchild = subprocess.Popen([\"sleep\", \"99\"])\n"
                 "while child.poll() is None: pass'",
                 "--on virtual --timeout 20s"),
      "hang");
  EXPECT_EQ(result_.at("duration_ms"), 20000);
}

TEST_F(CommandRun, TimeDoesNotSkipPastAWaitThatItCannotSee) {
  EXPECT_EQ(run_script("timeout 20 env -u LD_PRELOAD sleep 0.5"), "done") << shown_;
  EXPECT_EQ(result_.at("exact_time"), false);
}

TEST_F(CommandRun, TimeFollowsRealTimeDuringAConnectionToAnotherServer) {
  boost::asio::io_context io;
  const boost::asio::ip::tcp::acceptor server(io, {boost::asio::ip::address_v4::loopback(), 0});
  run_script(
      "python3 -c 'import select, socket, time; s = socket.create_connection((\"127.0.0.1\", " +
      std::to_string(server.local_endpoint().port()) +
      ")); select.select([s], [], [], 0.2); s.close(); time.sleep(250)'");
  EXPECT_EQ(result_.at("exact_time"), false);
  EXPECT_GE(result_.at("duration_ms").as_int64(), 250200);
}

TEST_F(CommandRun, TheTimeLimitCountsVirtualTime) {
  EXPECT_EQ(run_script("sleep infinity", "--on virtual --timeout 10m"), "hang") << shown_;
  EXPECT_EQ(result_.at("duration_ms"), 600000);
}

TEST_F(CommandRun, APromptWithoutAnAnswerEndsTheRun) {
  for (const char* backend : {"--on processes", "--on virtual"}) {
    EXPECT_EQ(run_script("timeout 60 sh -c 'until read x; do :; done'", backend), "asked-operator")
        << shown_;
  }
  EXPECT_EQ(result_.at("duration_ms"), 0);
  EXPECT_EQ(run_script("python3 -c 'input(\"Drain it by hand: \")'"), "asked-operator");
  EXPECT_EQ(result_.at("prompt"), "Drain it by hand");
}

TEST_F(CommandRun, PromptsTakeTheirAnswersAndOtherReadersFindNoInput) {
  EXPECT_EQ(
      run_script("read a; echo 'Which NODE?'; read b; read c; read d; echo $a $b $c $d $(cat) >got",
                 "--on virtual --answer 1 --answer node=HV01 --answer 2"),
      "done")
      << shown_;
  EXPECT_EQ(cli::read_file(base_ / "got"), "1 HV01 2 2\n");
}

TEST_F(CommandRun, APromptOfTheBaselineFindsNoInputAndHidesNoFailure) {
  EXPECT_EQ(run_script("'" FAILSIM_PROGRAM "' node pause node-1 &>/dev/null; read x; exit 0",
                       "--on virtual --fault 1:refused"),
            "false-success")
      << shown_;
}

TEST_F(CommandRun, AProgramThatPollsItsInputFindsTheEnd) {
  for (const std::string method : {"Select", "Poll", "Epoll"}) {
    const std::string script = "python3 -c 'import selectors; s = selectors." + method +
                               "Selector(); s.register(0, selectors.EVENT_READ); s.select()'";
    EXPECT_EQ(run_script(script, "--on virtual --timeout 30s"), "done") << method << shown_;
  }
}

TEST_F(CommandRun, AFaultStrikesARequestToTheControlEndpoint) {
  const std::string script = R"(python3 -c '
import json, os, urllib.request as web
url = json.load(open(os.environ["FAILSIM_DIR"] + "/endpoints.json"))["url"]
headers = {"Authorization": "Bearer " + open(os.environ["FAILSIM_TOKEN_FILE"]).read().strip()}
request = web.Request(url + "/v1/nodes/node-1/pause", headers=headers, method="POST")
web.build_opener(web.ProxyHandler({})).open(request)')";
  EXPECT_EQ(run_script(script, "--on virtual --fault 1:refused"), "gave-up") << shown_;
}

TEST_F(CommandRun, AFloodOfOutputIsStopped) {
  EXPECT_EQ(run_script("yes $(seq 1000)"), "hang");
  EXPECT_NE(shown_.find("wrote more than 16 MiB of output"), std::string::npos);
}

class SpinningCommand : public CommandRun, public testing::WithParamInterface<const char*> {};

TEST_P(SpinningCommand, IsStopped) {
  EXPECT_EQ(run_script(GetParam()), "hang");
  EXPECT_NE(shown_.find("without a request or a sleep"), std::string::npos) << shown_;
}

INSTANTIATE_TEST_SUITE_P(Deep, SpinningCommand, testing::Values("while :; do /bin/true; done"));

}  // namespace
}  // namespace failsim::test
