#include "tools/guest/init.h"

#include <csignal>
#include <ctime>
#include <fstream>

#include <fcntl.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "node/base/system_calls.h"
#include "tools/backend/program/host_capabilities.h"
#include "tools/guest/channel.h"
#include "tools/guest/disk/vm_root.h"
#include "tools/guest/init_loop.h"
#include "tools/guest/kernel.h"
#include "tools/guest/network/network_namespace.h"

namespace failsim::cli::guest {
namespace {

// ---- The builder --------------------------------------------------------------------------------

void enter_mount_namespace() {
  create_namespace(CLONE_NEWNS);
  // Otherwise, the mounts of the VM could appear on the whole machine.
  must(::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr), "Isolating the mounts");
}

bool has_only_one_user() {
  std::ifstream map("/proc/self/uid_map");
  std::uint64_t users = 0;
  for (std::uint64_t inside = 0, outside = 0, count = 0; map >> inside >> outside >> count;)
    users += count;
  return users == 1;
}

// Setting the clocks needs CAP_SYS_TIME, which even root lacks in a sweep or a container. So a
// child creates the time namespace, in a user namespace of its own.
void restart_clocks(Duration uptime) {
  std::string offsets;
  for (const clockid_t clock : {CLOCK_MONOTONIC, CLOCK_BOOTTIME}) {
    timespec now = {};
    ::clock_gettime(clock, &now);
    offsets +=
        std::to_string(clock) + " " + std::to_string(uptime / kSecond + 1 - now.tv_sec) + " 0\n";
  }
  const FileDescriptor clocks = descriptor_from_child([&offsets] {
    must(::unshare(CLONE_NEWUSER | kNewTime), "Creating a time namespace");
    write_setting("/proc/self/timens_offsets", offsets);
    return FileDescriptor(::open("/proc/self/ns/time_for_children", O_RDONLY));
  });
  must(::setns(clocks.get(), kNewTime), "Entering the time namespace");
}

// ---- Init ---------------------------------------------------------------------------------------

// Programs put their process number into temporary names, and all VMs share the files. Reversing
// the bits puts the first VMs far apart.
void choose_process_numbers(std::uint8_t vm_number) {
  std::uint64_t most = 0;
  std::ifstream("/proc/sys/kernel/pid_max") >> most;
  std::uint64_t reversed = 0;
  for (int bit = 0; bit < 8; ++bit) reversed = reversed << 1 | (vm_number >> bit & 1U);
  write_setting("/proc/sys/kernel/ns_last_pid", std::to_string(most / 256 * reversed + 1));
}

int run_init(const BootPlan& plan, std::optional<VmRoot> root, int channel) {
  ::setsid();
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (plan.isolation == Isolation::kMachine) {
    std::exchange(root, std::nullopt)->enter(plan.directory);
    choose_process_numbers(plan.vm_number);
  } else if (plan.isolation == Isolation::kProcesses) {
    mount_processes("/proc");
  }
  if (!drop_host_capabilities()) must(-1, "Dropping privileges");
  if (plan.terminal >= 0) must(::ioctl(plan.terminal, TIOCSCTTY, 0), "Attaching the terminal");
  return supervise_program(plan, channel);
}

int run_builder(const BootPlan& plan, int channel) {
  sigset_t all;
  sigfillset(&all);
  ::sigprocmask(SIG_SETMASK, &all, nullptr);
  for (int stream = 0; const int descriptor : plan.streams) {
    if (descriptor >= 0) ::dup2(descriptor, stream);
    ++stream;
  }
  if (plan.network >= 0) enter_network(plan.network);
  for_each_descriptor(STDERR_FILENO + 1, [&](int descriptor) {
    if (descriptor != channel && descriptor != plan.lock && descriptor != plan.terminal)
      ::close(descriptor);
  });
  FileDescriptor disk;
  if (plan.isolation != Isolation::kNone) {
    const bool is_machine = plan.isolation == Isolation::kMachine;
    enter_mount_namespace();
    if (is_machine) restart_clocks(plan.uptime);
    must(::unshare(CLONE_NEWPID | (is_machine ? CLONE_NEWIPC : 0)), "Creating a PID namespace");
  }
  // The disk has to be mounted here, so that its requests have the keeper's process numbers.
  const bool has_one_user = has_only_one_user();
  std::optional<VmRoot> root;
  if (plan.isolation == Isolation::kMachine) disk = root.emplace(plan.shares).mount_disk();
  const pid_t init = must(::fork(), "Starting a process");
  if (init == 0) {
    disk = FileDescriptor();  // If the keeper is killed, the kernel then fails every request.
    return run_init(plan, std::move(root), channel);
  }
  send_message(channel, boot_message::kInit + std::to_string(init));
  if (root)
    send_message(channel, has_one_user ? boot_message::kOwnDisk : boot_message::kDisk, disk.get());
  return 0;
}

}  // namespace

void build_computer(const BootPlan& plan, int channel) {
  try {
    ::_exit(run_builder(plan, channel));
  } catch (const Failure& failure) {
    send_message(channel, boot_message::kFailed + failure.error.message);
  } catch (const std::exception& error) {
    send_message(channel, boot_message::kFailed + std::string(error.what()));
  }
  ::_exit(kExitCannotRun);
}

}  // namespace failsim::cli::guest
