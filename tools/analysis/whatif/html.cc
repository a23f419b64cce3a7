#include "tools/analysis/whatif/html.h"

namespace failsim::whatif {
namespace {

constexpr std::string_view kPageStyle = R"(
:root { --ink: #1c2430; --soft: #566070; --line: #d8dde4; --paper: #fff; --bar: #4a6fa5; }
.fine { --mark: #1a7340; --wash: #e4f4ea; }
.crowded, .stuck { --mark: #855c00; --wash: #fdf1cf; }
.down { --mark: #b03a12; --wash: #fde3d6; }
.no-quorum { --mark: #8f1230; --wash: #f6c9d2; }
body { font: 15px/1.45 system-ui, sans-serif; color: var(--ink); background: var(--paper);
  max-width: 66rem; margin: 2rem auto; padding: 0 1rem; print-color-adjust: exact; }
h1 { margin-bottom: 0; } h2 { margin: 2.2rem 0 .6rem; font-size: 1.15rem; }
p, th, footer { color: var(--soft); } footer { margin-top: 2.5rem; font-size: .85rem; }
.cards { display: grid; grid-template-columns: repeat(auto-fit, minmax(11.5rem, 1fr)); gap: .7rem; }
.cards div { background: var(--wash); border-top: 4px solid var(--mark); padding: .6rem .8rem; }
.cards b { display: block; color: var(--mark); font-size: 1.05rem; margin-top: .2rem; }
.cards b::first-letter { text-transform: uppercase; }
.note { color: var(--ink); background: var(--wash); padding: .4rem .8rem; margin: .5rem 0; }
.wide { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: .3rem .6rem; border-bottom: 1px solid var(--line); }
th { font-size: .8rem; font-weight: 600; white-space: nowrap; }
td:not(:last-child) { white-space: nowrap; }
tr[class] td:last-child { color: var(--mark); background: var(--wash); font-weight: 600; }
.bar { background: var(--line); min-width: 8rem; } .bar div { height: .7rem; background: var(--bar); }
.pairs { width: auto; margin-bottom: 1rem; } .pairs th { border: 0; padding: .1rem .4rem; }
.pairs td { border: 2px solid var(--paper); text-align: center; padding: .1rem .4rem;
  color: var(--mark); background: var(--wash); font-weight: 600; }
.pairs thead th { writing-mode: vertical-rl; }
details { border-left: 4px solid var(--mark); padding: .2rem .7rem; margin: .35rem 0; }
summary { cursor: pointer; } summary b { color: var(--mark); }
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
                 "wide");
}

std::string cards_html(const std::vector<Tally>& tallies) {
  std::string html;
  for (const Tally& tally : tallies) {
    html += element("div", tally.question + element("b", html_of(tally.answer)), name(tally.worst));
  }
  return element("div", html, "cards");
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
         element("title", title) + element("style", std::string(kPageStyle).append(more_style)) +
         "</head>\n" + element("body", body) + "</html>\n";
}

}  // namespace failsim::whatif
