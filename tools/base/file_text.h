// Decodes a text file that a person or a Windows program has saved: a scenario, a cluster file, a
// CSV inventory or a script.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/base/problem.h"

namespace failsim::scenario {

inline constexpr const char* kDefaultEncoding = "UTF-8";

// This is the value of --encoding. It is empty for a file to which that option does not apply.
using Encoding = std::optional<std::string>;

struct DecodedText {
  std::string text;  // It is empty if there is a problem.
  std::optional<Problem> problem;
};

// Returns UTF-8 without a byte order mark, in which every line ends with '\n'. The mark names the
// encoding of the bytes. Without a mark, `encoding` does, and otherwise they must be UTF-8.
DecodedText decode_text(std::string_view bytes, const Encoding& encoding = {});

// Does the same for a file that PowerShell reads. It keeps the line endings, and returns a valid
// file with a byte order mark as it is.
DecodedText decode_script(std::string_view bytes, const Encoding& encoding);

// Returns true for the extensions of PowerShell code: .ps1, .psm1 and .psd1.
bool is_script_name(std::string_view file);

bool is_encoding(const std::string& name);

struct Recoded {
  std::string bytes;
  bool is_complete = true;
};

// Converts between two encodings of iconv, and returns nothing if one is unknown. It writes
// `replacement` for what it cannot convert. If that is empty, it stops there instead.
std::optional<Recoded> recode(std::string_view bytes, const std::string& from,
                              const std::string& to, std::string_view replacement = {});

}  // namespace failsim::scenario
