#include "tools/windows/gateway/shell/path_translation.h"

#include <algorithm>
#include <cctype>
#include <climits>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <strings.h>
#include <unistd.h>

namespace failsim::remote {
namespace {

// The administrative shares of a node besides its drives, and their folders.
constexpr std::pair<const char*, const char*> kShares[] = {{"admin$", "C/Windows"},
                                                           {"clusterstorage$", "C/ClusterStorage"}};

bool exists(const std::string& path) {
  return ::faccessat(AT_FDCWD, path.c_str(), F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

// Returns the entry of the folder that differs from `name` only in letter case, or else `name`.
std::string spelling_in(const std::string& path, std::string name) {
  DIR* const folder = exists(path + "/" + name) ? nullptr : open_folder(path.c_str());
  if (folder == nullptr) return name;
  while (const dirent* const entry = ::readdir(folder)) {
    if (::strcasecmp(entry->d_name, name.c_str()) != 0) continue;
    name = entry->d_name;
    break;
  }
  ::closedir(folder);
  return name;
}

// Removes the first name from the path, and returns it.
std::string take_name(std::string_view& path) {
  path.remove_prefix(std::min(path.find_first_not_of("/\\"), path.size()));
  const std::string_view name = path.substr(0, path.find_first_of("/\\"));
  path.remove_prefix(name.size());
  return std::string(name);
}

// .NET takes C:\x and \\NODE\C$\x for relative paths, and puts the current directory before them.
// So a drive or a share starts the path again wherever it appears. Returns its folder on the
// account's disk, or an empty string for any other name.
std::string folder_on_drive(const std::string& name) {
  const int letter = std::toupper(static_cast<unsigned char>(name[0]));
  if (name.size() == 2 && letter >= 'A' && letter <= 'Z' && (name[1] == ':' || name[1] == '$'))
    return {static_cast<char>(letter)};
  for (const auto& [share, folder] : kShares) {
    if (::strcasecmp(name.c_str(), share) == 0) return folder;
  }
  return "";
}

// PowerShell turns \\NODE\C$ into an absolute path. DriveInfo and the target of a link keep C:\.
bool is_on_disk(std::string_view path) {
  const bool is_absolute = path.starts_with('/');
  const std::string first = take_name(path);
  if (!is_absolute) return first.ends_with(':') && !folder_on_drive(first).empty();
  return "/" + first == kSandboxDisk ||
         (!exists("/" + first) && !folder_on_drive(take_name(path)).empty());
}

}  // namespace

DIR* open_folder(const char* path) {
  const int descriptor = ::openat(AT_FDCWD, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return nullptr;
  DIR* const folder = ::fdopendir(descriptor);
  if (folder == nullptr) ::close(descriptor);
  return folder;
}

std::string translated(std::string_view path, bool keeps_name) {
  if (path.size() >= PATH_MAX || !is_on_disk(path)) return std::string(path);
  std::string result;
  for (std::string name = take_name(path); !name.empty(); name = take_name(path)) {
    if (const std::string folder = folder_on_drive(name); !folder.empty()) {
      result = std::string(kSandboxDisk) + "/" + spelling_in(kSandboxDisk, folder);
    } else {
      result += "/" + (keeps_name && path.empty() ? name : spelling_in(result, name));
    }
  }
  return result;
}

bool has_forbidden_name(std::string_view path) {
  const auto is_forbidden = [](unsigned char one) {
    return one < ' ' || std::strchr("<>:\"|?*", one) != nullptr;
  };
  return is_on_disk(path) && std::ranges::any_of(path, is_forbidden);
}

}  // namespace failsim::remote
