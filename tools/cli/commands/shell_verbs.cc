// The commands `version` and `complete`.
#include "cluster/property/property_table.h"
#include "cluster/wire/frame.h"
#include "storage/rocks_store.h"
#include "tools/cli/build_commit.h"
#include "tools/cli/complete.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

static_assert(kStoreFormat == kFunctionalLevel);

int show_version(Context& context, const Arguments&) {
  const json::object version = {{"version", FAILSIM_VERSION},
                                {"commit", build_commit()},
                                {"store_format", kStoreFormat},
                                {"wire_format", kWireVersion}};
  if (context.json()) {
    context.output().data(version);
  } else {
    context.output().fields(version);
  }
  return 0;
}

int complete(Context& context, const Arguments& arguments) {
  const std::vector<std::string> found = completions(arguments.all("WORD"));
  json::array words;
  for (const std::string& word : found) {
    words.push_back(json::value(word));
    if (!context.json()) context.output().line(word);
  }
  if (context.json()) context.output().data(words);
  return 0;
}

}  // namespace

std::vector<Verb> shell_verbs() {
  return {
      {"version",
       "Show the version, the commit, and the database and wire format versions",
       {},
       "  failsim version\n",
       show_version},
      {"complete",
       "Print completions for the last word of a command line. The bash, zsh and fish completion "
       "scripts call this command",
       {repeated_positional(
           "WORD",
           "The words of the command line after `failsim`; the last word may be incomplete")},
       "  failsim complete -- migrate web --to no\n",
       complete}};
}

}  // namespace failsim::cli
