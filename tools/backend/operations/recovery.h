// Finds out whether a cluster without active faults still shows the effects of healed ones.
//
// Each function returns a sentence about one such effect, or an empty text if there is none.
#pragma once

#include <string>

#include "tools/backend/client/client.h"

namespace failsim::cli {

// Asks every node for its problems. All nodes must be running, as they are after a reset.
std::string what_has_not_recovered(Client& client);

// Considers only the networks, because other problems can be the operator's intention.
std::string network_not_recovered(Client& client);

}  // namespace failsim::cli
