// Reads the reasons that releases before store format 14 stored only as text. This is the only
// code that looks for words in failsim's own sentences.
#pragma once

#include <string_view>

#include "cluster/event/reasons.h"

namespace failsim::conversion {

// stored_text() of the result is the given text.
Why reason_in_older_text(std::string_view text);
Why reason_in_older_event(const pb::EventRecord& event);
Why::Code reason_of_older_migration(std::string_view error_message);

}  // namespace failsim::conversion
