#include "tools/backend/program/clock_capability.h"

#include <array>

#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace failsim::cli {
namespace {

// The kernel removes the capability from the ambient set, too.
bool drop_from_own_sets() {
  __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> words = {};
  if (::syscall(SYS_capget, &header, words.data()) != 0) return false;
  __user_cap_data_struct& sets = words[CAP_TO_INDEX(CAP_SYS_TIME)];
  constexpr __u32 kMask = CAP_TO_MASK(CAP_SYS_TIME);
  if (((sets.permitted | sets.inheritable) & kMask) == 0) return true;
  for (__u32* set : {&sets.effective, &sets.permitted, &sets.inheritable}) *set &= ~kMask;
  return ::syscall(SYS_capset, &header, words.data()) == 0;
}

// At every exec, root regains the capabilities of the bounding set. Changing that set needs
// CAP_SETPCAP, so a root that lacks it gives up all new privileges instead.
bool prevent_regaining() {
  constexpr unsigned long kCapability = CAP_SYS_TIME;
  if (::prctl(PR_CAPBSET_READ, kCapability, 0UL, 0UL, 0UL) == 0) return true;
  if (::prctl(PR_CAPBSET_DROP, kCapability, 0UL, 0UL, 0UL) == 0) return true;
  const bool is_root = ::getuid() == 0 || ::geteuid() == 0;
  return !is_root || ::prctl(PR_SET_NO_NEW_PRIVS, 1UL, 0UL, 0UL, 0UL) == 0;
}

}  // namespace

bool drop_clock_capability() {
  return drop_from_own_sets() && prevent_regaining();
}

}  // namespace failsim::cli
