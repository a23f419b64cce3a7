#include "tools/analysis/sweep/report/source_lines.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "tools/base/file_text.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kMostQuotedScripts = 200;
constexpr std::uintmax_t kLargestQuotedScript = std::uintmax_t{4} << 20;
constexpr std::size_t kQuotedColumns = 160;

bool may_be_quoted(const fs::path& file, const fs::path& folder) {
  std::error_code absent;
  const fs::path real = fs::canonical(file, absent);
  if (absent || *real.lexically_relative(folder).begin() == "..") return false;
  const std::string extension = failsim::folded(real.extension().string());
  return (extension == ".ps1" || extension == ".psm1") && fs::is_regular_file(real, absent) &&
         fs::file_size(real, absent) <= kLargestQuotedScript && ::access(real.c_str(), R_OK) == 0;
}

// The scripts of a command are not checked before the run, so they may be invalid.
std::vector<std::string> script_lines(const std::string& bytes, const std::string& encoding) {
  const scenario::DecodedText decoded = scenario::decode_text(bytes, encoding);
  std::string text = decoded.problem ? bytes : decoded.text;
  std::ranges::replace(text, '\t', ' ');
  std::vector<std::string> lines;
  boost::split(lines, text, [](char c) { return c == '\n'; });
  return lines;
}

}  // namespace

SourceLines::SourceLines(std::vector<fs::path> folders, std::string encoding)
    : folders_(std::move(folders)), encoding_(std::move(encoding)) {
  for (fs::path& folder : folders_) folder = fs::weakly_canonical(fs::absolute(folder));
}

// The sandbox has the script under another path, so this seeks the longest suffix that exists.
SourceLines::Script SourceLines::load(const std::string& script) const {
  std::string suffix = script;
  std::ranges::replace(suffix, '\\', '/');
  while (true) {
    for (const fs::path& folder : folders_) {
      const fs::path file = folder / suffix;
      if (!may_be_quoted(file, folder)) continue;
      return {file.lexically_relative(folder).string(),
              script_lines(read_file(file).value_or(""), encoding_)};
    }
    const std::size_t slash = suffix.find('/');
    if (slash == std::string::npos) return {suffix, {}};
    suffix.erase(0, slash + 1);
  }
}

json::value SourceLines::describe(const Origin& origin) const {
  if (origin.line == 0) return nullptr;
  const std::lock_guard lock(mutex_);
  if (!scripts_.contains(origin.script)) {
    if (scripts_.size() == kMostQuotedScripts) scripts_.clear();
    scripts_.emplace(origin.script, load(origin.script));
  }
  const Script& script = scripts_.at(origin.script);
  const std::string source =
      origin.line <= script.lines.size() ? script.lines[origin.line - 1] : "";
  return {{"script", as_one_line(script.name)},
          {"line", origin.line},
          {"cmdlet", as_one_line(origin.cmdlet)},
          {"source", cut_to_columns(as_one_line(boost::trim_copy(source)), kQuotedColumns)}};
}

}  // namespace failsim::cli::sweep
