// Lets virtual time pass for a thread that polls without ever waiting.
//
// Computing takes no virtual time, so such a loop would never end. After many polls at the same
// time, the thread sleeps in growing steps.
#pragma once

namespace failsim::preload {

// Call it for a reading of the clock, and for a call that has found nothing and did not wait. It
// preserves errno.
void count_poll();

}  // namespace failsim::preload
