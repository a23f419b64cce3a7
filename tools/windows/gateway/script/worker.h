// The worker that runs the file of `--script` for a sweep. Its protocol is in
// tools/analysis/sweep/program/script_worker.h.
#pragma once

namespace failsim::remote {

// It must be called before there are threads.
[[noreturn]] void serve_script();

}  // namespace failsim::remote
