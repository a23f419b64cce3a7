// The environment variables through which the sweep configures the preloaded library.
#pragma once

namespace failsim::preload {

// It names a file in which the processes of `date` count their readings of the clock.
inline constexpr char kReadingsVariable[] = "FAILSIM_CLOCK_READINGS";
// It contains the inode number of the pipe through which prompts are answered.
inline constexpr char kPromptPipeVariable[] = "FAILSIM_PROMPT_PIPE";

}  // namespace failsim::preload
