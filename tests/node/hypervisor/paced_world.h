// A network for tests that need a guest to write faster than its pages are sent. A configured dirty
// rate does not ensure that, because a busy machine can starve the guest's thread.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "world.h"

namespace failsim::node {

// While pacing is on, each send waits until the guest has run for two whole quanta. A guest that
// writes 1 GiB/s therefore leaves more than 1 MiB dirty after every round. Turn pacing off before
// the guest is paused.
class PacedWorld : public SoundWorld {
 public:
  void set_pacing(bool is_pacing) { is_pacing_.store(is_pacing); }

  std::unique_ptr<DataFaults> connection_to(NodeId) override {
    return std::make_unique<PacedConnection>(*this);
  }
  // The guest calls this at the start of each quantum.
  std::optional<std::uint64_t> dirty_rate(const std::string&) override {
    ++quanta_started_;
    return std::nullopt;
  }

 protected:
  class PacedConnection : public DataFaults {
   public:
    explicit PacedConnection(const PacedWorld& world) : world_(world) {}
    bool is_broken() override { return false; }
    void admit(iovec*, std::size_t) override { passes_at_ = world_.quanta_started_.load() + 3; }
    bool is_held() override {
      return world_.is_pacing_.load() && world_.quanta_started_.load() < passes_at_.load();
    }

   private:
    const PacedWorld& world_;
    std::atomic<std::uint64_t> passes_at_ = 0;
  };

 private:
  std::atomic<bool> is_pacing_ = false;
  std::atomic<std::uint64_t> quanta_started_ = 0;
};

}  // namespace failsim::node
