#include "node/api/request_coalescer.h"

#include <utility>

namespace failsim::node {

void RequestCoalescer::ask(const std::string& what, const Make& make, Respond respond) {
  Line& line = lines_[what];
  line.next.push_back(std::move(respond));
  if (!line.is_made) make_next(what, make);
}

void RequestCoalescer::make_next(const std::string& what, const Make& make) {
  Line& line = lines_[what];
  line.is_made = true;
  make([this, what, make, askers = std::exchange(line.next, {})](const HttpResponse& answer) {
    for (const Respond& respond : askers) respond(answer);
    const auto ended = lines_.find(what);
    if (!ended->second.next.empty()) return make_next(what, make);
    lines_.erase(ended);
  });
}

}  // namespace failsim::node
