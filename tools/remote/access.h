// The cluster as one account may use it. All that a remote client reads or changes passes here, so
// roles are checked in one place. For one thread; what goes wrong is thrown as a cli::Failure.
#pragma once

#include <string>

#include "tools/client/client.h"
#include "tools/remote/accounts.h"

namespace failsim::remote {

namespace json = boost::json;

// Nothing for what no remote client may ask, and for what is no request of the interface.
std::optional<Role> role_needed(const std::string& method, const std::string& target,
                                const json::object& body);

// "/v1/vms/my%20vm" of "vms" and "my vm".
std::string path_of(std::string_view collection, const std::string& name);

class Access {
 public:
  Access(const cli::ClusterDirectory& directory, Account account);

  const Account& account() const { return account_; }
  const cli::ClusterDirectory& directory() const { return client_.directory(); }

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
  cli::Client client_;
};

}  // namespace failsim::remote
