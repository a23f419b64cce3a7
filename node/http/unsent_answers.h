// Tracks the memory of HTTP responses that clients have not read yet, so that slow clients cannot
// exhaust the node's memory.
#pragma once

#include <cstddef>
#include <map>

#include "node/http/server.h"

namespace failsim::node {

class UnsentAnswers {
 public:
  explicit UnsentAnswers(std::size_t most) : most_(most) {}

  // Returns false if the body would exceed the limit. A body that several clients share counts
  // once.
  bool hold(const Body& body) {
    const std::string* const text = &body.text();
    if (const auto held = readers_.find(text); held != readers_.end()) return ++held->second > 0;
    if (bytes_ > 0 && bytes_ + text->size() > most_) return false;
    bytes_ += text->size();
    readers_[text] = 1;
    return true;
  }
  // Called when a client has received the body or has disconnected.
  void release(const Body& body) {
    const auto held = readers_.find(&body.text());
    if (held == readers_.end() || --held->second > 0) return;
    bytes_ -= held->first->size();
    readers_.erase(held);
  }

 private:
  const std::size_t most_;
  std::size_t bytes_ = 0;
  std::map<const std::string*, std::size_t> readers_;
};

}  // namespace failsim::node
