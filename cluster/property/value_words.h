// Reads and writes property values in the words and units that Windows shows, such as "High",
// "True" or "2min". Cluster files, scenarios and the command line all read them through parse().
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/property/property_table.h"

namespace failsim {

// Folds the letter case and removes spaces and punctuation, so "No Auto Start" is "noautostart".
std::string bare_word(std::string_view text);

// Reads true, yes, on, enabled, 1, their opposites, and PowerShell's $true and $false.
std::optional<bool> parse_truth(std::string_view text);

// Returns the number, in the property's unit, that a word or a quantity stands for. Returns nothing
// for any other text, and for a quantity that is not a whole number of that unit.
std::optional<std::int64_t> number_in_words(const PropertySpec& spec, std::string_view text);
// The reverse of number_in_words: returns "High", "yes" or "250 ms" for a number of the property
// with this name and unit. Returns an empty string if the number speaks for itself.
std::string words_for_number(std::string_view property, std::string_view unit, std::int64_t number);
// Returns the words of the values that have one, such as "Medium" for the Priority 2000.
std::map<std::uint32_t, std::string_view> words_of_values(const PropertySpec& spec);
// Returns a sentence with a leading space about what number_in_words accepts, or an empty string.
std::string other_forms_of(const PropertySpec& spec);

// Splits "sql, dc" at its commas. A text that has semicolons is split at those instead.
std::vector<std::string> split_names(std::string_view text);
// If the property lists names, returns them with the semicolons that parse() expects between them.
std::string with_list_separators(const PropertySpec& spec, std::string_view text);

// Removes spaces, tabs and no-break spaces from both ends.
std::string_view without_blanks(std::string_view text);

}  // namespace failsim
