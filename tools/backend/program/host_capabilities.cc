#include "tools/backend/program/host_capabilities.h"

#include <array>
#include <cerrno>

#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace failsim::cli {
namespace {

// The kernel removes the capability from the ambient set, too.
bool drop_from_own_sets(unsigned capability) {
  __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> words = {};
  if (::syscall(SYS_capget, &header, words.data()) != 0) return false;
  __user_cap_data_struct& sets = words[CAP_TO_INDEX(capability)];
  const __u32 mask = CAP_TO_MASK(capability);
  if (((sets.permitted | sets.inheritable) & mask) == 0) return true;
  for (__u32* set : {&sets.effective, &sets.permitted, &sets.inheritable}) *set &= ~mask;
  return ::syscall(SYS_capset, &header, words.data()) == 0;
}

// Changing the bounding set needs CAP_SETPCAP. Without it, no_new_privs alone keeps an exec from
// granting the capability again.
bool drop_from_bounding_set(unsigned long capability) {
  return ::prctl(PR_CAPBSET_DROP, capability, 0UL, 0UL, 0UL) == 0 || errno == EPERM;
}

}  // namespace

bool drop_host_capabilities() {
  for (const unsigned capability : std::array<unsigned, 2>{CAP_SYS_BOOT, CAP_SYS_TIME}) {
    if (!drop_from_own_sets(capability) || !drop_from_bounding_set(capability)) return false;
  }
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1UL, 0UL, 0UL, 0UL) == 0;
}

}  // namespace failsim::cli
