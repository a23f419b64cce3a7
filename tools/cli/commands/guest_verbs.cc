// The command `guest`, which simulates what the operating system inside a VM does.
#include "tools/cli/verb.h"

namespace failsim::cli {

std::vector<Verb> guest_verbs() {
  return {
      {"guest",
       "Run your own program in a guest, or simulate a hang, a restart, a shutdown or memory "
       "growth",
       {},
       "  failsim guest run db --detach -- redis-server --bind '{address}'\n"
       "  failsim guest hang web\n",
       nullptr},
      task_verb("guest hang",
                "Make a guest hang, so that it does no work and sends no heartbeats (see the "
                "property `CheckHeartbeat`)",
                " is hung.", "web"),
      task_verb("guest fail-application",
                "Make an application in a guest fail (see the property `CheckApplicationHealth`)",
                " has a failed application.", "web"),
      task_verb("guest recover", "Recover a guest from a hang or an application failure",
                " has recovered.", "web"),
      task_verb("guest restart",
                "Make a guest restart itself while its VM stays in the state Running",
                " is restarting.", "web"),
      task_verb("guest shutdown",
                "Make a guest shut itself down (see the property `ShutdownAction`)",
                " is shutting down.", "web"),
      task_verb("guest grow",
                "Increase the memory demand of a guest (see the property `MaximumMemory`)",
                " now has the requested memory.", "web --to 1GiB"),
      task_verb("guest set-data", "Set or remove an item of the key-value pair exchange",
                " has the new data.", "web --key OSName --value Debian"),
  };
}

}  // namespace failsim::cli
