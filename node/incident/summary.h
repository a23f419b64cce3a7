// Completes an incident: words its folded steps, rates its impact, and sums up its outages.
#pragma once

#include "node/incident/inquiry.h"

namespace failsim::incident {

Incident finish(Draft draft, const History& history, std::int64_t now);
// Returns a sentence for each kind of outcome, such as "web was down for 4 min 21 s."
std::vector<std::string> outcomes_of(const std::vector<Interruption>& affected, std::int64_t now);
// Returns the sentences that say what the evidence cannot show about the time after `since_ns`.
std::vector<std::string> limits_of(const Evidence& evidence, const History& history,
                                   std::int64_t since_ns);

}  // namespace failsim::incident
