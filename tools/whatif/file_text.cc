#include "tools/whatif/file_text.h"

#include <algorithm>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/property/utf16.h"
#include "tools/whatif/cluster_file.h"

namespace failsim::whatif {
namespace {

// The first character of such a file is one of ASCII, so UTF-16 shows without its mark, too.
Result<std::string> as_utf8(std::string bytes) {
  const bool is_big = bytes.starts_with("\xFE\xFF") || (bytes.size() > 1 && bytes[0] == '\0');
  const bool is_little = bytes.starts_with("\xFF\xFE") || (bytes.size() > 1 && bytes[1] == '\0');
  for (std::size_t at = 0; is_big && at + 1 < bytes.size(); at += 2) {
    std::swap(bytes[at], bytes[at + 1]);
  }
  if (is_big || is_little) return utf8_of_utf16le(bytes);
  return bytes;
}

}  // namespace

std::optional<scenario::Problem> decode_text(std::string_view bytes, std::string& text) {
  const std::string next = "Save it as UTF-8.";
  if (bytes.size() > kLongestClusterFile) {
    return {{{}, "A cluster file can have " + show_size(kLongestClusterFile) + " at most.", ""}};
  }
  const Result<std::string> whole = as_utf8(std::string(bytes));
  if (!whole) return {{{}, "The file starts as UTF-16 but is not valid UTF-16.", next}};
  std::string_view rest = whole.value();
  if (rest.starts_with("\xEF\xBB\xBF")) rest.remove_prefix(3);
  for (std::uint32_t number = 1; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    if (!characters_in(line) || line.find('\0') != std::string_view::npos) {
      return {{{number, 1}, "This line is neither UTF-8 nor UTF-16.", next}};
    }
    text.append(line).push_back('\n');
    rest.remove_prefix(line.size());
    rest.remove_prefix(std::min<std::size_t>(rest.size(), rest.starts_with("\r\n") ? 2 : 1));
  }
  return std::nullopt;
}

}  // namespace failsim::whatif
