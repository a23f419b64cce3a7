#include "tools/backend/cluster_file/csv_choice.h"

#include <algorithm>
#include <functional>
#include <optional>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/value_words.h"
#include "tools/backend/cluster_file/csv_values.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/names.h"

namespace failsim::whatif {
namespace {

constexpr CsvField kCsvFields[] = {
    {"vm", Column::kName, true, "a VM's name"},
    {"id", Column::kId, true, "a VM's ID"},
    {"host", Column::kHost, true, "a VM's host"},
    {"state", Column::kState, true, "a VM's state"},
    {"memory", Column::kMemory, true, "a VM's startup memory"},
    {"assigned", Column::kAssigned, true, "a VM's assigned memory"},
    {"clustered", Column::kClustered, true, "a VM's membership in the cluster"},
    {"path", Column::kPath, true, "a VM's path"},
    {"node", Column::kName, false, "a node's name"},
    {"node-state", Column::kState, false, "a node's state"},
    {"node-memory", Column::kMemory, false, "a node's memory"},
    {"maintenance", Column::kMaintenance, false, "a node's maintenance mode"},
};

// Holds the candidates for one field while the evidence removes them one by one.
class ColumnContest {
 public:
  ColumnContest(const CsvField& field, const std::vector<ColumnCandidate>& candidates,
                const ColumnEvidence& evidence)
      : field_(field), evidence_(evidence) {
    for (const ColumnCandidate& one : candidates) decision_.remaining.push_back(&one);
  }

  ColumnDecision decide() {
    const bool is_host = field_.column == Column::kHost;
    if (is_host) {
      keep_if("whose values are not in the list of nodes",
              [this](const auto& one) { return lists_nodes(one); });
    }
    const ColumnDecision before_values = decision_;
    keep_if("which is empty",
            [](const auto& one) { return !std::ranges::all_of(one.cells, &std::string::empty); });
    keep_if("whose values do not fit", [this](const auto& one) { return is_readable(one); });
    if (is_host) {
      keep_if("which repeats the names of the VMs",
              [this](const auto& one) { return !repeats_vm_names(one); });
    }
    keep_if("whose name can also mean something else",
            [](const auto& one) { return !one.is_vague; });
    keep_if("which is rounded", [this](const auto& one) { return !is_rounded_copy(one); });
    // Any text passes for the name of a host, so a fault of Host is no evidence for Owner.
    const auto is_vague = [](const ColumnCandidate* one) { return one->is_vague; };
    if (is_host && !do_all_agree(before_values.remaining) && is_vague(decision_.remaining[0]) &&
        !std::ranges::all_of(before_values.remaining, is_vague)) {
      decision_ = before_values;
    }
    decision_.is_ambiguous = !do_all_agree(decision_.remaining);
    return decision_;
  }

 private:
  // A test that no candidate passes is no evidence.
  void keep_if(std::string_view reason, const std::function<bool(const ColumnCandidate&)>& test) {
    if (do_all_agree(decision_.remaining)) return;
    std::vector<const ColumnCandidate*> kept;
    std::vector<RejectedColumn> rejected = decision_.rejected;
    for (const ColumnCandidate* one : decision_.remaining) {
      if (test(*one)) {
        kept.push_back(one);
      } else {
        rejected.push_back({one->index, reason});
      }
    }
    if (!kept.empty()) decision_ = {kept, false, rejected};
  }

  bool do_all_agree(const std::vector<const ColumnCandidate*>& all) const {
    const ColumnCandidate& first = *all.front();
    return std::all_of(all.begin() + 1, all.end(), [&](const ColumnCandidate* other) {
      for (std::size_t row = 0; row < first.cells.size(); ++row) {
        const bool is_same = names_hosts() ? is_same_host(first.cells[row], other->cells[row])
                                           : value_in(first, row).value_or(first.cells[row]) ==
                                                 value_in(*other, row).value_or(other->cells[row]);
        if (!is_same) return false;
      }
      return true;
    });
  }

  bool names_hosts() const {
    return field_.column == (field_.of_vms ? Column::kHost : Column::kName);
  }

  bool is_size() const {
    return field_.column == Column::kMemory || field_.column == Column::kAssigned;
  }

  std::optional<std::uint64_t> bytes_in(const std::string& cell, const std::string& unit) const {
    const Result<CellSize> size = size_in_cell(cell, unit, evidence_.has_decimal_comma);
    return size ? std::optional(size.value().bytes) : std::nullopt;
  }

