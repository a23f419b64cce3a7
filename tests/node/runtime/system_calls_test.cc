#include "node/base/system_calls.h"

#include <vector>

#include <gtest/gtest.h>

#include "storage/posix_file.h"

namespace failsim {
namespace {

TEST(Descriptors, AreAllVisitedAlthoughOneReadCannotListThem) {
  constexpr int kLowest = 500;
  std::vector<FileDescriptor> copies;
  std::vector<int> expected;
  while (copies.size() < 300) {
    expected.push_back(copies.emplace_back(::fcntl(STDERR_FILENO, F_DUPFD, kLowest)).get());
  }
  std::vector<int> visited;
  for_each_descriptor(kLowest, [&visited](int descriptor) { visited.push_back(descriptor); });
  EXPECT_EQ(visited, expected);
}

}  // namespace
}  // namespace failsim
