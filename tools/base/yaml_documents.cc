#include "tools/base/yaml_documents.h"

#include <algorithm>
#include <sstream>

#include <yaml-cpp/eventhandler.h>

namespace failsim::scenario {
namespace {

// Only looks where the documents begin: one that begins where the last one did is never left.
class Beginnings : public YAML::EventHandler {
 public:
  void OnDocumentStart(const YAML::Mark& mark) override {
    if (mark.pos == last_) throw YAML::ParserException(mark, "nothing can begin here");
    last_ = mark.pos;
  }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark&, YAML::anchor_t) override {}
  void OnAlias(const YAML::Mark&, YAML::anchor_t) override {}
  void OnScalar(const YAML::Mark&, const std::string&, YAML::anchor_t,
                const std::string&) override {}
  void OnSequenceStart(const YAML::Mark&, const std::string&, YAML::anchor_t,
                       YAML::EmitterStyle::value) override {}
  void OnSequenceEnd() override {}
  void OnMapStart(const YAML::Mark&, const std::string&, YAML::anchor_t,
                  YAML::EmitterStyle::value) override {}
  void OnMapEnd() override {}

 private:
  int last_ = -1;
};

// What looks like a space or like nothing, and is a letter to YAML: pages and chats leave it in
// what is copied from them.
std::vector<Problem> invisible_in(std::string_view text) {
  struct Invisible {
    std::string_view bytes;
    std::string_view name;
  };
  static constexpr Invisible kInvisible[] = {{"\xC2\xA0", "a no-break space"},
                                             {"\xE2\x80\xAF", "a narrow no-break space"},
                                             {"\xE3\x80\x80", "a wide space"},
                                             {"\xE2\x80\x8B", "a zero-width space"},
                                             {"\xEF\xBB\xBF", "a byte order mark"}};
  std::vector<Problem> problems;
  std::uint32_t line = 1;
  for (std::size_t begin = 0; begin < text.size(); ++line) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view row = text.substr(begin, end - begin);
    for (const Invisible& one : kInvisible) {
      const std::size_t at = row.find(one.bytes);
      if (at == std::string_view::npos || begin + at == 0) continue;
      problems.push_back({{line, static_cast<std::uint32_t>(at + 1)},
                          "There is " + std::string(one.name) + " here, which is invisible.",
                          "Write an ordinary space instead."});
    }
    begin = end + 1;
  }
  return problems;
}

// Returns true if a line is an indented "key: value", or begins with a key in lower case.
bool has_yaml_key(const std::string& text) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t colon = (line + " ").find(": ");
    if (colon == std::string::npos) continue;
    if (line.starts_with(' ') || line.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == colon) {
      return true;
    }
  }
  return false;
}

// A file that was copied from a page may be in a Markdown code block. The lines outside that
// block become empty, so that the others keep their numbers. If those lines look like a part of
// the file, the text is returned unchanged, and the parser refuses it.
std::string without_fence(std::string_view text) {
  const std::string all = "\n" + std::string(text);
  const std::size_t fence = all.find("\n```");
  if (fence == std::string::npos) return std::string(text);
  const std::size_t begin = std::min(all.find('\n', fence + 1), all.size());
  const std::size_t end = all.find("\n```", begin);
  if (end == std::string::npos) return std::string(text);
  if (all.find("\n```", end + 1) != std::string::npos) return std::string(text);
  if (has_yaml_key(all.substr(0, fence) + all.substr(end))) return std::string(text);
  const std::string_view before = std::string_view(all).substr(1, fence);
  return std::string(static_cast<std::size_t>(std::ranges::count(before, '\n')), '\n') +
         all.substr(begin, end - begin) + "\n";
}

std::string advice_for_syntax(std::string_view text) {
  if (text.find("\n\t") != std::string_view::npos) {
    return "Indent with spaces: YAML does not allow tabs there.";
  }
  if (text.find("```") != std::string_view::npos) return "Remove the lines with ```.";
  const std::string_view first = text.substr(0, text.find('\n'));
  const bool is_title = !first.empty() && first.find_first_of(":#{[-") == std::string_view::npos;
  return is_title ? "Line 1 is not KEY: VALUE. If it is a title, begin it with #."
                  : "Correct the line.";
}

// As YAML::LoadAll, which does not end at characters that cannot begin a document, as a comma: they
// are a YAML::ParserException here.
std::vector<YAML::Node> load_documents(const std::string& text) {
  std::istringstream in(text);
  YAML::Parser parser(in);
  Beginnings beginnings;
  while (parser.HandleNextDocument(beginnings)) {
  }
  return YAML::LoadAll(text);
}

}  // namespace

std::vector<Problem> read_document(std::string_view text, const std::string& what,
                                   Problems& problems,
                                   const std::function<void(const YAML::Node&)>& read) {
  try {
    const std::vector<YAML::Node> documents = load_documents(without_fence(text));
    read(documents.empty() ? YAML::Node() : documents.front());
    for (std::size_t i = 1; i < documents.size(); ++i) {
      if (documents[i].IsNull()) continue;
      problems.add(position_of(documents[i]),
                   "A second document begins here, but a file can contain only one " + what + ".",
                   "Remove the line ---, or move the rest to another file.");
    }
  } catch (const YAML::Exception& error) {
    problems.add(position_of(error.mark), "This is not YAML: " + error.msg + ".",
                 advice_for_syntax(text));
  }
  if (problems.empty()) return {};
  std::vector<Problem> all = invisible_in(text);  // first: they are the cause of others
  for (Problem& problem : problems.take()) all.push_back(std::move(problem));
  return all;
}

}  // namespace failsim::scenario
