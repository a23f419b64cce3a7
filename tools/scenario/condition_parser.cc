#include <algorithm>
#include <array>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/scenario/condition.h"
#include "tools/scenario/condition_count.h"
#include "tools/scenario/condition_types.h"
#include "tools/scenario/field.h"
#include "tools/scenario/own_names.h"

namespace failsim::scenario {
namespace {

constexpr std::array<std::string_view, 8> kOperators = {
    "==", "!=", "<=", ">=", "<", ">", "in", "has"};

bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

const std::string& name_of(const Operand& operand) {
  return operand.counted ? operand.subject : operand.field;
}

// Recursive descent over the text; the first error ends it.
class Parser {
 public:
  Parser(std::string_view text, const ClusterNames& names) : text_(text), names_(names) {}

  std::optional<Condition> parse();
  const Error& error() const { return error_; }
  std::size_t at() const { return error_at_; }

 private:
  std::optional<Condition> either();
  std::optional<Condition> both();
  std::optional<Condition> one();
  std::optional<Condition> comparison();
  std::optional<Condition> joined(Condition::Form form, std::string_view word,
                                  std::optional<Condition> (Parser::*operand)());
  std::optional<OperandType> operand(Operand& made);
  bool count(Operand& made);
  bool subject(Operand& comparison);
  bool field(Operand& made);
  std::string_view object();
  bool operation(const OperandType& type, Comparison& comparison);
  bool value(const OperandType& type, Comparison& comparison);
  bool values(const OperandType& type, Comparison& comparison);
  bool right_side(const OperandType& type, Comparison& comparison);

  bool is_quote(std::size_t at) const {
    return at < text_.size() && (text_[at] == '"' || text_[at] == '\'');
  }

  void skip_spaces() {
    while (next_ < text_.size() && text_[next_] == ' ') ++next_;
  }
  std::string_view word();
  bool take_word(std::string_view expected);
  bool take(char c);
  bool fail(std::size_t at, std::string message, std::string next) {
    error_ = {Code::kInvalidParameter, std::move(message), std::move(next)};
    error_at_ = at;
    return false;
  }
  bool fail(std::size_t at, const Error& error) { return fail(at, error.message, error.next); }
  std::optional<Condition> failed(std::string message, std::string next) {
    fail(next_, std::move(message), std::move(next));
    return std::nullopt;
  }

