// Answers one `failsim whatif`: it chooses the cases, applies the changes, and asks for advice and
// headroom. The command line only fills in the question and prints the answer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/rolling/night_answer.h"
#include "tools/backend/cluster_file/cluster_file.h"

namespace failsim::whatif {

// The cluster that a question is about.
struct Subject {
  ClusterState state;
  Names names;
  std::vector<std::string> warnings = {};
  DescribedParts described = {};
  bool has_quorum = true;  // Without quorum, a running cluster meets no requirement.
  std::vector<IgnoredColumns> ignored_columns = {};
  // A fault is active whose effect the state does not show, so no requirement can be confirmed.
  bool has_hidden_faults = false;
};

// The fields are the options of the command, as they were typed.
struct Question {
  std::vector<std::string> lose = {};
  std::string drain = {};
  std::vector<std::string> only = {};
  std::vector<std::string> require = {};
  std::vector<std::string> changes = {};
  bool advise = false;
  std::uint64_t headroom_bytes = 0;
  std::uint64_t link_bytes_per_second = 0;  // 0 stands for MigrationLinkSpeed, or the usual link.
  std::optional<std::string> profile = {};
  std::optional<std::string> witness = {};
  Duration reboot_time = 0;  // 0 stands for usual_reboot_time().
};

// The error is kNotFound if --lose or --drain names nothing, and otherwise kInvalidParameter.
Result<Answer> answer_to(const Question& question, const Subject& subject);
// Answers `--rolling`, for which `only` and `require` are about further failures during the night.
Result<NightAnswer> night_answer_to(const Question& question, const Subject& subject);

}  // namespace failsim::whatif
