// guest: what the operating system in a VM does by itself.
#include "tools/failsim/verb.h"

namespace failsim::cli {

std::vector<Verb> guest_verbs() {
  return {
      {"guest",
       "What the system in a VM does by itself: hang, restart, shut down, need memory",
       {},
       "  failsim guest hang web\n",
       nullptr},
      task_verb("guest hang", "Let a guest do nothing and give no heartbeat (CheckHeartbeat)",
                " hangs.", "web"),
      task_verb("guest fail-application",
                "Let an application in a guest fail (CheckApplicationHealth)",
                " has an application that has failed.", "web"),
      task_verb("guest recover", "Let a guest go on, and its applications work", " is well.",
                "web"),
      task_verb("guest restart", "Let a guest restart from within: the VM stays Running",
                " restarts.", "web"),
      task_verb("guest shutdown", "Let a guest shut down from within (ShutdownAction)",
                " shuts down.", "web"),
      task_verb("guest grow", "Let a guest need more memory than it started with (MaximumMemory)",
                " has the memory.", "web --to 1GiB"),
  };
}

}  // namespace failsim::cli
