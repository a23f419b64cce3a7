#include "node/model/wql.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/model/value.h"

namespace failsim::model {
namespace {

constexpr int kDeepestCondition = 32;

using Test = Condition::Test;

Condition negated(Condition condition) {
  return {.test = Test::kNot, .parts = {std::move(condition)}};
}

bool is_name_character(char c) {
  return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

// A recursive-descent parser. It throws an Error, which `parsed` catches.
class QueryParser {
 public:
  explicit QueryParser(std::string_view text) : rest_(text) { skip(0); }

  Query query() {
    Query query;
    if (takes("ASSOCIATORS")) {
      query.form = Query::Form::kAssociators;
    } else if (takes("REFERENCES")) {
      query.form = Query::Form::kReferences;
    }
    query.form == Query::Form::kSelect ? select(query) : association(query);
    return query;
  }

  Condition condition() { return any(0); }

  ObjectPath path() {
    ObjectPath path;
    const std::size_t colon = rest_.find_first_of(":=");
    if (colon != rest_.npos && rest_[colon] == ':') {
      path.space = rest_.substr(0, colon);
      std::replace(path.space.begin(), path.space.end(), '\\', '/');
      if (path.space.starts_with("//")) path.space.erase(0, path.space.find('/', 2) + 1);
      skip(colon + 1);
    }
    path.class_name = word("the name of a class", "");
    if (takes("=")) {
      if (!takes("@")) path.keys.emplace_back("", constant());
      return path;
    }
    expect(".");
    do {
      std::string key = word("the name of a key", "");
      expect("=");
      path.keys.emplace_back(std::move(key), constant());
    } while (takes(","));
    return path;
  }

  void end() const {
    if (!rest_.empty()) refuse("the end");
  }

 private:
  [[noreturn]] void refuse(std::string_view expected) const {
    throw Error{Code::kInvalidParameter,
                "The query has " + (rest_.empty() ? "its end" : "\"" + shortened(rest_) + "\"") +
                    " where " + std::string(expected) + " is expected.",
                "Write it as SELECT * FROM CLASS WHERE Name = 'text'."};
  }

  // `also` lists the characters that may occur besides those of a name.
  std::string_view next_word(std::string_view also = ".-") const {
    std::size_t length = 0;
    while (length < rest_.size() &&
           (is_name_character(rest_[length]) || also.find(rest_[length]) != also.npos)) {
      ++length;
    }
    return rest_.substr(0, length);
  }

  void skip(std::size_t length) {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n", length), rest_.size()));
  }

  bool takes(std::string_view token) {
    const bool is_word = is_name_character(token.front());
    if (!is_same_name(is_word ? next_word() : rest_.substr(0, token.size()), token)) return false;
    skip(token.size());
    return true;
  }

  void expect(std::string_view token) {
    if (!takes(token)) refuse(token);
  }

  std::string word(std::string_view what, std::string_view also = ".-") {
    std::string found(next_word(also));
    if (found.empty()) refuse(what);
    skip(found.size());
    return found;
  }

  bool is_at_quote() const { return rest_.starts_with('\'') || rest_.starts_with('"'); }

  bool is_at_constant() const {
    const std::string_view bare = next_word();
    const bool is_number = !bare.empty() && bare.find_first_not_of("-0123456789") == bare.npos;
    return is_at_quote() || is_number || is_same_name(bare, "TRUE") || is_same_name(bare, "FALSE");
  }

  std::string constant() {
    if (!is_at_constant()) refuse("a number or a quoted string");
    if (!is_at_quote()) return word("a constant");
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

  void select(Query& query) {
    expect("SELECT");
    if (!takes("*")) {
      do {
        query.selected.push_back(word("the name of a property"));
      } while (takes(","));
    }
    expect("FROM");
    query.class_name = word("the name of a class");
    if (takes("WHERE")) query.condition = condition();
  }

  // In REFERENCES OF, the results are the associations themselves.
  void association(Query& query) {
    const bool has_endpoints = query.form == Query::Form::kAssociators;
    expect("OF");
    expect("{");
    query.source = path();
    expect("}");
    if (!takes("WHERE")) return;
    do {
      std::string* filter = nullptr;
      if (takes("Role")) {
        filter = &query.role;
      } else if (takes("ResultClass")) {
        filter = has_endpoints ? &query.result_class : &query.association;
      } else if (has_endpoints && takes("AssocClass")) {
        filter = &query.association;
      } else if (has_endpoints && takes("ResultRole")) {
        filter = &query.result_role;
      } else {
        refuse(has_endpoints ? "AssocClass, ResultClass, ResultRole or Role"
                             : "ResultClass or Role");
      }
      expect("=");
      *filter = word("a name");
    } while (!rest_.empty());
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
    if (!takes("(")) return comparison();
    Condition inner = any(depth + 1);
    expect(")");
    return inner;
  }

  // Returns an empty text if no comparison operator follows.
  std::string_view comparison_operator() {
    for (const std::string_view one : {"<>", "!=", "<=", ">=", "<", ">", "="}) {
      if (takes(one)) return one;
    }
    return {};
  }

  Condition comparison() {
    Condition plain;
    const bool is_mirrored = is_at_constant();
    if (is_mirrored) {
      plain.constant = constant();
    } else {
      plain.property = word("the name of a property");
    }
    const std::string_view op = comparison_operator();
    if (op.empty() && is_mirrored) refuse("a comparison operator");
    if (op.empty()) return null_or_like(std::move(plain));

    const bool is_unequal = op == "<>" || op == "!=";
    plain.test = Test::kEqual;
    if (is_mirrored) {
      plain.property = word("the name of a property");
    } else if ((is_unequal || op == "=") && takes("NULL")) {
      plain.test = Test::kIsNull;
    } else {
      plain.is_constant_a_property = rest_.starts_with("__");
      plain.constant = plain.is_constant_a_property ? word("a system property") : constant();
    }
    if (is_unequal) return negated(std::move(plain));
    if (op == "=") return plain;
    Condition ordered = plain;
    ordered.test = (op.front() == '<') != is_mirrored ? Test::kLess : Test::kGreater;
    if (op.size() == 1) return ordered;
    return {.test = Test::kAny, .parts = {std::move(ordered), std::move(plain)}};
  }

  Condition null_or_like(Condition plain) {
    const bool asks_for_null = takes("IS");
    const bool is_negated = takes("NOT");
    expect(asks_for_null ? "NULL" : "LIKE");
    plain.test = asks_for_null ? Test::kIsNull : Test::kLike;
    if (!asks_for_null) plain.constant = constant();
    return is_negated ? negated(std::move(plain)) : plain;
  }

  std::string_view rest_;
};

template <typename Parsed>
Result<Parsed> parsed(std::string_view text, Parsed (QueryParser::*parse)()) {
  if (text.size() > kLongestQueryBytes) {
    return Error{Code::kInvalidParameter,
                 "The query is longer than " + std::to_string(kLongestQueryBytes) + " bytes.",
                 "Split it into several queries."};
  }
  try {
    QueryParser parser(text);
    Parsed result = (parser.*parse)();
    parser.end();
    return result;
  } catch (const Error& error) {
    return error;
  }
}

// Returns the length of the first UTF-8 character of a text that is not empty.
std::size_t first_bytes(std::string_view text) {
  std::size_t bytes = 1;
  while (bytes < text.size() && (text[bytes] & 0xC0) == 0x80) ++bytes;
  return bytes;
}

// Returns true if a set such as "abc", "a-f" or "^abc" contains the character.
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

// Removes one character from the text and one element from the pattern, if they match.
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
bool matches_pattern(std::string_view text, std::string_view pattern) {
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

}  // namespace

Result<Query> parse_query(std::string_view text) {
  return parsed(text, &QueryParser::query);
}

Result<Condition> parse_condition(std::string_view text) {
  return parsed(text, &QueryParser::condition);
}

Result<ObjectPath> parse_path(std::string_view text) {
  return parsed(text, &QueryParser::path);
}

std::string quoted_constant(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + '"';
}

bool is_like(std::string_view text, std::string_view pattern) {
  return matches_pattern(folded(text), folded(pattern));
}

}  // namespace failsim::model
