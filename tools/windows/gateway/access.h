// Access is the gateway's client of the cluster on behalf of one account. Every request of a remote
// client passes through it, so roles are checked in this one place. It is not thread-safe, and it
// throws a cli::Failure when a request is denied or fails.
#pragma once

#include <string>

#include "tools/backend/client/client.h"
#include "tools/windows/gateway/accounts.h"

namespace failsim::remote {

namespace json = boost::json;

// Returns no role if the request is unknown, or if no remote client may send it.
std::optional<Role> role_needed(const std::string& method, const std::string& target,
                                const json::object& body);

// "/v1/vms/my%20vm" of "vms" and "my vm".
std::string path_of(std::string_view collection, const std::string& name);

class Access {
 public:
  // WMI shows what `computer` has. If it is empty, WMI shows the VMs of all nodes.
  Access(const cli::ClusterDirectory& directory, Account account, std::string computer = "");

  const Account& account() const { return account_; }
  const std::string& computer() const { return computer_; }
  const cli::ClusterDirectory& directory() const { return client_.directory(); }

  // Throws unless the account has this role.
  void require(Role role) const;
  // A request of the HTTP interface, at any node that answers.
  json::value ask(const std::string& method, const std::string& target,
                  const json::object& body = {});
  json::object one(const std::string& target) { return ask("GET", target).as_object(); }
  // The objects of a list; not while the cluster has no quorum, when they might be out of date.
  std::vector<json::object> all(std::string_view collection);
  // Posts it, and returns when its task has ended well.
  void perform(const std::string& target, const json::object& body = {});

 private:
  json::value run_command(const json::object& body);

  const Account account_;
  const std::string computer_;
  cli::Client client_;
};

}  // namespace failsim::remote
