// Keeps passwords out of everything that `failsim run` and `failsim fault sweep` write.
//
// A text is secret once it is known to be a password, for example because it has answered a
// password prompt. The answer to a prompt is public only once the program has displayed it. An
// answer that is neither may be the password of a prompt that no run has reached, so it is not
// shown.
#pragma once

#include <cstddef>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli::sweep {

// This placeholder needs no escaping in a shell, in JSON or in HTML.
inline constexpr char kRedacted[] = "__REDACTED__";

// Returns true if the prompt has a word such as "password".
bool mentions_secret(std::string_view prompt);

// One object serves all runs of a sweep. Any thread may call its methods.
class Secrets {
 public:
  void add(const std::string& secret);
  // Adds the values of arguments such as `-Password VALUE` and `ansible_password=VALUE`.
  void add_from_arguments(const std::vector<std::string>& arguments);
  bool contains(const std::string& text) const;

  // A secret stays secret, whether it is added before or after this call.
  void declare_public(const std::string& text);
  bool is_public(const std::string& text) const;

  // Overwrites the secrets in the program's own text with asterisks, which keeps every offset. The
  // first `from` bytes have been masked before. Returns the length of the part that is final: the
  // rest may be the beginning of a secret.
  std::size_t mask(std::string& text, std::size_t from = 0) const;

  // Replaces a secret that is the whole argument, or its part after the first equals sign.
  std::string redacted_argument(const std::string& argument) const;
  // These replace the secrets in a file or a result, also in their escaped forms. They skip a
  // secret that could be one of failsim's own words or numbers, such as "pass".
  std::string redacted_text(std::string text) const;
  json::object redacted(json::object object) const;

 private:
  void redact(json::value& value) const;

  mutable std::mutex mutex_;  // This guards the members below.
  std::set<std::string> secrets_;
  std::set<std::string> public_;
  std::vector<std::string> written_forms_;  // The longest comes first.
};

}  // namespace failsim::cli::sweep
