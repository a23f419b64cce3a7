// Gives a program a PID namespace, so that the kernel ends all its processes with the first one.
//
// The program keeps its user, its network and its files. Only /proc is its own. These functions
// allocate nothing, so they are safe between fork and exec.
#pragma once

namespace failsim::cli {

// Tries the two steps below in a child process. A container or a security module may forbid them.
bool can_create_namespaces();

// The next child of the calling process becomes process 1 of a new namespace. A user without the
// privilege for that also gets a user namespace, in which only the user's own IDs exist.
[[nodiscard]] bool unshare_processes();
// That child calls this.
[[nodiscard]] bool mount_own_proc();

}  // namespace failsim::cli
