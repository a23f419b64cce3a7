#include "tools/backend/computer_records.h"

#include "cluster/base/units.h"
#include "node/journal/record_journal.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// The number of the node follows. Long records take several rows with the same key.
constexpr std::string_view kRecordsRow = "~records/";

}  // namespace

ComputerRecords read_computer_records(const ClusterDirectory& directory) {
  node::RecordJournal journal(directory.path());
  ComputerRecords all;
  for (const NodeId node : directory.nodes()) {
    const records::RecordSet set = must(journal.read(node));
    if (set.revision() != records::RecordSet().revision()) all[node] = set;
  }
  return all;
}

void replace_computer_records(const ClusterDirectory& directory, const ComputerRecords& all) {
  node::RecordJournal journal(directory.path());
  for (NodeId node = 1; node <= kLastNode; ++node) {
    if (!all.contains(node)) {
      remove_computer_records(directory, node);
    } else if (const auto error = journal.replace(node, all.at(node))) {
      fail(*error);
    }
  }
}

bool remove_computer_records(const ClusterDirectory& directory, NodeId node) {
  return must(node::RecordJournal(directory.path()).remove(node));
}

void add_backup_rows(Recovered& backup, const ComputerRecords& all) {
  for (const auto& [node, set] : all) {
    const std::string entry = set.encode_all();
    for (std::size_t at = 0; at < entry.size(); at += kMebibyte)
      backup.rows.push_back(
          {std::string(kRecordsRow) + std::to_string(node), entry.substr(at, kMebibyte)});
  }
}

ComputerRecords take_backup_rows(Recovered& backup) {
  const auto has_records = [](const RowChange& row) { return row.key.starts_with(kRecordsRow); };
  std::map<std::string, std::string> entries;
  for (const RowChange& row : backup.rows) {
    if (has_records(row)) entries[row.key.substr(kRecordsRow.size())] += *row.value;
  }
  std::erase_if(backup.rows, has_records);
  ComputerRecords all;
  for (const auto& [number, entry] : entries) {
    const Result<std::uint64_t> node = parse_count(number, 1, kLastNode);
    if (node && all[static_cast<NodeId>(node.value())].replay(entry)) continue;
    fail(Code::kInvalidData, "The records of a computer in the backup are damaged.",
         "Give a file that 'failsim backup' wrote.");
  }
  return all;
}

}  // namespace failsim::cli
