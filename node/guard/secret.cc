#include "node/guard/secret.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <optional>

#include <fcntl.h>
#include <openssl/rand.h>
#include <sys/stat.h>
#include <unistd.h>

#include "storage/posix_file.h"

namespace failsim::node {
namespace {

constexpr std::size_t kSecretBytes = 32;

Error unusable(const std::string& path, const std::string& why) {
  return {Code::kAccessDenied,
          "The secret of the cluster, " + path + ", cannot be used: " + why + ".",
          "Check the permissions of its directory, or create your own cluster with: failsim up"};
}

// Nothing if there is no such file.
Result<std::optional<Secret>> read_secret(const std::string& path) {
  const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
  if (file.get() < 0 && errno == ENOENT) return std::optional<Secret>();
  if (file.get() < 0)
    return unusable(path, errno == ELOOP ? "it is a symbolic link" : std::strerror(errno));
  struct stat found = {};
  if (::fstat(file.get(), &found) != 0) return unusable(path, std::strerror(errno));
  if (!S_ISREG(found.st_mode)) return unusable(path, "it is not a regular file");
  if (found.st_uid != ::geteuid()) return unusable(path, "it belongs to another user");
  if ((found.st_mode & 077) != 0) return unusable(path, "other users may read it");
  std::array<char, kSecretBytes> key;
  if (::read(file.get(), key.data(), key.size()) != static_cast<ssize_t>(key.size())) {
    return unusable(path, "it is truncated");
  }
  return std::optional(Secret{{key.data(), key.size()}});
}

}  // namespace

Result<Secret> open_secret(const std::string& cluster_directory) {
  const std::string path = cluster_directory + "/secret";
  Result<std::optional<Secret>> found = read_secret(path);
  if (!found) return found.error();
  if (found.value()) return *found.value();

  std::array<unsigned char, kSecretBytes> key;
  if (RAND_bytes(key.data(), key.size()) != 1)
    return unusable(path, "random numbers cannot be generated");
  // Whole before it has its name, which the first one gives.
  const std::string draft = path + ".new-" + std::to_string(::getpid());
  const FileDescriptor file(
      ::open(draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600));
  const bool is_written =
      file.get() >= 0 &&
      ::write(file.get(), key.data(), key.size()) == static_cast<ssize_t>(key.size()) &&
      ::fsync(file.get()) == 0 && (::link(draft.c_str(), path.c_str()) == 0 || errno == EEXIST);
  const int reason = errno;
  ::unlink(draft.c_str());
  if (!is_written) return unusable(path, std::strerror(reason));
  found = read_secret(path);
  if (!found) return found.error();
  if (!found.value()) return unusable(path, "it was removed");
  return *found.value();
}

}  // namespace failsim::node
