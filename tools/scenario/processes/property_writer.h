// Writes unique values to one property of a running cluster and reads it back, beside whatever is
// done to the cluster: what was acknowledged must not be lost (S7).
#pragma once

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "tools/backend/client/client.h"
#include "tools/scenario/action.h"
#include "tools/scenario/processes/seen_facts.h"
#include "tools/scenario/run/backend.h"

namespace failsim::cli {

// What an action writes to a property that a PropertyWriter may write, too; nothing if it does not.
std::optional<history::WriteBegan> description_written(const scenario::Action& action);

class PropertyWriter final : public scenario::BackgroundWriter {
 public:
  // `object`: "cluster" or "node/NAME". A thread of its own until stop().
  // What it writes and reads is told as facts.
  PropertyWriter(Client client, std::string object, std::uint64_t seed, SeenFacts& facts);

  void stop() override { is_stopping_ = true; }
  std::string unanswered() const override { return has_ended_ ? "" : register_; }
  void check_final_value(const ClusterState& state) override;
  std::uint64_t acknowledged() const override { return acknowledged_; }

 private:
  void run(const std::stop_token& stop, std::uint64_t seed);
  void write(const std::stop_token& stop);
  bool pause(const std::stop_token& stop, Client::Milliseconds time);
  void read();
  void complain(const Failure& failure);
  std::string target() const;

  Client client_;
  const std::string object_;
  const std::string register_;  // as facts name it
  SeenFacts& facts_;
  std::uint64_t written_ = 0;
  std::atomic<std::uint64_t> acknowledged_ = 0;
  std::atomic<bool> is_stopping_ = false;
  std::atomic<bool> has_ended_ = false;
  std::mutex mutex_;
  std::condition_variable_any stopped_;
  std::jthread thread_;
};

}  // namespace failsim::cli
