// An HTTP connection that goes on as a WebSocket. What the other side says is thrown away.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "node/http/outlet.h"

namespace failsim::node {

// Answers the request that had these headers; with 400 and the end, if they ask for no WebSocket.
std::shared_ptr<Outlet> accept_web_socket(std::shared_ptr<HttpStream> connection,
                                          const std::map<std::string, std::string>& headers);

}  // namespace failsim::node
