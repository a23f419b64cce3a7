#include "tools/analysis/sweep/secrets.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include <boost/algorithm/string/replace.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "node/base/markup.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::array<std::string_view, 10> kWordsForSecrets = {
    "password", "passwd", "passphrase", "passwort", "kennwort",
    "secret",   "token",  "apikey",     "api-key",  "api key"};
// A shorter text occurs by chance, and the gaps that it left would reveal it.
constexpr std::size_t kShortestMaskedSecret = 4;

bool is_name_of_secret(const std::string& name) {
  const std::string lower = failsim::folded(name);
  return std::ranges::any_of(kWordsForSecrets,
                             [&lower](std::string_view word) { return lower.ends_with(word); });
}

// Replacing a number, a key or a keyword would damage a report.
bool could_be_own_word(const std::string& secret) {
  constexpr std::size_t kShortestDistinctive = 6;
  constexpr std::size_t kLongestOwnWord = 12;
  const auto has_only = [&secret](const char* characters) {
    return secret.find_first_not_of(characters) == std::string::npos;
  };
  return secret.size() < kShortestDistinctive || has_only("0123456789") ||
         (secret.size() <= kLongestOwnWord && has_only("abcdefghijklmnopqrstuvwxyz"));
}

// A report escapes a text up to twice, for example as the JSON body of a request within a page.
std::set<std::string> written_forms_of(const std::string& secret) {
  std::set<std::string> forms = {secret};
  for (int depth = 0; depth < 2; ++depth) {
    std::set<std::string> escaped;
    for (const std::string& form : forms) {
      const std::string quoted = json::serialize(json::string(form));
      escaped.insert({quoted.substr(1, quoted.size() - 2), as_markup(form),
                      boost::replace_all_copy(form, "'", "'\\''")});
    }
    forms.merge(escaped);
  }
  return forms;
}

}  // namespace

bool mentions_secret(std::string_view prompt) {
  const std::string lower = failsim::folded(prompt);
  return std::ranges::any_of(kWordsForSecrets, [&lower](std::string_view word) {
    return lower.find(word) != std::string::npos;
  });
}

void Secrets::add(const std::string& secret) {
  const std::lock_guard lock(mutex_);
  if (secret.empty() || !secrets_.insert(secret).second || could_be_own_word(secret)) return;
  for (const std::string& form : written_forms_of(secret)) written_forms_.push_back(form);
  std::ranges::sort(written_forms_, std::greater(),
                    [](const std::string& form) { return form.size(); });
}

void Secrets::add_from_arguments(const std::vector<std::string>& arguments) {
  bool follows_name = false;
  for (const std::string& argument : arguments) {
    const bool is_option = argument.starts_with('-');
    const std::size_t equals = argument.find('=');
    // An argument with white space may be the whole script of `sh -c`.
    const bool is_one_word = argument.find_first_of(" \t\n") == std::string::npos;
    if (follows_name && !is_option) {
      add(argument);
    } else if (equals != std::string::npos && (is_option || is_one_word) &&
               is_name_of_secret(argument.substr(0, equals))) {
      add(argument.substr(equals + 1));
    }
    follows_name = is_option && equals == std::string::npos && is_name_of_secret(argument);
  }
}

bool Secrets::contains(const std::string& text) const {
  const std::lock_guard lock(mutex_);
  return secrets_.contains(text);
}

void Secrets::declare_public(const std::string& text) {
  const std::lock_guard lock(mutex_);
  public_.insert(text);
}

bool Secrets::is_public(const std::string& text) const {
  const std::lock_guard lock(mutex_);
  return public_.contains(text) && !secrets_.contains(text);
}

std::size_t Secrets::mask(std::string& text, std::size_t from) const {
  const std::lock_guard lock(mutex_);
  std::size_t unfinished = 0;
  // In this order, a secret is masked before another one that is its beginning.
  for (auto secret = secrets_.rbegin(); secret != secrets_.rend(); ++secret) {
    const std::size_t length = secret->size();
    if (length < kShortestMaskedSecret) continue;
    for (std::size_t at = text.find(*secret, from - std::min(from, length - 1));
         at != std::string::npos; at = text.find(*secret, at + length))
      text.replace(at, length, length, '*');
    for (std::size_t part = length - 1; part > unfinished; --part) {
      if (text.ends_with(std::string_view(*secret).substr(0, part))) {
        unfinished = part;
        break;
      }
    }
  }
  return text.size() - unfinished;
}

std::string Secrets::redacted_argument(const std::string& argument) const {
  if (contains(argument)) return kRedacted;
  const std::size_t value = argument.find('=') + 1;
  return contains(argument.substr(value)) ? argument.substr(0, value) + kRedacted : argument;
}

std::string Secrets::redacted_text(std::string text) const {
  const std::lock_guard lock(mutex_);
  for (const std::string& form : written_forms_) {
    for (std::size_t at = text.find(form); at != std::string::npos;
         at = text.find(form, at + std::string_view(kRedacted).size()))
      text.replace(at, form.size(), kRedacted);
  }
  return text;
}

json::object Secrets::redacted(json::object object) const {
  for (auto& field : object) redact(field.value());
  return object;
}

void Secrets::redact(json::value& value) const {
  if (json::string* text = value.if_string()) {
    *text = redacted_text(std::string(*text));
  } else if (json::array* items = value.if_array()) {
    for (json::value& item : *items) redact(item);
  } else if (json::object* fields = value.if_object()) {
    for (auto& field : *fields) redact(field.value());
  }
}

}  // namespace failsim::cli::sweep
