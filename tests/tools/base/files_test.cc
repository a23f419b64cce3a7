#include "tools/base/files.h"

#include <gtest/gtest.h>

#include "node/runtime/node_files.h"
#include "storage/posix_file.h"
#include "tests/temporary_directory.h"
#include "tools/base/errors.h"

namespace failsim {
namespace {

TEST(ReplacingAFile, LeavesNoDraftIfItFails) {
  const TemporaryDirectory folder;
  const std::string path = folder / "taken";
  cli::make_directories(path);  // A file cannot replace a folder.
  const auto entries = [&folder] {
    return std::distance(cli::fs::directory_iterator(folder.path()), {});
  };
  EXPECT_THROW(cli::replace_file(path, "text"), cli::Failure);
  EXPECT_EQ(entries(), 1);
  EXPECT_TRUE(failsim::replace_file(path, "text").has_value());
  EXPECT_EQ(entries(), 1);
  EXPECT_TRUE(node::write_file_atomically(path, "text").has_value());
  EXPECT_EQ(entries(), 1);
}

}  // namespace
}  // namespace failsim
