#include "tools/backend/cluster_file/yaml_text.h"

#include <algorithm>
#include <string_view>

#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include "cluster/base/unicode.h"

namespace failsim::whatif {

std::string scalar(const std::string& text) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_plain = [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.' || c == ' ';
  };
  return plain_or_quoted(text, is_letter(text[0]) && std::ranges::all_of(text, is_plain));
}

// The emitter of yaml-cpp 0.7 does not fit: it leaves `no`, `1e3` and DEL as they are, and replaces
// noncharacters such as U+FFFF. A JSON string is also a YAML string.
std::string plain_or_quoted(const std::string& text, bool has_plain_syntax) {
  constexpr std::string_view kWords[] = {"",   "null", "true", "false", "yes",
                                         "no", "on",   "off",  "y",     "n"};
  if (has_plain_syntax && !text.ends_with(' ') && std::ranges::count(kWords, folded(text)) == 0)
    return text;
  // JSON leaves DEL and the C1 controls as they are, but YAML does not allow them.
  std::string quoted;
  for (const char c : boost::json::serialize(boost::json::value(text))) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_c1 = quoted.ends_with('\xC2') && byte >= 0x80 && byte <= 0x9F;
    if (is_c1) quoted.pop_back();
    const std::string same(1, c);
    quoted += is_c1 || byte == 0x7F ? "\\u00" + boost::algorithm::hex_lower(same) : same;
  }
  return quoted;
}

std::string sequence(std::vector<std::string> texts) {
  for (std::string& text : texts) text = scalar(text);
  return "[" + boost::join(texts, ", ") + "]";
}

std::string on_one_line(const std::string& name, const std::vector<std::string>& fields) {
  // YAML needs a longer key to be marked with a question mark.
  constexpr std::size_t kLongestImplicitKey = 1000;
  const std::string key = scalar(name);
  return (key.size() > kLongestImplicitKey ? "? " + key + "\n" : key) + ": {" +
         boost::join(fields, ", ") + "}";
}

}  // namespace failsim::whatif
