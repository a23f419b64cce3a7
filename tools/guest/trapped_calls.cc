#include "tools/guest/trapped_calls.h"

#include <cstddef>
#include <vector>

#include <linux/audit.h>
#include <linux/filter.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

namespace failsim::cli::guest {
namespace {

#ifdef __aarch64__
constexpr std::uint32_t kOwnArchitecture = AUDIT_ARCH_AARCH64;
#else
constexpr std::uint32_t kOwnArchitecture = AUDIT_ARCH_X86_64;
#endif

}  // namespace

FileDescriptor trap_calls(const std::vector<std::uint32_t>& trapped) {
  constexpr std::uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS;
  constexpr std::uint16_t kIfEqual = BPF_JMP | BPF_JEQ | BPF_K;
  auto left = static_cast<std::uint8_t>(trapped.size());
  std::vector<sock_filter> filter = {
      {kLoad, 0, 0, offsetof(seccomp_data, arch)},
      {kIfEqual, 0, static_cast<std::uint8_t>(left + 1), kOwnArchitecture},
      {kLoad, 0, 0, offsetof(seccomp_data, nr)}};
  for (const std::uint32_t call : trapped) filter.push_back({kIfEqual, left--, 0, call});
  filter.push_back({BPF_RET, 0, 0, SECCOMP_RET_ALLOW});
  filter.push_back({BPF_RET, 0, 0, kNotifyUser});
  const sock_fprog program = {static_cast<unsigned short>(filter.size()), filter.data()};
  // Older kernels would otherwise slow the program down with a defence against speculation.
  const unsigned flags = kNewListener | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
  return FileDescriptor(static_cast<int>(
      must(::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program), "Using seccomp")));
}

TrappedCalls::TrappedCalls(boost::asio::io_context& io, FileDescriptor listener, Handler handler)
    : answers_(std::make_shared<FileDescriptor>(::fcntl(listener.get(), F_DUPFD_CLOEXEC, 0))),
      handler_(std::move(handler)),
      listener_(std::in_place, io, std::move(listener), [this] { take(); }) {}

// Receiving blocks if there is no call, whatever the flags of the descriptor are. It fails if a
// signal has interrupted the call meanwhile, and so does the answer.
void TrappedCalls::take() {
  pollfd waiting = {listener_->get(), POLLIN, 0};
  ::poll(&waiting, 1, 0);
  if ((waiting.revents & POLLHUP) != 0) return listener_.reset();
  CallNotice notice;
  if ((waiting.revents & POLLIN) == 0 || ::ioctl(listener_->get(), kReceiveCall, &notice) != 0)
    return;
  handler_(notice, [answers = answers_, id = notice.id](std::optional<int> error) {
    CallResult result = {id, 0, -error.value_or(0), error ? 0 : kContinueCall};
    ::ioctl(answers->get(), kAnswerCall, &result);
  });
}

}  // namespace failsim::cli::guest
