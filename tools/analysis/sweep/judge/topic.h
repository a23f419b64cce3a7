// Relates requests to the things that they change, so that a problem can name its request.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "tools/analysis/sweep/faults/request.h"

namespace failsim::cli::sweep::checks {

// These list parts of the names of operations.
inline constexpr std::string_view kRolePower = "vmMethod|controlVm|lineGroup|lineResource|Guest";
inline constexpr std::string_view kRoleMove = "migrate|moveGroup|controlVm";
inline constexpr std::string_view kNodeStop =
    "killNode|stopNode|restartNode|announceShutdown|runCommand";
inline constexpr std::string_view kPropertyWrite = "setProperty|putWmiInstance|callWmiMethod";

struct Topic {
  std::string operations = {};  // If this list is empty, every operation matches.
  std::string object = {};      // If this name is empty, every object matches.
  std::string detail = {};      // This may name a property or a class of records.
};

// A change, as far as it is the same in every run.
struct Intent {
  std::string name;
  std::string operation;
  std::set<std::string> words;  // They include its objects, and are case-folded.

  bool names(const std::string& object) const;
  bool is_about(const Topic& topic) const;
  // Returns true if it can be a clean-up: it starts, resumes or removes something, or sets it
  // again.
  bool may_restore() const;
};

Intent intent_of(const Request& request);

// Returns "web" for "vm/web".
std::string bare_name(const std::string& object);
// Returns "VM web" for "vm/web".
std::string role_text(const std::string& role);

}  // namespace failsim::cli::sweep::checks
