// Quotes the lines of the user's scripts that a report names.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "tools/analysis/sweep/faults/request.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {

// An origin is whatever the program has sent. So only PowerShell files in the given folders are
// read, and a script cannot make the report quote a file from outside its sandbox.
class SourceLines {
 public:
  SourceLines(std::vector<fs::path> folders, std::string encoding);

  // Returns {script, line, cmdlet, source}, or null if the origin is empty. `source` is empty if
  // the line is not found. Several threads may call this at once.
  json::value describe(const Origin& origin) const;

 private:
  struct Script {
    std::string name;
    std::vector<std::string> lines;
  };
  Script load(const std::string& script) const;

  std::vector<fs::path> folders_;
  std::string encoding_;
  mutable std::mutex mutex_;
  mutable std::map<std::string, Script> scripts_;
};

}  // namespace failsim::cli::sweep
