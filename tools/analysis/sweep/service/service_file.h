// The file of --service, which describes services, a workload and a check.
// docs/reference/services.md has its format.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/time.h"
#include "tools/base/problem.h"

namespace failsim::cli::sweep {

inline constexpr std::size_t kMostServices = 16;
inline constexpr std::size_t kLongestServiceFile = std::size_t{1} << 20;

// A line for sh has become "sh", "-c" and that line. It is empty if the file has no such command.
using Command = std::vector<std::string>;

struct Service {
  std::string name;
  Command setup = {};
  Command command = {};
  Command healthcheck = {};
};

struct ServiceFile {
  std::filesystem::path path;  // The path is as it was typed.
  std::vector<Service> services;
  Command workload;
  Command check;
  std::optional<Duration> max_unavailable;
};

// The result is valid only if `problems` stays empty.
ServiceFile parse_service_file(std::string_view bytes, std::vector<scenario::Problem>& problems);
// Throws a usage error with every problem.
ServiceFile read_service_file(const std::filesystem::path& path);

// Replaces each "{address:NAME}" with what `address_of` returns, and "{address}" with what it
// returns for an empty name.
std::string with_addresses(const std::string& word,
                           const std::function<std::string(const std::string&)>& address_of);

}  // namespace failsim::cli::sweep
