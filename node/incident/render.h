// Writes an account as JSON, and that JSON as text. A client therefore prints the same text for an
// account that it has computed and for one that a server has sent.
#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "node/incident/account.h"

namespace failsim::incident {

boost::json::object to_json(const Account& account);
boost::json::object to_json(const MigrationAccount& account);

// Times of day are printed in UTC plus `utc_offset`.
std::string account_text(const boost::json::object& account, Duration utc_offset = 0,
                         std::size_t most_incidents = 20);
std::string migration_text(const boost::json::object& account, Duration utc_offset = 0);

}  // namespace failsim::incident
