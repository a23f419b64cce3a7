// Writes an account as one HTML file that needs no network. The files in page/ draw it.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>

namespace failsim::incident {

// `account` is the JSON of an Account or of a MigrationAccount (render.h).
std::string page_of(const boost::json::object& account);

// Fills in the template of any page that shows an account. "{{title}}" and "{{data}}" are escaped.
// "{{shared-style}}" becomes the style sheet, and "{{account-script}}" defines showAccount().
// Any other placeholder is taken from `parts` as it is.
std::string fill_page(std::string_view html, std::string_view title, std::string_view json,
                      std::map<std::string_view, std::string_view> parts = {});

}  // namespace failsim::incident
