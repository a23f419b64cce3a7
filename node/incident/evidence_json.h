// Writes and reads evidence and notes as JSON. Only failsim reads these forms.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "node/incident/action_log.h"

namespace failsim::incident {

// The directory of a run, and that of a virtual cluster, keep their evidence in this file.
inline constexpr const char* kEvidenceFile = "evidence.json";

std::string encode_evidence(const Evidence& evidence);
// Fails with kInvalidData if the text is damaged, or if a newer release wrote it.
Result<Evidence> decode_evidence(std::string_view text);

// A note is one line, without its line break.
std::string encode_note(const ActionNote& note);
std::optional<ActionNote> decode_note(std::string_view line);

std::string encode_program(const ProgramStatus& program);
// Returns nothing if the text is damaged.
std::optional<ProgramStatus> decode_program(std::string_view text);

}  // namespace failsim::incident
