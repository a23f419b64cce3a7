#include "tools/cli/page_option.h"

namespace failsim::cli {
namespace {

// Every page embeds the shared style sheet. The markup before it tells the kinds of page apart.
bool has_style_after(std::string_view page, std::string_view markup) {
  return page.find(std::string(markup) + "<style>/* The style sheet of every page") !=
         std::string_view::npos;
}

bool is_whatif_page(std::string_view page) {
  return page.starts_with("<!doctype html>\n<html lang=\"en\"><head>") &&
         has_style_after(page, "</title>");
}

bool is_account_page(std::string_view page) {
  return has_style_after(page, "&middot; failsim</title>\n") &&
         page.find("<h1 class=\"small\">What happened</h1>") != std::string_view::npos;
}

}  // namespace

const OutputKind kWhatIfPage = {"a page of `failsim whatif`", is_whatif_page, false};
const OutputKind kAccountPage = {"a page of `failsim explain`", is_account_page, false};

std::optional<OutputFile> page_asked_for(const Arguments& arguments, const OutputKind& kind) {
  if (!arguments.given("--page")) return std::nullopt;
  return OutputFile(arguments.text("--page"), kind, arguments.all("FILE"));
}

}  // namespace failsim::cli
