// The TLS certificate that the nodes of a cluster present to clients on other machines.
//
// It is stored in the cluster's directory as certificate.pem and certificate-key.pem. If it is
// missing, a self-signed certificate is generated, which the cluster's owner has to give to the
// clients. To use a certificate from a CA, put both files there before the cluster starts.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "cluster/base/error.h"

namespace boost::asio::ssl {
class context;
}

namespace failsim::node {

// Generates a certificate for this machine's name and addresses, unless one exists. `more_names`
// are further alternative names, such as "DNS:lab" or "IP:192.0.2.7".
std::optional<Error> make_certificate(const std::string& cluster_directory,
                                      const std::set<std::string>& more_names = {});

// Returns the TLS context (TLS 1.2 or 1.3) for the cluster's certificate.
Result<std::shared_ptr<boost::asio::ssl::context>> open_certificate(
    const std::string& cluster_directory);

}  // namespace failsim::node
