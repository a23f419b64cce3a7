#include "tools/remote/wmi/wql.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <optional>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/remote/text.h"

namespace failsim::remote {
namespace {

constexpr int kDeepestCondition = 32;

using Test = Condition::Kind;

Condition negated(Condition condition) {
  return {Test::kNot, "", "", {std::move(condition)}};
}

// What it cannot read is thrown as an Error.
class QueryReader {
 public:
  explicit QueryReader(std::string_view text) : rest_(trimmed(text)) {}

  Query query() {
    Query query;
    expect("SELECT");
    if (!takes("*")) {
      do {
        query.selected.push_back(word("the name of a property"));
      } while (takes(","));
    }
    expect("FROM");
    query.class_name = word("the name of a class");
    if (takes("WHERE")) query.condition = any(0);
    if (!rest_.empty()) refuse("the end");
    return query;
  }

 private:
  [[noreturn]] void refuse(std::string_view wanted) const {
    throw Error{Code::kInvalidParameter,
                "The query has " + (rest_.empty() ? "its end" : "\"" + shortened(rest_) + "\"") +
                    " where " + std::string(wanted) + " is expected.",
                "Write it as SELECT * FROM CLASS WHERE Name = 'text'."};
  }

  std::size_t word_length() const {
    const auto end = std::find_if(rest_.begin(), rest_.end(), [](char c) {
      return std::isalnum(static_cast<unsigned char>(c)) == 0 && c != '_' && c != '.' && c != '-';
    });
    return static_cast<std::size_t>(end - rest_.begin());
  }

  void skip(std::size_t length) { rest_ = trimmed(rest_.substr(length)); }

  bool takes(std::string_view token) {
    const bool is_word = std::isalpha(static_cast<unsigned char>(token.front())) != 0;
    if (!is_same_word(rest_.substr(0, is_word ? word_length() : token.size()), token)) return false;
    skip(token.size());
    return true;
  }

  void expect(std::string_view token) {
    if (!takes(token)) refuse(token);
  }

  std::string word(std::string_view what) {
    std::string found(rest_.substr(0, word_length()));
    if (found.empty()) refuse(what);
    skip(found.size());
    return found;
  }

  std::string constant() {
    if (!rest_.starts_with('\'') && !rest_.starts_with('"')) {
      const std::string_view bare = rest_.substr(0, word_length());
      const bool is_number = bare.find_first_not_of("-0123456789") == bare.npos;
      if (!is_number && !is_same_word(bare, "TRUE") && !is_same_word(bare, "FALSE")) {
        refuse("a number or a quoted string");
      }
      return word("a number or a quoted string");
    }
    std::string text;
    for (std::size_t i = 1; i < rest_.size(); ++i) {
      if (rest_[i] == rest_.front()) {
        skip(i + 1);
        return text;
      }
      if (rest_[i] == '\\' && i + 1 < rest_.size()) ++i;
      text += rest_[i];
    }
    refuse("a string with a closing quote");
  }

  Condition any(int depth) {
    Condition one{Test::kAny};
    do {
      Condition& all = one.parts.emplace_back();
      do {
        all.parts.push_back(single(depth));
      } while (takes("AND"));
    } while (takes("OR"));
    return one;
  }

  Condition single(int depth) {
    if (depth > kDeepestCondition) refuse("a condition with fewer parentheses");
    if (takes("NOT")) return negated(single(depth + 1));
    if (!takes("(")) return comparison(word("the name of a property"));
    Condition inner = any(depth + 1);
    expect(")");
    return inner;
  }

  Condition comparison(const std::string& name) {
    const auto with = [&](Test test) -> Condition {
      if (test == Test::kEqual && takes("NULL")) return {Test::kIsNull, name};
      return {test, name, constant()};
    };
    const auto or_equal = [&](Test test) -> Condition {
      const Condition first = with(test);
      return {Test::kAny, "", "", {first, {Test::kEqual, name, first.constant}}};
    };
    if (takes("<>") || takes("!=")) return negated(with(Test::kEqual));
    if (takes("<=")) return or_equal(Test::kLess);
    if (takes(">=")) return or_equal(Test::kGreater);
    if (takes("<")) return with(Test::kLess);
    if (takes(">")) return with(Test::kGreater);
    if (takes("=")) return with(Test::kEqual);
    const bool asks_for_null = takes("IS");
    const bool is_negated = takes("NOT");
    expect(asks_for_null ? "NULL" : "LIKE");
    Condition plain = asks_for_null ? Condition{Test::kIsNull, name} : with(Test::kLike);
    return is_negated ? negated(std::move(plain)) : plain;
  }

