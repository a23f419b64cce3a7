// The command `guest`, which simulates what the operating system inside a VM does.
#include "tools/failsim/verb.h"

namespace failsim::cli {

std::vector<Verb> guest_verbs() {
  return {
      {"guest",
       "Simulate what happens inside a guest: hang, restart, shutdown, memory growth",
       {},
       "  failsim guest hang web\n",
       nullptr},
      task_verb(
          "guest hang",
          "Hang a guest, so that it stops working and sending heartbeats (see CheckHeartbeat)",
          " is hung.", "web"),
      task_verb("guest fail-application",
                "Fail an application in a guest (see CheckApplicationHealth)",
                " has a failed application.", "web"),
      task_verb("guest recover", "Recover a guest from a hang or an application failure",
                " has recovered.", "web"),
      task_verb("guest restart", "Restart a guest from inside; the VM stays Running",
                " is restarting.", "web"),
      task_verb("guest shutdown", "Shut down a guest from inside (see ShutdownAction)",
                " is shutting down.", "web"),
      task_verb("guest grow", "Increase the memory demand of a guest (see MaximumMemory)",
                " now has the requested memory.", "web --to 1GiB"),
  };
}

}  // namespace failsim::cli
