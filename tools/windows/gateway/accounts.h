// The accounts with which remote clients log in to the gateway: one account for each role.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/api/routes.h"
#include "tools/backend/client/directory.h"

namespace failsim::remote {

using node::Role;

std::string_view name(Role role);
std::optional<Role> role_named(std::string_view name);

struct Account {
  std::string user;
  std::string password;
  Role role = Role::kRead;
};

// Returns DIR/remote, and creates it if it is missing.
cli::fs::path remote_folder(const cli::ClusterDirectory& directory);

// Returns an account without a password, for a client that sshd has already authenticated.
Account account_of(Role role);
// Returns all accounts, the most privileged first. Passwords are generated once per cluster.
std::vector<Account> accounts_of(const cli::ClusterDirectory& directory);

}  // namespace failsim::remote
