// The faults of a scenario. This class tracks their labels, and which of them have not struck. Each
// backend derives from it to inject and heal them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/scenario/scenario.h"

namespace failsim::scenario {

class Faults {
 public:
  using Id = std::uint64_t;

  // A failpoint or one-time fault that has not struck yet.
  struct Armed {
    Inject inject;
    const Inject* origin = nullptr;  // It only identifies the step, which may be gone.
    Position position;
    std::function<bool()> has_struck;
  };

  virtual ~Faults() = default;

  Result<Id> inject(const Inject& inject, const Position& position);
  // Heals the active faults that have the label, or all faults if it is empty.
  void heal(const std::string& label);
  // Heals every fault except those that keep these nodes broken.
  void heal_all_but(const std::set<NodeId>& left_broken);
  bool is_active(const std::string& label);

  // Removes the faults that have struck from armed().
  void update() {
    std::erase_if(armed_, [](const Armed& fault) { return fault.has_struck(); });
  }
  const std::vector<Armed>& armed() const { return armed_; }

 protected:
  // A fault on links has one entry with the ends of each link. Any other fault has one entry with
  // all its nodes.
  using Targets = std::vector<std::vector<NodeId>>;

  virtual Result<Id> begin(const fault::Order& order) = 0;
  // Does nothing if the fault has expired.
  virtual void end(Id id) = 0;
  virtual void end_all() = 0;
  virtual bool lasts(Id id) = 0;
  virtual std::map<Id, Targets> active() = 0;
  // Returns an empty function for a fault that takes effect when it is injected.
  virtual std::function<bool()> strike_detector(const fault::Order& order, Id id) = 0;

 private:
  std::map<std::string, std::vector<Id>> ids_by_label_;
  std::vector<Armed> armed_;
};

}  // namespace failsim::scenario
