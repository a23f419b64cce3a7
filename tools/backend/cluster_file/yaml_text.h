// Formats names and values for a cluster file, so that they read back as the same text.
#pragma once

#include <string>
#include <vector>

namespace failsim::whatif {

// Adds quotes, unless every YAML reader takes the text as it is.
std::string scalar(const std::string& text);
// Adds quotes unless the caller finds the characters plain, and the text is no word such as `no`.
std::string plain_or_quoted(const std::string& text, bool has_plain_syntax);
// Returns "[a, b]".
std::string sequence(std::vector<std::string> texts);
// Returns "name: {field, field}". Each field is "key: value".
std::string on_one_line(const std::string& name, const std::vector<std::string>& fields);

}  // namespace failsim::whatif
