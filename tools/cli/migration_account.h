// Follows a live migration at which a fault is aimed, and tells the user what happened:
//
//   web: Setup
//   web: Data Transfer   node-2 killed at 50 %
//   web: Failure         node-2 stopped responding. web kept running on node-1, with no downtime.
#pragma once

#include <cstdint>
#include <string>

#include "tools/backend/client/client.h"
#include "tools/backend/client/output.h"
#include "tools/control/migrations.h"

namespace failsim::cli {

struct StruckMigration {
  control::Strike strike;
  json::object migration;
};

// Returns when the migration has ended. If the fault never strikes, it throws a Failure.
StruckMigration follow_struck_migration(Client& client, control::Cluster& cluster,
                                        control::AimedFault aimed, std::uint64_t job,
                                        Progress& progress);

// Returns a phrase such as "node-2 killed at 50 %".
std::string strike_text(const Client& client, const control::Strike& strike);

}  // namespace failsim::cli
