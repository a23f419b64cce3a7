// The layout that a sweep's pages add to the shared style sheet.
#pragma once

#include <string_view>

namespace failsim::cli::sweep::html {

inline constexpr std::string_view kStyle =
    R"(/* The layout of a sweep's pages. Everything else is in node/incident/page/shared.css. */
.heading { font-size: 1rem; font-weight: 600; }
dd code { user-select: all; }
.links { display: flex; gap: 1.5rem; }
.links > a { flex: none; }
.totals li { white-space: nowrap; }
.panel { overflow-x: auto; }
@media (min-width: 64rem) { .panel:has(.matrix) { overflow-x: visible; } }

.mark { display: inline-block; width: 24px; margin: 1px; border-radius: 4px; background: var(--soft); color: var(--mark); font-weight: 700; line-height: 24px; text-align: center; text-decoration: none; }
.mark.false-success { box-shadow: inset 0 0 0 2px var(--mark); }
.mark:is(.harm, .fail) { background: var(--mark); color: var(--panel); }
a.mark:hover { outline: 2px solid var(--ink); }
.named { display: inline-block; margin-right: .8rem; }
.matrix :is(th, td) { padding: 1px; font-weight: 400; }
.matrix tbody th { min-width: 12rem; padding-right: 1rem; overflow-wrap: anywhere; }
.matrix tbody tr:hover { background: var(--lane-other); }
.matrix thead th { position: sticky; top: 0; width: 29px; background: var(--panel); vertical-align: bottom; }
.matrix thead th:first-child { width: auto; }
.matrix thead span { display: block; margin: 5px auto; white-space: nowrap; writing-mode: vertical-rl; rotate: 180deg; }
.matrix td { border-left: 1px solid var(--line); }
.matrix.list th { width: 50%; }

.chart { --label: 17rem; position: relative; min-width: 46rem; font-size: .78rem; line-height: 22px; }
.chart > b { position: relative; display: block; margin-top: 4px; border-top: 1px solid var(--line); }
.lane > :first-child, .track > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.blamed > :first-child { color: var(--fault); font-weight: 700; }
.track > * { border: 1px solid var(--mark); background: var(--soft); color: var(--mark); line-height: 16px; text-indent: 4px; }
.track > :is(.change, .error, .fault, .absent) { background: var(--mark); color: var(--panel); }
.track > :is(.error, .outage) { z-index: 1; }
.outage > span { padding: 0 4px; background: var(--down); color: var(--panel); }
.axis { position: absolute; inset: 0 0 0 calc(var(--label) + 14px); }
.axis > * { position: absolute; height: 100%; padding-left: 3px; border-left: 1px solid var(--line); color: var(--muted); white-space: nowrap; }
.axis > .after { right: 0; padding: 0; border-left: 1px dashed var(--faint); background: var(--lane-other); }

.log td { padding-block: 1px; border: 0; overflow-wrap: anywhere; }
.log td:first-child { width: 6rem; color: var(--muted); text-align: right; white-space: nowrap; }
.log .place { width: 25%; }
.log :is(.read, .event, .error, .fault) { color: var(--mark); }
.log :is(.change, .error, .fault) { background: var(--soft); }
)";

}  // namespace failsim::cli::sweep::html
