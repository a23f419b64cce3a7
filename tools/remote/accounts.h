// Who may come from afar: one account for each role.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/client/directory.h"

namespace failsim::remote {

// Each may do what those before it may.
enum class Role { kRead, kOperate, kBreak };

std::string_view name(Role role);
std::optional<Role> role_named(std::string_view name);

struct Account {
  std::string user;
  std::string password;
  Role role = Role::kRead;
};

// DIR/remote, made if it is missing.
cli::fs::path remote_folder(const cli::ClusterDirectory& directory);

// Without a password: for a client whom somebody else has let in.
Account account_of(Role role);
// The one that may do most comes first. Passwords are drawn once, and last as long as the cluster.
std::vector<Account> accounts_of(const cli::ClusterDirectory& directory);

}  // namespace failsim::remote
