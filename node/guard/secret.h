// The shared secret of a cluster. It authenticates the cluster's processes and the user who owns
// the cluster.
#pragma once

#include <string>

#include "cluster/base/error.h"

namespace failsim::node {

// The key is never sent. A process proves that it knows the key with an HMAC (proof.h).
struct Secret {
  std::string key;
};

// Reads the file "secret" in the cluster's directory, and creates it if it is missing (as in
// clusters of older versions). Processes that create it concurrently all get the same secret. Fails
// unless the file is a regular file that is private to this user.
Result<Secret> open_secret(const std::string& cluster_directory);

}  // namespace failsim::node
