// Keeps a user's program from restarting the computer and from setting its clock, however the
// program calls the kernel.
//
// Linux requires CAP_SYS_BOOT for reboot(2) and kexec, and CAP_SYS_TIME for every change of the
// system clock and of the hardware clock. Unlike a replaced command or a preloaded library, the
// lack of a capability also stops static programs and direct system calls.
#pragma once

namespace failsim::cli {

// Removes both capabilities from the calling thread and from the programs that it starts. It also
// sets no_new_privs, so a set-user-ID program such as sudo gains no rights. Returns false if the
// kernel refuses. It is safe between fork and exec.
[[nodiscard]] bool drop_host_capabilities();

}  // namespace failsim::cli
