#include "tools/backend/state_files.h"

#include <cstdlib>
#include <string>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

namespace failsim::cli {
namespace {

constexpr off_t kReserveStepBytes = 4096;
constexpr off_t kReserveBytes = 16 * kReserveStepBytes;  // The files of 64 nodes fit in this.
constexpr std::chrono::milliseconds kStateRetryPause{250};

// Some file systems lack O_TMPFILE. If this fails, there is no reserve until the next write.
FileDescriptor open_unnamed_file(const fs::path& directory) {
  std::string path = directory / "reserve-XXXXXX";
  FileDescriptor file(::mkostemp(path.data(), O_CLOEXEC));
  if (file.get() >= 0) ::unlink(path.c_str());
  return file;
}

std::optional<Failure> failure_of_write(const StateFiles::Write& write) {
  try {
    write();
    return std::nullopt;
  } catch (const Failure& failure) {
    return failure;
  }
}

}  // namespace

StateFiles::StateFiles(fs::path directory, std::vector<Write> writes)
    : directory_(std::move(directory)), writes_(std::move(writes)) {}

std::optional<Failure> StateFiles::write() {
  std::optional<Failure> first;
  for (const Write& one : writes_) {
    std::optional<Failure> failure = failure_of_write(one);
    if (failure && release_reserve()) failure = failure_of_write(one);
    if (!first) first = std::move(failure);
  }
  fill_reserve();
  retry_due_.reset();
  if (first) mark_stale();
  return first;
}

void StateFiles::mark_stale() {
  if (!retry_due_) retry_due_ = Clock::now() + kStateRetryPause;
}

// It takes as much as the disk has left.
void StateFiles::fill_reserve() {
  if (reserve_.get() < 0) reserve_ = open_unnamed_file(directory_);
  while (reserved_bytes_ < kReserveBytes &&
         ::posix_fallocate(reserve_.get(), reserved_bytes_, kReserveStepBytes) == 0)
    reserved_bytes_ += kReserveStepBytes;
}

// Closing the file also frees its inode.
bool StateFiles::release_reserve() {
  reserved_bytes_ = 0;
  return std::exchange(reserve_, FileDescriptor()).get() >= 0;
}

}  // namespace failsim::cli
