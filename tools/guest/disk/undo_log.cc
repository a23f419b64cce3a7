#include "tools/guest/disk/undo_log.h"

#include <algorithm>
#include <set>

namespace failsim::cli::guest {
namespace {

std::set<FileId> files_in(const NameChange& change) {
  std::set<FileId> files = {change.file, change.replaced, change.from.directory,
                            change.to.directory};
  files.erase(kNoFile);
  return files;
}

}  // namespace

void UndoLog::overwrite(FileId file, std::uint64_t size, std::uint64_t offset,
                        std::string_view data, std::string_view pages) {
  File& changed = changed_file(file, size);
  if (!changed.why_abandoned.empty()) return;
  memory_bytes_ -= changed.content->memory_bytes();
  const bool is_own = changed.content->overwrite(offset, data, pages);
  memory_bytes_ += changed.content->memory_bytes();
  if (!is_own) abandon(file, "another process has changed it");
  keep_limits();
}

void UndoLog::resize(FileId file, std::uint64_t size, std::uint64_t new_size) {
  changed_file(file, size).content->resize(new_size);
  keep_limits();
}

UndoLog::File& UndoLog::changed_file(FileId file, std::uint64_t size) {
  File& changed = files_[file];
  if (changed.content) return changed;
  changed.content.emplace(size);
  changed.age = {++last_order_, now_};
  contents_[last_order_] = file;
  return changed;
}

void UndoLog::record(NameChange change) {
  if (cancel_creation(change)) return;
  for (const FileId file : files_in(change)) ++files_[file].names;
  names_.emplace_back(Age{++last_order_, now_}, std::move(change));
  keep_limits();
}

// A temporary file would otherwise keep its space, only to be restored and removed again.
bool UndoLog::cancel_creation(const NameChange& removal) {
  const auto file = files_.find(removal.file);
  if (removal.to || file == files_.end() || file->second.names != 1 ||
      !file->second.why_abandoned.empty())
    return false;
  const auto creation = std::find_if(names_.rbegin(), names_.rend(), [&removal](const auto& one) {
    return one.second.file == removal.file;
  });
  if (creation == names_.rend() || !creation->second.is_new_file ||
      creation->second.to != removal.from)
    return false;
  write_back(removal.file);
  commit(std::prev(creation.base()));
  return true;
}

void UndoLog::abandon(FileId file, std::string why) {
  const auto found = files_.find(file);
  if (found != files_.end() && found->second.why_abandoned.empty())
    found->second.why_abandoned = std::move(why);
}

const std::string* UndoLog::why_abandoned(FileId file) const {
  const auto found = files_.find(file);
  if (found == files_.end() || found->second.why_abandoned.empty()) return nullptr;
  return &found->second.why_abandoned;
}

void UndoLog::sync_file(FileId file) {
  write_back(file);
  if (!seed_) sync_names();
}

void UndoLog::sync_names() {
  while (!names_.empty()) commit(names_.begin());
}

// A durable change takes along the earlier ones on which it builds: those of the same names, files
// and directories. A directory that has moved or is gone may build on any of them.
void UndoLog::sync_directory(FileId directory) {
  std::set<FileId> files = {directory};
  std::set<Name> names;
  bool takes_all = !seed_;
  for (auto next = names_.end(); next != names_.begin();) {
    const NameChange& change = (--next)->second;
    if (!takes_all && change.from.directory != directory && change.to.directory != directory &&
        !files.contains(change.file) && !files.contains(change.replaced) &&
        !names.contains(change.from) && !names.contains(change.to))
      continue;
    takes_all = takes_all || (change.is_directory && change.from) || change.is_exchange;
    if (!takes_all) {
      files.merge(files_in(change));
      names.insert({change.from, change.to});
      names.erase(Name());
    }
    next = commit(next);
  }
}

void UndoLog::sync_all() {
  while (commit_oldest()) {
  }
}

void UndoLog::write_back(FileId file) {
  const auto found = files_.find(file);
  if (found == files_.end() || !found->second.content) return;
  memory_bytes_ -= found->second.content->memory_bytes();
  found->second.content.reset();
  contents_.erase(found->second.age.order);
  release_if_unused(file);
}

void UndoLog::advance(Duration time) {
  now_ += time;
  while (commit_oldest(now_ - kWriteBackAfter - 1)) {
  }
}

UndoLog::Names::iterator UndoLog::commit(Names::iterator change) {
  for (const FileId file : files_in(change->second)) {
    --files_.at(file).names;
    release_if_unused(file);
  }
  return names_.erase(change);
}

void UndoLog::release_if_unused(FileId file) {
  if (files_.at(file).names != 0 || files_.at(file).content) return;
  files_.erase(file);
  released_.push_back(file);
}

bool UndoLog::commit_oldest(Time latest) {
  const File* const file = contents_.empty() ? nullptr : &files_.at(contents_.begin()->second);
  if (!names_.empty() && (file == nullptr || names_.front().first.order < file->age.order)) {
    if (names_.front().first.since > latest) return false;
    commit(names_.begin());
    return true;
  }
  if (file == nullptr || file->age.since > latest) return false;
  write_back(contents_.begin()->second);
  return true;
}

void UndoLog::keep_limits() {
  while (memory_bytes_ > kMostUndoBytes || files_.size() > kMostUnsyncedFiles ||
         names_.size() > kMostUnsyncedNames)
    commit_oldest();
}

// With a seed, the file system may have committed its journal up to any point.
UndoLog::Crash UndoLog::crash() const {
  Crash crash;
  for (const auto& [order, file] : contents_)
    crash.contents.emplace_back(file, &*files_.at(file).content);
  for (auto change = names_.rbegin(); change != names_.rend(); ++change)
    crash.names.push_back(change->second);
  if (!seed_) return crash;
  Random& random = crash.tearing.emplace(Tearing{Random(*seed_), *seed_ % 2 == 0}).random;
  const std::uint64_t choice = random.below(3);
  if (choice != 0) crash.names.resize(choice == 1 ? 0 : random.below(names_.size() + 1));
  return crash;
}

}  // namespace failsim::cli::guest
