// Small files: read whole, replaced atomically.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace failsim::cli {

namespace fs = std::filesystem;

// Reads until the end of a file or a pipe. After an error, it returns nothing with errno set.
std::optional<std::string> read_to_end(int descriptor);

// Nothing if the file is not there; any other reason is a Failure.
std::optional<std::string> read_file(const fs::path& path);
// The same of a file that is believed: one that another user has made, or a link, is a Failure.
std::optional<std::string> read_own_file(const fs::path& path);

// Readers see the former content or the new one, never a part. For the owner alone.
void replace_file(const fs::path& path, std::string_view content);
// From now on, replace_file() does not wait for the disk. This is for a process whose files are
// worthless after a power failure.
void stop_syncing_files();

// Makes a directory one for its owner alone, with all that is in it: a link or a file of another user
// is a Failure.
void claim_directory(const fs::path& path);

void remove_file(const fs::path& path);  // it may be gone already

// The files below a directory whose names end so, by path; an unreadable one is a Failure.
std::vector<fs::path> files_below(const fs::path& directory, std::string_view extension);

void make_directories(const fs::path& path);  // those that are missing, for the owner only

// Random bytes of the kernel as lower-case hexadecimal digits.
std::string random_hex(std::size_t bytes);

// The last line of a text file that is not empty, for messages; empty if there is none.
std::string last_line(const fs::path& path);

}  // namespace failsim::cli
