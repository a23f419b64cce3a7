#include "tools/windows/gateway/accounts.h"

#include <boost/json/serialize.hpp>

namespace failsim::remote {
namespace {

constexpr Role kRoles[] = {Role::kBreak, Role::kOperate, Role::kRead};
constexpr std::size_t kPasswordBytes = 16;

}  // namespace

std::string_view name(Role role) {
  constexpr std::string_view kNames[] = {"read", "operate", "break"};
  return kNames[static_cast<std::size_t>(role)];
}

std::optional<Role> role_named(std::string_view word) {
  for (const Role role : kRoles) {
    if (name(role) == word) return role;
  }
  return std::nullopt;
}

cli::fs::path remote_folder(const cli::ClusterDirectory& directory) {
  cli::fs::path folder = directory.remote();
  cli::make_directories(folder);
  return folder;
}

Account account_of(Role role) {
  constexpr const char* kUsers[] = {"reader", "operator", "Administrator"};
  return {kUsers[static_cast<std::size_t>(role)], "", role};
}

std::vector<Account> accounts_of(const cli::ClusterDirectory& directory) {
  const cli::fs::path file = remote_folder(directory) / "passwords.json";
  const cli::json::object stored =
      cli::parse_object(cli::read_own_file(file).value_or("")).value_or(cli::json::object());
  cli::json::object kept = stored;
  // A copy of a directory is another cluster.
  if (!directory.has_place(cli::number_in(kept, "place"_opt)))
    kept = {{"place", directory.place()}};
  std::vector<Account> accounts;
  for (const Role role : kRoles) {
    Account& account = accounts.emplace_back(account_of(role));
    if (cli::text_in(kept, optional_key(account.user)).empty()) {
      kept[account.user] = cli::random_hex(kPasswordBytes);
    }
    account.password = cli::text_in(kept, account.user);
  }
  if (kept != stored) cli::replace_file(file, cli::json::serialize(kept) + "\n");
  return accounts;
}

}  // namespace failsim::remote