  const std::string_view text_;
  const ClusterNames& names_;
  bool is_in_count_ = false;
  std::size_t next_ = 0;
  std::size_t depth_ = 0;
  Error error_;
  std::size_t error_at_ = 0;
};

std::string_view Parser::word() {
  skip_spaces();
  const std::size_t begin = next_;
  while (next_ < text_.size() && is_letter(text_[next_])) ++next_;
  return text_.substr(begin, next_ - begin);
}

bool Parser::take_word(std::string_view expected) {
  const std::size_t before = next_;
  if (word() == expected) return true;
  next_ = before;
  return false;
}

bool Parser::take(char c) {
  skip_spaces();
  if (next_ == text_.size() || text_[next_] != c) return false;
  ++next_;
  return true;
}

std::optional<Condition> Parser::parse() {
  std::optional<Condition> condition = either();
  if (!condition) return std::nullopt;
  skip_spaces();
  if (next_ == text_.size()) return condition;
  return failed("The condition has unexpected text at \"" + shortened(text_.substr(next_)) + "\".",
                "Join conditions with 'and' or 'or'.");
}

std::optional<Condition> Parser::joined(Condition::Form form, std::string_view separator,
                                        std::optional<Condition> (Parser::*operand)()) {
  std::optional<Condition> first = (this->*operand)();
  if (!first) return std::nullopt;
  Condition all;
  all.form = form;
  all.operands.push_back(std::move(*first));
  while (take_word(separator)) {
    std::optional<Condition> more = (this->*operand)();
    if (!more) return std::nullopt;
    all.operands.push_back(std::move(*more));
  }
  if (all.operands.size() > 1) return all;
  Condition only = std::move(all.operands.front());
  return only;
}

std::optional<Condition> Parser::either() {
  return joined(Condition::Form::kOr, "or", &Parser::both);
}

std::optional<Condition> Parser::both() {
  return joined(Condition::Form::kAnd, "and", &Parser::one);
}

std::optional<Condition> Parser::one() {
  if (depth_++ > kDeepestCondition)
    return failed("The condition is nested too deeply.", "Simplify it.");
  std::optional<Condition> result;
  if (take_word("not")) {
    result = one();
    if (result) {
      Condition negated;
      negated.form = Condition::Form::kNot;
      negated.operands.push_back(std::move(*result));
      result = std::move(negated);
    }
  } else if (take('(')) {
    result = either();
    if (result && !take(')')) result = failed("A parenthesis is not closed.", "Close it with ).");
  } else {
    result = comparison();
  }
  --depth_;
  return result;
}

// "vm(web)" or "cluster".
bool Parser::subject(Operand& comparison) {
  skip_spaces();
  const std::size_t begin = next_;
  const std::string_view name = word();
  std::vector<std::string_view> known;
  for (const Subject& subject : subjects()) known.push_back(subject.name);
  if (name.empty()) {
    return fail(begin, "A condition is missing.", "Write it like: vm(web).state == Running");
  }
  const Subject* subject = find_subject(name);
  if (subject == nullptr) {
    return fail(begin, "A condition cannot refer to \"" + shortened(name) + "\".",
                did_you_mean(name, known, "The subjects are " + list_of(known) + "."));
  }
  comparison.subject = name;
  const bool has_object = next_ < text_.size() && text_[next_] == '(';
  if (has_object == subject->object.empty()) {
    return fail(begin,
                "The subject \"" + comparison.subject + "\" takes " +
                    (has_object ? "no object." : "an object in parentheses."),
                "Write " + comparison.subject +
                    (has_object ? std::string(".") : "(" + std::string(subject->object) + ")."));
  }
  if (!has_object) return true;
  const std::size_t open = next_;
  comparison.object = object();
  if (comparison.object.empty()) {
    return fail(open, "The object of \"" + comparison.subject + "\" is missing.",
                "Write " + comparison.subject + "(" + std::string(subject->object) + ").");
  }
  return true;
}

// Of "(web)" or "(\"SQL Server (prod)\")" what stands inside; empty if it does not end.
std::string_view Parser::object() {
  const bool is_quoted = is_quote(next_ + 1);
  const std::size_t begin = next_ + (is_quoted ? 2 : 1);
  const std::size_t end = text_.find(is_quoted ? std::string{text_[next_ + 1], ')'} : ")", begin);
  if (end == std::string_view::npos) return "";
  next_ = end + (is_quoted ? 2 : 1);
  return text_.substr(begin, end - begin);
}

bool Parser::operation(const OperandType& type, Comparison& comparison) {
  skip_spaces();
  const std::vector<std::string_view> known(kOperators.begin(), kOperators.end());
  for (const std::string_view op : known) {
    if (!text_.substr(next_).starts_with(op)) continue;
    const std::size_t end = next_ + op.size();
    if (is_letter(op[0]) && end < text_.size() && is_letter(text_[end])) continue;
    if (const auto error = type.operator_refused(op)) return fail(next_, *error);
    comparison.op = op;
    next_ = end;
    return true;
  }
  return fail(next_, "The comparison of \"" + name_of(comparison) + "\" is missing.",
              "Use " + list_of(known) + ".");
}

bool Parser::value(const OperandType& type, Comparison& comparison) {
  skip_spaces();
  const std::size_t begin = next_;
  std::string typed;
  if (is_quote(begin)) {
    const std::size_t close = text_.find(text_[begin], begin + 1);
    if (close == std::string_view::npos) return fail(begin, "A quote is not closed.", "Close it.");
    typed = text_.substr(begin + 1, close - begin - 1);
    next_ = close + 1;
  } else {
    while (next_ < text_.size() && is_value_letter(text_[next_])) typed += text_[next_++];
    if (typed.empty()) {
      return fail(begin, "The value of \"" + name_of(comparison) + "\" is missing.",
                  "Write it after the comparison.");
    }
  }
  if (type.is_node() && is_node_number(names_.find_node(typed))) {
    comparison.values.push_back(names_.canonical(typed));
    return true;
  }
  const auto error = type.add_value(typed, comparison);
  return !error || fail(begin, *error);
}

bool Parser::values(const OperandType& type, Comparison& comparison) {
  if (!take('[')) return fail(next_, "A list is missing.", "Write it like: in [Running, Paused]");
  do {
    if (!value(type, comparison)) return false;
  } while (take(','));
  if (take(']')) return true;
  return fail(next_, "The list is not closed.", "Close it with ].");
}

bool Parser::right_side(const OperandType& type, Comparison& comparison) {
  if (comparison.op == "in") return values(type, comparison);
  skip_spaces();
  const std::size_t begin = next_;
  if (comparison.op == "has" || !begins_with_operand(text_.substr(begin))) {
    return value(type, comparison);
  }
  const std::optional<OperandType> other = operand(comparison.other.emplace());
  if (!other) return false;
  const auto error = type.operand_refused(*other);
  return !error || fail(begin, *error);
}

bool Parser::field(Operand& made) {
  std::vector<std::string_view> known;
  for (const Field& other : fields()) {
    if (other.subject == made.subject) known.push_back(other.name);
  }
  if (!take('.')) {
    return fail(next_, "A field of " + made.subject + " is missing.",
                "Add a dot and one of: " + list_of(known) + ".");
  }
  const std::size_t begin = next_;
  made.field = word();
  const Field* found = find_field(made.subject, made.field);
  if (found == nullptr) {
    return fail(begin, "\"" + made.subject + "\" has no field \"" + shortened(made.field) + "\".",
                did_you_mean(made.field, known, "Its fields are " + list_of(known) + "."));
  }
  return true;
}

// "count(vm(*).executing)", from behind the word count.
bool Parser::count(Operand& made) {
  const std::size_t begin = next_;
  if (is_in_count_) return fail(begin, "A count cannot contain another count.", "Simplify it.");
  if (!take('(')) {
    return fail(begin, "count needs a condition in parentheses.",
                "Write it like: count(vm(*).state == Running) >= 2");
  }
  is_in_count_ = true;
  std::optional<Condition> counted = either();
  is_in_count_ = false;
  if (!counted) return false;
  if (!take(')')) return fail(next_, "A parenthesis is not closed.", "Close it with ).");
  if (const auto kind = counted_kind(*counted); !kind) return fail(begin, kind.error());
  made.subject = "count";
  made.object = to_text(*counted);
  made.counted = std::make_shared<const Condition>(std::move(*counted));
  return true;
}

std::optional<OperandType> Parser::operand(Operand& made) {
  skip_spaces();
  const std::size_t begin = next_;
  const bool is_read = take_word("count") ? count(made) : subject(made) && field(made);
  if (!is_read) return std::nullopt;
  use_own_names(made, names_);
  if (!is_in_count_ && wildcard_kind(made)) {
    fail(begin, "* can stand for an object only inside count().",
         "Write it like: count(vm(*).state == Running) >= 2");
    return std::nullopt;
  }
  Result<OperandType> type = OperandType::of(made);
  if (type) return type.take();
  fail(begin, type.error());
  return std::nullopt;
}

std::optional<Condition> Parser::comparison() {
  Condition condition;
  Comparison& made = condition.comparison;
  const std::optional<OperandType> type = operand(made);
  if (!type) return std::nullopt;
  skip_spaces();
  const bool is_bare = next_ == text_.size() || text_[next_] == ')' ||
                       text_.substr(next_).starts_with("and ") ||
                       text_.substr(next_).starts_with("or ");
  if (is_bare && type->is_flag()) {
    made.op = "==";
    made.values = {"true"};
    return condition;
  }
  if (!operation(*type, made) || !right_side(*type, made)) return std::nullopt;
  use_own_names_in_values(made, names_);
  return condition;
}

}  // namespace

Result<Condition> parse_condition(std::string_view text, std::size_t* at,
                                  const ClusterNames& names) {
  Parser parser(text, names);
  std::optional<Condition> condition = parser.parse();
  if (condition) return std::move(*condition);
  if (at != nullptr) *at = parser.at();
  return parser.error();
}

bool is_value_letter(char c) {
  return is_letter(c) || c == '-' || c == '.' || c == '/' || c == ':' || c == ';';
}

}  // namespace failsim::scenario
