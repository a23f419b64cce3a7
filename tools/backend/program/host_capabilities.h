// Keeps a user's program from setting the computer's clock, however it calls the kernel.
//
// Linux requires CAP_SYS_TIME for every change of the system clock and of the hardware clock, but
// for no query. Unlike the preloaded library, the lack of that capability also stops static
// programs and direct system calls.
#pragma once

namespace failsim::cli {

// Removes CAP_SYS_TIME from the calling thread and from the programs that it starts. An ordinary
// user cannot remove it from set-user-ID programs such as sudo without breaking them, so those keep
// it. Returns false if the kernel refuses. It is safe between fork and exec.
[[nodiscard]] bool drop_clock_capability();

}  // namespace failsim::cli
