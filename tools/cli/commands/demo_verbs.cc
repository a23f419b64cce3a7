// demo: the whole story in one command.
#include "tools/cli/demo.h"
#include "tools/cli/verb.h"

namespace failsim::cli {

std::vector<Verb> demo_verbs() {
  return {
      {"demo",
       "Demonstrate a live migration, a canceled migration and a failover on a temporary cluster",
       {flag("--keep", "Leave the cluster running afterwards")},
       "  failsim demo\n  failsim demo --keep\n",
       [](Context& context, const Arguments& arguments) {
         return run_demo(context, arguments.flag("--keep"));
       }}};
}

}  // namespace failsim::cli