  // Returns the same text for all spellings of a value, and nothing if the field cannot have it.
  std::optional<std::string> value_in(const ColumnCandidate& one, std::size_t row) const {
    const std::string& cell = one.cells[row];
    if (is_size()) {
      const std::optional<std::uint64_t> bytes = bytes_in(cell, one.unit);
      return bytes ? std::optional(exact_size(*bytes)) : std::nullopt;
    }
    if (field_.column == Column::kState) {
      const auto state = field_.of_vms ? vm_state_called(cell) : node_state_called(cell);
      return state ? std::optional<std::string>(state.value()) : std::nullopt;
    }
    if (field_.column == Column::kClustered || field_.column == Column::kMaintenance) {
      const Result<bool> truth = truth_in_cell(cell);
      return truth ? std::optional<std::string>(truth.value() ? "true" : "false") : std::nullopt;
    }
    // A cmdlet may report the computer by the name with which it was called.
    if (names_hosts() && (cell == "." || folded(cell) == "localhost")) return std::nullopt;
    return folded(cell);
  }

  // A few wrong cells are mistakes in the right column, which the inventory reports later.
  static bool holds_for_most(const ColumnCandidate& one,
                             const std::function<bool(std::size_t)>& test) {
    std::int64_t majority = 0;
    for (std::size_t row = 0; row < one.cells.size(); ++row) {
      if (!one.cells[row].empty()) majority += test(row) ? 1 : -1;
    }
    return majority > 0;
  }

  bool is_readable(const ColumnCandidate& one) const {
    return !holds_for_most(one, [&](std::size_t row) { return !value_in(one, row); });
  }

  bool lists_nodes(const ColumnCandidate& one) const {
    return holds_for_most(one, [&](std::size_t row) {
      return std::ranges::any_of(evidence_.nodes, [&](const std::string& node) {
        return is_same_host(node, one.cells[row]);
      });
    });
  }

  // Some tools call the name of the guest's operating system ComputerName or HostName.
  bool repeats_vm_names(const ColumnCandidate& one) const {
    return holds_for_most(one, [&](std::size_t row) {
      return row < evidence_.vm_names.size() &&
             is_same_host(evidence_.vm_names[row], one.cells[row]);
    });
  }

  // Returns true if another column has the same sizes in a smaller unit.
  bool is_rounded_copy(const ColumnCandidate& one) const {
    const std::uint64_t step = is_size() ? bytes_in("1", one.unit).value_or(0) : 0;
    return std::ranges::any_of(decision_.remaining, [&](const ColumnCandidate* exact) {
      if (bytes_in("1", exact->unit).value_or(0) >= step) return false;
      for (std::size_t row = 0; row < one.cells.size(); ++row) {
        const auto rounded = bytes_in(one.cells[row], one.unit);
        const auto bytes = bytes_in(exact->cells[row], exact->unit);
        if (!rounded || !bytes || *rounded >= *bytes + step || *bytes >= *rounded + step)
          return false;
      }
      return true;
    });
  }

  const CsvField& field_;
  const ColumnEvidence& evidence_;
  ColumnDecision decision_;
};

}  // namespace

const CsvField* csv_field(Column column, bool of_vms) {
  for (const CsvField& field : kCsvFields) {
    if (field.column == column && field.of_vms == of_vms) return &field;
  }
  return nullptr;
}

Result<std::vector<ColumnChoice>> parse_column_choices(const std::vector<std::string>& texts) {
  std::vector<ColumnChoice> choices;
  for (const std::string& text : texts) {
    const std::size_t equals = text.find('=');
    const std::string word = folded(text.substr(0, equals));
    const CsvField* const field = std::ranges::find(kCsvFields, word, &CsvField::word);
    const std::string title = equals == std::string::npos ? "" : text.substr(equals + 1);
    if (field == std::end(kCsvFields) || bare_word(title).empty()) {
      std::string words;
      for (const CsvField& one : kCsvFields)
        words.append(words.empty() ? "" : ", ").append(one.word);
      return Error{Code::kInvalidParameter,
                   "--column: \"" + shortened(text) + "\" does not name a field and a column.",
                   "Write it like --column host=Server. The fields are " + words + "."};
    }
    if (std::ranges::count(choices, field, &ColumnChoice::field) != 0) {
      return Error{Code::kInvalidParameter, "--column: The field " + word + " is given twice.",
                   "Choose one column for it."};
    }
    choices.push_back({field, title});
  }
  return choices;
}

ColumnDecision decide_column(const CsvField& field, const std::vector<ColumnCandidate>& candidates,
                             const ColumnEvidence& evidence) {
  return ColumnContest(field, candidates, evidence).decide();
}

}  // namespace failsim::whatif
