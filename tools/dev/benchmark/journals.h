// The journals on the shared volume, as the witness of who ran a VM.
#pragma once

#include <string>

#include "tools/backend/client/directory.h"
#include "tools/dev/benchmark/report.h"

namespace failsim::bench {

// Reads the VM's journal beside the running volume and expects of it: one writer an epoch, epochs
// only rise, counters go up by exactly one.
void expect_sound_journal(const cli::ClusterDirectory& directory, const std::string& vm,
                          Report& report);

}  // namespace failsim::bench
