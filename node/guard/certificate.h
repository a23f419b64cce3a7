// The TLS certificate that the nodes of a cluster present to clients on other machines.
//
// It is stored in the cluster's directory as certificate.pem and certificate-key.pem. If it is
// missing, a self-signed certificate is generated, which the cluster's owner has to give to the
// clients. To use a certificate from a CA, put both files there before the cluster starts.
#pragma once

#include <memory>
#include <string>

#include "cluster/base/error.h"

namespace boost::asio::ssl {
class context;
}

namespace failsim::node {

// Generates a certificate for this machine's name and addresses, unless one exists.
std::optional<Error> make_certificate(const std::string& cluster_directory);

// Returns the TLS context (TLS 1.2 or 1.3) for the cluster's certificate.
Result<std::shared_ptr<boost::asio::ssl::context>> open_certificate(
    const std::string& cluster_directory);

}  // namespace failsim::node
