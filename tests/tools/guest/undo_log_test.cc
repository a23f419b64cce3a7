#include "tools/guest/disk/undo_log.h"

#include <cstring>
#include <set>

#include <gtest/gtest.h>

namespace failsim::cli::guest {
namespace {

constexpr FileId kFile = 10;
constexpr FileId kOtherFile = 11;
constexpr FileId kFolder = 2;
constexpr FileId kOtherFolder = 3;

// A file in memory whose changes go through a log.
struct LoggedFile {
  LoggedFile(std::string initial, std::optional<std::uint64_t> seed = std::nullopt)
      : log(seed), content(std::move(initial)) {}

  void write(std::uint64_t offset, const std::string& data) {
    const std::uint64_t size = content.size();
    const std::string pages = access().read(offset - offset % kDiskPageBytes, UINT32_MAX);
    access().write(offset, data);
    log.resize(kFile, size, content.size());
    log.overwrite(kFile, content.size(), offset, data, pages);
  }

  void truncate(std::uint64_t size) {
    const std::string former = std::exchange(content, content.substr(0, size));
    log.resize(kFile, former.size(), size);
    log.overwrite(kFile, size, size, std::string(former.size() - size, '\0'),
                  former.substr(size - size % kDiskPageBytes));
  }

  std::uint64_t crash() {
    UndoLog::Crash crash = log.crash();
    if (crash.contents.empty()) return 0;
    return crash.contents[0].second->crash(access(), crash.tearing ? &*crash.tearing : nullptr);
  }

  FileAccess access() {
    return {[this](std::uint64_t offset, std::uint64_t bytes) {
              return content.substr(std::min(offset, content.size()), bytes);
            },
            [this](std::uint64_t offset, std::string_view bytes) {
              content.resize(std::max(content.size(), offset + bytes.size()));
              content.replace(offset, bytes.size(), bytes);
            },
            [this](std::uint64_t size) { content.resize(size); }};
  }

  UndoLog log;
  std::string content;
};

NameChange creation(FileId file, FileId folder, const std::string& name, bool is_folder = false) {
  return {.file = file, .to = {folder, name}, .is_directory = is_folder, .is_new_file = true};
}

// Returns the most changes of names that any of some seeds undoes.
std::size_t most_names_undone(const std::function<void(UndoLog&)>& history) {
  std::size_t most = 0;
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    UndoLog log(seed);
    history(log);
    most = std::max(most, log.crash().names.size());
  }
  return most;
}

TEST(UndoLog, ACrashLosesEveryUnsyncedByteAndCountsThem) {
  LoggedFile file("durable");
  file.write(7, " synced");
  file.log.sync_file(kFile);
  file.write(0, "DUR");
  file.write(14, " and more");
  EXPECT_EQ(file.crash(), 12U);
  EXPECT_EQ(file.content, "durable synced");
}

TEST(UndoLog, ACrashUndoesATruncation) {
  const std::string initial = std::string(5000, 'a') + std::string(5000, '\0');
  LoggedFile file(initial);
  file.truncate(3);
  file.write(3, "new");
  EXPECT_EQ(file.crash(), 3U);
  EXPECT_EQ(file.content, initial);
}

TEST(UndoLog, ASeedTearsOnlyWholeUnsyncedSectorsAndAlwaysAlike) {
  const auto torn = [](std::uint64_t seed) {
    LoggedFile file(std::string(4096, 'o'), seed);
    file.write(1024, std::string(8192, 'n'));
    file.crash();
    return file.content;
  };
  std::set<std::string> results;
  bool has_hole = false;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    const std::string content = torn(seed);
    EXPECT_EQ(content, torn(seed));
    ASSERT_GE(content.size(), 4096U);
    for (std::size_t at = 0; at < content.size(); at += kSectorBytes) {
      const char first = content[at];
      EXPECT_EQ(content.substr(at, kSectorBytes), std::string(kSectorBytes, first));
      const char* const allowed = at < 1024 ? "o" : at < 4096 ? "on" : "n";
      EXPECT_TRUE(first == '\0' ? at >= 4096 && seed % 2 == 0
                                : std::strchr(allowed, first) != nullptr);
      has_hole = has_hole || first == '\0';
    }
    results.insert(content);
  }
  EXPECT_TRUE(has_hole);
  EXPECT_GT(results.size(), 20U);
}

TEST(UndoLog, AnotherWriterIsFoundByTheContentAlone) {
  LoggedFile file("0123456789");
  file.write(0, "a");
  EXPECT_TRUE(file.log.crash().contents[0].second->is_intact(file.access()));
  file.content[5] = 'X';
  EXPECT_FALSE(file.log.crash().contents[0].second->is_intact(file.access()));
  file.write(1, "b");
  EXPECT_NE(file.log.why_abandoned(kFile), nullptr);
  file.log.sync_file(kFile);
  EXPECT_EQ(file.log.why_abandoned(kFile), nullptr);
}

TEST(UndoLog, ChangesBecomeDurableAfterThirtySeconds) {
  LoggedFile file("");
  file.write(0, "old");
  file.log.advance(kWriteBackAfter);
  file.log.record(creation(kOtherFile, kFolder, "young"));
  EXPECT_TRUE(file.log.refers_to(kFile));
  file.log.advance(kMillisecond);
  EXPECT_EQ(file.log.take_released(), std::vector{kFile});
  EXPECT_EQ(file.log.crash().names.size(), 1U);
}

TEST(UndoLog, TheLimitsMakeTheOldestChangesDurable) {
  UndoLog log(std::nullopt);
  const std::string former(kMebibyte, 'o');
  const std::string data(kMebibyte, 'n');
  for (FileId file = 1; file <= kMostUndoBytes / kMebibyte; ++file)
    log.overwrite(file, kMebibyte, 0, data, former);
  EXPECT_FALSE(log.refers_to(1));
  EXPECT_TRUE(log.refers_to(10));

  log.sync_all();
  for (FileId file = 100; file < 100 + kMostUnsyncedFiles; ++file)
    log.record(creation(file, kFolder, std::to_string(file)));
  EXPECT_FALSE(log.refers_to(100));
  EXPECT_TRUE(log.refers_to(101));
}

TEST(UndoLog, WithoutASeedAnySyncMakesAllNamesDurable) {
  UndoLog log(std::nullopt);
  log.record(creation(kFile, kFolder, "a"));
  log.sync_file(kOtherFile);
  EXPECT_TRUE(log.is_empty());
}

TEST(UndoLog, WithASeedANameNeedsTheSyncOfItsDirectory) {
  EXPECT_EQ(1U, most_names_undone([](UndoLog& log) {
              log.record(creation(kFile, kFolder, "a"));
              log.sync_file(kFile);
              log.sync_directory(kOtherFolder);
            }));
}

TEST(UndoLog, ADurableNameTakesAlongWhatItBuildsOn) {
  EXPECT_EQ(1U, most_names_undone([](UndoLog& log) {
              log.record(creation(kOtherFolder, kFolder, "data", true));
              log.record(creation(kOtherFile, kFolder, "unrelated"));
              log.record(creation(kFile, kFolder, "draft"));
              log.record({kFile, {kFolder, "draft"}, {kOtherFolder, "final"}});
              log.sync_directory(kOtherFolder);
            }));
}

TEST(UndoLog, ATemporaryFileLeavesNothing) {
  LoggedFile file("");
  file.log.record(creation(kFile, kFolder, "scratch"));
  file.write(0, "data");
  file.log.record({.file = kFile, .from = {kFolder, "scratch"}});
  EXPECT_TRUE(file.log.is_empty());
}

}  // namespace
}  // namespace failsim::cli::guest
