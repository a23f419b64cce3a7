// Checks changes against the record classes and their limits, and applies them to a RecordSet.
#pragma once

#include "node/model/records/record_set.h"

namespace failsim::records {

inline constexpr std::size_t kLongestKey = 1024;                      // in bytes
inline constexpr std::size_t kMostClassBytes = std::size_t{8} << 20;  // on one computer
inline constexpr std::size_t kRequestsKept = 1000;                    // for each computer

// The roles that may write, as the gateway names them.
inline constexpr std::string_view kOperatorRole = "operate";
inline constexpr std::string_view kAdministratorRole = "break";

struct Change {
  const RecordClass* type = nullptr;
  std::string key = {};
  json::object fields = {};  // They are merged into the record. A null restores the default.
  std::optional<std::uint64_t> revision = {};  // the expected one; 0 if the record must not exist
  bool removes = false;
};

// The error suggests the nearest name.
Result<const RecordClass*> record_class_named(const std::string& name);

// Applies a client's changes in order, or none of them.
std::optional<Error> apply_batch(RecordSet& set, const std::vector<Change>& changes,
                                 std::string_view role = kAdministratorRole);
// Applies a change that was accepted elsewhere, as in an export. It has to fit the types and the
// limits, but the check of its class does not run. After an error, the set is unchanged.
std::optional<Error> load_change(RecordSet& set, const Change& change);

// Notes the ID of a request. Returns false if the set has it already, so the request is a repeat.
bool note_request(RecordSet& set, const std::string& id);

}  // namespace failsim::records
