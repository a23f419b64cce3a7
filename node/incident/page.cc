#include "node/incident/page.h"

#include <boost/json/serialize.hpp>

#include "node/base/markup.h"
#include "node/incident/page/files.h"

namespace failsim::incident {
namespace {

// No text in the data may end the script element that contains it.
std::string as_script_data(std::string_view json) {
  std::string data;
  data.reserve(json.size());
  for (std::size_t at = json.find('<'); at != std::string_view::npos; at = json.find('<')) {
    data.append(json.substr(0, at)).append("\\u003c");
    json.remove_prefix(at + 1);
  }
  data += json;
  return data;
}

}  // namespace

std::string page_of(const boost::json::object& account) {
  return fill_page(kAccountHtml, account.at("headline").as_string(),
                   boost::json::serialize(account));
}

std::string fill_page(std::string_view html, std::string_view title, std::string_view json,
                      std::map<std::string_view, std::string_view> parts) {
  const std::string escaped_title = as_markup(title);
  const std::string data = as_script_data(json);
  parts.insert({{"title", escaped_title},
                {"data", data},
                {"shared-style", kSharedStyle},
                {"account-script", kAccountScript}});
  // There is only one pass, because a user's text may look like a placeholder.
  std::string page;
  for (std::size_t at = html.find("{{"); at != std::string_view::npos; at = html.find("{{")) {
    const std::size_t end = html.find("}}", at);
    page.append(html.substr(0, at)).append(parts.at(html.substr(at + 2, end - at - 2)));
    html.remove_prefix(end + 2);
  }
  page += html;
  return page;
}

}  // namespace failsim::incident
