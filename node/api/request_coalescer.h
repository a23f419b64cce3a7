// Request coalescing for expensive responses, such as long lists. Api uses it so that concurrent
// requests for the same response share one computation.
//
// A request that arrives while a response is being computed waits for the next computation. Its
// response therefore reflects every write that was acknowledged before the request arrived.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "node/http/server.h"

namespace failsim::node {

class RequestCoalescer {
 public:
  // Computes the response and passes it on exactly once, either immediately or later.
  using Make = std::function<void(Respond)>;

  // `what` is the coalescing key: requests with the same key may share a response.
  void ask(const std::string& what, const Make& make, Respond respond);

 private:
  struct Line {
    bool is_made = false;
    std::vector<Respond> next;
  };
  void make_next(const std::string& what, const Make& make);

  std::map<std::string, Line> lines_;
};

}  // namespace failsim::node