  std::string_view rest_;
};

// Of the first character of a text that is not empty, in UTF-8.
std::size_t first_bytes(std::string_view text) {
  std::size_t bytes = 1;
  while (bytes < text.size() && (text[bytes] & 0xC0) == 0x80) ++bytes;
  return bytes;
}

// Whether "abc", "a-f" or "^abc" has the character.
bool is_in_set(std::string_view set, std::string_view character) {
  const bool is_negated = set.starts_with('^');
  if (is_negated) set.remove_prefix(1);
  while (!set.empty()) {
    const std::string_view low = set.substr(0, first_bytes(set));
    std::string_view high = low;
    set.remove_prefix(low.size());
    if (set.size() > 1 && set.front() == '-') {
      high = set.substr(1, first_bytes(set.substr(1)));
      set.remove_prefix(1 + high.size());
    }
    if (low <= character && character <= high) return !is_negated;
  }
  return is_negated;
}

// Takes one character from the text and what stands for it from the pattern, if they agree.
bool take_like(std::string_view& text, std::string_view& pattern) {
  if (pattern.empty()) return false;
  const std::string_view character = text.substr(0, first_bytes(text));
  const std::size_t end = pattern.front() == '[' ? pattern.find(']', 2) : pattern.npos;
  const std::string_view part =
      pattern.substr(0, end == text.npos ? first_bytes(pattern) : end + 1);
  const bool agrees = end == text.npos ? part == "_" || part == character
                                       : is_in_set(part.substr(1, end - 1), character);
  if (!agrees) return false;
  text.remove_prefix(character.size());
  pattern.remove_prefix(part.size());
  return true;
}

// Only the newest % is ever tried again, so the time is at most the product of the lengths.
bool is_like(std::string_view text, std::string_view pattern) {
  std::optional<std::pair<std::string_view, std::string_view>> again;
  while (!text.empty()) {
    if (pattern.starts_with('%')) {
      pattern.remove_prefix(1);
      again = {text, pattern};
    } else if (!take_like(text, pattern)) {
      if (!again) return false;
      again->first.remove_prefix(first_bytes(again->first));
      std::tie(text, pattern) = *again;
    }
  }
  return pattern.find_first_not_of('%') == pattern.npos;
}

std::optional<std::int64_t> integer_in(const std::string& text) {
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

std::strong_ordering compared(const Property& property, const std::string& constant) {
  const auto left = integer_in(property.text);
  const auto right = integer_in(constant);
  if (property.kind == Property::Kind::kNumber && left && right) return *left <=> *right;
  if (property.kind == Property::Kind::kFlag && right) {
    return (property.text == "true") <=> (*right != 0);
  }
  return folded(property.text) <=> folded(constant);
}

}  // namespace

Result<Query> parse_query(std::string_view text) {
  if (text.size() > kLongestQueryBytes) {
    return Error{Code::kInvalidParameter,
                 "The query is longer than " + std::to_string(kLongestQueryBytes) + " bytes.",
                 "Split it into several queries."};
  }
  try {
    return QueryReader(text).query();
  } catch (const Error& error) {
    return error;
  }
}

bool holds(const Condition& condition, const Properties& properties) {
  const auto part_holds = [&](const Condition& part) { return holds(part, properties); };
  const std::vector<Condition>& parts = condition.parts;
  const Property* const property = find_property(properties, condition.property);
  const bool is_null = property == nullptr || property->kind == Property::Kind::kNull;
  switch (condition.kind) {
    case Test::kAll:
      return std::all_of(parts.begin(), parts.end(), part_holds);
    case Test::kAny:
      return std::any_of(parts.begin(), parts.end(), part_holds);
    case Test::kNot:
      return !part_holds(parts.front());
    case Test::kIsNull:
      return is_null;
    case Test::kLike:
      return !is_null && is_like(folded(property->text), folded(condition.constant));
    case Test::kEqual:
      return !is_null && std::is_eq(compared(*property, condition.constant));
    case Test::kLess:
      return !is_null && std::is_lt(compared(*property, condition.constant));
    case Test::kGreater:
      return !is_null && std::is_gt(compared(*property, condition.constant));
  }
  return false;
}

std::vector<std::string> names_in(const Condition& condition) {
  std::vector<std::string> names;
  if (!condition.property.empty()) names.push_back(condition.property);
  for (const Condition& part : condition.parts) {
    const std::vector<std::string> more = names_in(part);
    names.insert(names.end(), more.begin(), more.end());
  }
  return names;
}

}  // namespace failsim::remote
