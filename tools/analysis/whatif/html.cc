#include "tools/analysis/whatif/html.h"

#include "node/incident/page/files.h"

namespace failsim::whatif {
namespace {

// This layout is added to the shared style sheet.
constexpr std::string_view kPageStyle = R"(
.totals > * { flex-basis: 11.5rem; }
.totals b::first-letter { text-transform: uppercase; }
td:not(:last-child) { white-space: nowrap; }
tr[class] td:last-child, .pairs td[class], summary b { color: var(--mark); font-weight: 600; }
tr[class] td:last-child, .pairs td[class] { background: var(--soft); }
.meter { min-width: 8rem; }
.pairs { width: auto; }
.pairs :is(th, td) { border: 2px solid var(--panel); text-align: center; }
.pairs thead th { writing-mode: vertical-rl; }
.card > .panel { padding-inline: 0; border: 0; }
.document > ul > li { margin-left: 1.2rem; list-style: disc; }
)";

}  // namespace

std::string html_of(std::string_view text) {
  std::string html;
  for (const char c : text) {
    const bool is_markup = c == '<' || c == '>' || c == '&' || c == '"';
    html += is_markup ? "&#" + std::to_string(int{c}) + ";" : std::string(1, c);
  }
  return html;
}

std::string element(const std::string& tag, const std::string& html, std::string_view style) {
  const std::string of_class = style.empty() ? "" : " class=\"" + std::string(style) + "\"";
  return "<" + tag + of_class + ">" + html + "</" + tag + ">";
}

std::string html_row(const std::vector<std::string>& cells, const std::string& tag,
                     std::string_view style) {
  std::string html;
  for (const std::string& cell : cells) html += element(tag, html_of(cell));
  return element("tr", html, style) + "\n";
}

std::string html_table(const std::vector<std::string>& headings, const std::string& rows) {
  return element("div", element("table", element("thead", html_row(headings, "th")) + rows),
                 "panel scrolls");
}

std::string cards_html(const std::vector<Tally>& tallies) {
  std::string html;
  for (const Tally& tally : tallies) {
    html += element("div", tally.question + element("b", html_of(tally.answer)), name(tally.worst));
  }
  return element("div", html, "totals");
}

std::string warnings_html(const std::vector<std::string>& warnings) {
  std::string html;
  for (const std::string& warning : warnings) {
    html += element("p", "Warning: " + html_of(warning), "note stuck");
  }
  return html;
}

std::string html_page(const std::string& title, const std::string& body,
                      std::string_view more_style) {
  return "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
         "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">" +
         element("title", title) +
         element("style",
                 std::string(incident::kSharedStyle).append(kPageStyle).append(more_style)) +
         "</head>\n" + element("body", element("main", body, "document")) + "</html>\n";
}

}  // namespace failsim::whatif
