#include "tools/analysis/sweep/report/html.h"

#include "cluster/base/unicode.h"
#include "node/base/markup.h"
#include "node/incident/page/files.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/style.h"

namespace failsim::cli::sweep::html {

std::string escaped(std::string_view text) {
  // Most texts need no change, and a page has thousands of them.
  for (const char c : text) {
    if (c < ' ' || c > '~' || c == '&' || c == '<' || c == '>' || c == '"')
      return as_markup(as_lines(text));
  }
  return std::string(text);
}

std::string attribute(std::string_view name, std::string_view value) {
  if (value.empty()) return "";
  return std::string(" ").append(name).append("=\"").append(escaped(value)).append("\"");
}

std::string element(std::string_view name, std::string_view style, std::string_view markup,
                    std::string_view attributes) {
  std::string whole = "<";
  whole.append(name).append(attribute("class", style)).append(attributes).append(">");
  whole.append(markup).append("</").append(name).append(">");
  return whole;
}

std::string text_element(std::string_view name, std::string_view style, std::string_view text) {
  return element(name, style, escaped(text));
}

std::string disclosure(std::string_view summary, std::string_view markup, bool is_open) {
  return element("details", "", text_element("summary", "", summary).append(markup),
                 is_open ? " open" : "");
}

std::string document(std::string_view title, std::string_view markup) {
  return "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">"
         "<meta name=\"viewport\" content=\"width=device-width\">" +
         text_element("title", "", title) +
         element("style", "", std::string(incident::kSharedStyle).append(kStyle)) +
         element("main", "document", markup) + "</html>\n";
}

std::string card(std::string_view style, std::string_view badge, std::string_view heading,
                 std::string_view markup) {
  return element(
             "section", std::string("card ").append(style),
             element("p", "heading", text_element("span", "tag", badge) + " " + escaped(heading))
                 .append(markup)) +
         "\n";
}

std::string detail_list(const std::vector<wording::Detail>& details) {
  std::string items;
  for (const wording::Detail& detail : details) {
    const std::string code = detail.code.empty() ? "" : text_element("code", "", detail.code);
    items += text_element("dt", "", detail.label.empty() ? "fault" : detail.label);
    items += element("dd", "", escaped(detail.text) + " " + code);
  }
  return items.empty() ? "" : element("dl", "", items);
}

std::string note_cards(const std::vector<std::string>& notes) {
  std::string cards;
  for (const std::string& note : notes) {
    cards += note.starts_with(wording::kWarningLabel)
                 ? card("warning", "warning", note.substr(wording::kWarningLabel.size()), "")
                 : text_element("p", "small", note);
  }
  return cards;
}

std::string warning_cards(const json::array& warnings) {
  constexpr std::size_t kWarningsOpen = 3;
  std::string first;
  std::string others;
  for (std::size_t i = 0; i < warnings.size(); ++i) {
    (i < kWarningsOpen ? first : others) +=
        card("warning", "inconclusive", "Without any fault, " + text_at(warnings[i], "text"),
             detail_list(wording::warning_details(warnings[i])));
  }
  return others.empty() ? first : first + disclosure("More doubts", others);
}

}  // namespace failsim::cli::sweep::html
