// The headers that make a request's time limit mean the same in virtual time as in real time. Both
// contain nanoseconds. Only the nodes of a virtual cluster use them.
#pragma once

namespace failsim::node {

// The node responds with status 408 when the request has lasted this long.
inline constexpr char kTimeLimitHeader[] = "Failsim-Time-Limit";
// The response reports how long the request has lasted.
inline constexpr char kTimeTakenHeader[] = "Failsim-Time-Taken";

}  // namespace failsim::node
