// The verdict over a run on processes: what the processes have recorded and what was seen of them,
// before the same judge as a run in virtual time.
#pragma once

#include "tools/scenario/outcome.h"
#include "tools/scenario/processes/process_run.h"

namespace failsim::cli {

// Nothing may run in the directory. `sink`, if any, gets every fact up to the time at which the
// cluster was taken down. What cannot be judged makes the run inconclusive ("facts").
scenario::Outcome judge_process_run(const ClusterDirectory& directory, const ProcessStory& story,
                                    history::Sink* sink);

}  // namespace failsim::cli
