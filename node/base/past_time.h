// Parses the start of a period, for `--since` and the parameter `since`.
#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/base/error.h"

namespace failsim::node {

// Returns a Unix time. The text is a duration before `now_ns` ("10m"), a time of day within the
// last 24 hours ("14:02:10.5"), or a date with an optional time ("2027-01-01T14:02+01:00"). A time
// without an offset is in UTC.
Result<std::int64_t> parse_past_time(std::string_view text, std::int64_t now_ns);

}  // namespace failsim::node
