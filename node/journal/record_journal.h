// Stores the records of a cluster's computers, each in the file `records` in its node's directory.
//
// All nodes share one machine, so any process of the cluster opens any computer's file. The file is
// a journal (storage/record_format.h) with one entry for each atomic write, and exists only after
// the first one. It is appended to or replaced, but never changed, so readers need no lock and read
// only what is new. Writers take turns through a lock that ends with its process. An entry that a
// crash has torn was never acknowledged, and is ignored. The class is thread-safe.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <string>

#include "cluster/base/ids.h"
#include "node/model/records/record_set.h"
#include "storage/posix_file.h"

namespace failsim::node {

class RecordJournal {
 public:
  using Edit = std::function<std::optional<Error>(records::RecordSet& set)>;

  explicit RecordJournal(std::string cluster_directory)
      : directory_(std::move(cluster_directory)) {}

  // The result has every write that any process has acknowledged.
  Result<records::RecordSet> read(NodeId node);
  // Stores what `edit` makes of the records, unless it fails. The result is durable.
  Result<records::RecordSet> write(NodeId node, const Edit& edit);
  // These also work on a damaged file. remove() returns false if there was no file.
  std::optional<Error> replace(NodeId node, const records::RecordSet& set);
  Result<bool> remove(NodeId node);

  std::string file_of(NodeId node) const { return folder_of(node) + "/records"; }

 private:
  // What has been read of one file.
  struct Position {
    // While the file is open, no other file can get its inode.
    std::shared_ptr<const FileDescriptor> file;
    std::uint64_t inode = 0;
    std::size_t bytes = 0;
    std::size_t first_entry_bytes = 0;
    bool is_torn = false;
    records::RecordSet set;
  };

  std::string folder_of(NodeId node) const;
  Result<Position> catch_up(NodeId node);
  Result<FileDescriptor> lock(NodeId node) const;
  std::optional<Error> rewrite(NodeId node, const records::RecordSet& set) const;

  const std::string directory_;
  std::mutex mutex_;
  std::map<NodeId, Position> positions_;
};

// Returns Auto, Manual or Disabled, for a backend that boots the computer.
Result<std::string> cluster_service_start_mode(const std::string& cluster_directory, NodeId node);

}  // namespace failsim::node
