#include "node/guard/secret.h"

#include <filesystem>
#include <fstream>
#include <string>

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/temporary_directory.h"

namespace failsim::node {
namespace {

class SecretTest : public testing::Test {
 protected:
  std::string file() const { return directory_.path() + "/secret"; }
  // The sentence that refuses it; empty if it is taken.
  std::string refusal() const {
    const auto secret = open_secret(directory_.path());
    return secret ? "" : secret.error().message;
  }

  TemporaryDirectory directory_;
};

TEST_F(SecretTest, IsMadeOnceForItsOwnerAlone) {
  const auto first = open_secret(directory_.path());
  ASSERT_TRUE(first) << first.error().message;
  EXPECT_EQ(first.value().key.size(), 32u);
  struct stat found = {};
  ASSERT_EQ(::stat(file().c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777u, 0600u);
  EXPECT_EQ(open_secret(directory_.path()).value().key, first.value().key);
}

TEST_F(SecretTest, ThatOthersMayReadIsNone) {
  ASSERT_TRUE(open_secret(directory_.path()));
  ASSERT_EQ(::chmod(file().c_str(), 0644), 0);
  EXPECT_NE(refusal().find("other users may read it"), std::string::npos);
}

TEST_F(SecretTest, ALinkIsNotFollowed) {
  std::ofstream(directory_.path() + "/elsewhere") << std::string(32, 'x');
  std::filesystem::create_symlink(directory_.path() + "/elsewhere", file());
  EXPECT_NE(refusal().find("it is a symbolic link"), std::string::npos);
}

TEST_F(SecretTest, ACutOneIsRefused) {
  std::ofstream(file()) << "short";
  ASSERT_EQ(::chmod(file().c_str(), 0600), 0);
  EXPECT_NE(refusal().find("it is truncated"), std::string::npos);
}

TEST_F(SecretTest, OfAnotherUserIsRefused) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can give a file away";
  ASSERT_TRUE(open_secret(directory_.path()));
  ASSERT_EQ(::chown(file().c_str(), 65534, 65534), 0);
  EXPECT_NE(refusal().find("it belongs to another user"), std::string::npos);
}

}  // namespace
}  // namespace failsim::node
