#include "tools/backend/processes/network_namespace.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <thread>

#include <fcntl.h>
#include <sched.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

Error refused(const std::string& what) {
  return {Code::kAccessDenied, what + " failed: " + std::strerror(errno) + ".",
          "Run as root on a kernel with network namespaces, or leave --netns out."};
}

// What the program said, in one line.
std::string joined(const std::string& printed) {
  std::istringstream lines(printed);
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty()) text += (text.empty() ? "" : "; ") + line;
  }
  constexpr std::size_t kLongest = 300;
  return text.substr(0, kLongest);
}

Result<FileDescriptor> input_of(const std::string& script) {
  FileDescriptor input(::memfd_create("script", MFD_CLOEXEC));
  if (input.get() < 0) return refused("Opening a file in memory");
  if (auto error = append_all(input, "a file in memory", script)) return *error;
  if (::lseek(input.get(), 0, SEEK_SET) != 0) return refused("Rewinding a file in memory");
  return input;
}

}  // namespace

std::string program_path(const std::string& name) {
  const char* const path = std::getenv("PATH");
  std::istringstream folders(std::string(path == nullptr ? "" : path) + ":/usr/sbin:/sbin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    const std::string candidate = folder + "/" + name;
    if (!folder.empty() && ::access(candidate.c_str(), X_OK) == 0) return candidate;
  }
  return "";
}

Result<NetworkNamespace> NetworkNamespace::create() {
  Result<FileDescriptor> made = Error{};
  // A thread has a namespace of its own as soon as it says so; its handle outlives the thread.
  std::thread([&made] {
    if (::unshare(CLONE_NEWNET) != 0) {
      made = refused("Creating a network namespace");
    } else {
      made = open_file("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
    }
  }).join();
  if (!made) return made.error();
  return NetworkNamespace(made.take());
}

std::string NetworkNamespace::path() const {
  return "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(descriptor());
}

void NetworkNamespace::inside(const std::function<void()>& work) const {
  std::thread([this, &work] {
    if (::setns(descriptor(), CLONE_NEWNET) != 0) std::abort();  // we have made it ourselves
    work();
  }).join();
}

std::optional<Error> NetworkNamespace::run(const std::vector<std::string>& command,
                                           const std::string& script) const {
  const std::string& name = command.front();
  std::vector<std::string> words = command;
  words.front() = program_path(name);
  Result<FileDescriptor> input = input_of(script);
  if (!input) return input.error();
  const Result<Finished> finished = run_and_capture(words, {descriptor()}, input.value().get());
  if (!finished) return finished.error();
  if (finished.value().has_succeeded) return std::nullopt;
  const std::string printed = joined(finished.value().printed);
  return Error{Code::kInvalidState,
               "The kernel or " + name + " refused a change of the cluster's network: " +
                   (printed.empty() ? "no reason was given" : printed) + ".",
               "Omit --netns to have the node processes simulate network faults."};
}

}  // namespace failsim::cli
