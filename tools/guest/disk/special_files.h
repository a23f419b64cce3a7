// Lets Unix sockets and FIFOs connect a VM's program with the processes of this machine.
//
// The kernel finds the other end by the inode, and a mirrored file has two inodes. So one side gets
// a symbolic link to the inode of the other. What the program makes is a link into the VM's root
// here. What this machine has is a link into kHostTree there, which is a read-only mount.
#pragma once

#include <string>

#include "tools/guest/disk/inodes.h"

namespace failsim::cli::guest {

inline constexpr char kHostTree[] = "/.failsim-host";

inline bool is_special(mode_t mode) {
  return S_ISSOCK(mode) || S_ISFIFO(mode);
}

// `descriptor` is that of a symbolic link.
std::string target_of(int descriptor);

// Returns the target of the link for the program's socket or FIFO. `init` is a process of the VM.
std::string link_into_vm(pid_t init, const std::string& path, mode_t mode);
// Returns the type for which such a link stands, or 0 for any other link. The link may be that of
// another VM, or of a keeper that was killed.
mode_t type_behind_link(const std::string& target);

// Turns the program's links into what it has made. Call it when the program has ended.
void replace_links_into_vm(Inodes& inodes);

}  // namespace failsim::cli::guest
