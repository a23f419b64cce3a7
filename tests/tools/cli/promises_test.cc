// What programs were written against goes on being there: promises/COMMIT.txt holds what could be
// said to that version, and what it answered with. Lines are never taken away.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "cluster/fault/kind.h"
#include "cluster/property/property_table.h"
#include "node/api/shapes.h"
#include "tests/tools/program.h"
#include "tools/cli/exit_codes.h"

namespace failsim::cli {
namespace {

// "migrate : --to --wait": what comes before and behind the colon.
struct Promise {
  std::string what;
  std::string name;
  std::vector<std::string> parts;
};

std::vector<Promise> promises() {
  std::vector<Promise> all;
  for (const auto& entry : std::filesystem::directory_iterator(FAILSIM_PROMISES)) {
    std::ifstream file(entry.path());
    for (std::string line; std::getline(file, line);) {
      const std::size_t space = line.find(' ');
      const std::size_t colon = std::min(line.find(" : "), line.size());
      std::istringstream parts(line.substr(std::min(colon + 3, line.size())));
      Promise promise{line.substr(0, space), line.substr(space + 1, colon - space - 1), {}};
      for (std::string part; parts >> part;) promise.parts.push_back(part);
      all.push_back(std::move(promise));
    }
  }
  return all;
}

template <typename Kept>
void expect_kept(const std::string& what, Kept is_kept) {
  int found = 0;
  for (const Promise& promise : promises()) {
    if (promise.what != what) continue;
    ++found;
    EXPECT_TRUE(is_kept(promise)) << what << " " << promise.name;
  }
  EXPECT_GT(found, 0);
}

TEST(Promises, EveryVerbAndOptionIsStillThere) {
  expect_kept("verb", [](const Promise& verb) {
    std::vector<std::string> words = test::split(verb.name);
    words.insert(words.begin(), FAILSIM_PROGRAM);
    words.push_back("--help");
    const test::Outcome help = test::run_program(words);
    return help.exit == 0 &&
           std::all_of(verb.parts.begin(), verb.parts.end(), [&](const std::string& option) {
             const bool is_told = help.out.find(option) != std::string::npos;
             EXPECT_TRUE(is_told) << verb.name << " " << option;
             return is_told;
           });
  });
}

TEST(Promises, EveryExitCodeHasItsMeaning) {
  expect_kept("exit", [](const Promise& promise) {
    const auto codes = exit_codes();
    return std::any_of(codes.begin(), codes.end(), [&](const ExitCode& code) {
      return std::to_string(code.number) == promise.name;
    });
  });
}

TEST(Promises, EveryRouteIsStillServed) {
  std::set<std::string> served;
  for (const node::HttpRoute& route : node::http_routes()) {
    std::string path(route.path);
    for (std::size_t at = 0; (at = path.find('{', at)) != std::string::npos; ++at) {
      path.erase(at + 1, path.find('}', at) - at - 1);
    }
    served.insert(std::string(route.method) + " " + path);
  }
  expect_kept("route", [&](const Promise& route) { return served.contains(route.name); });
}

TEST(Promises, EveryAnswerHasItsFields) {
  std::set<std::string> answered;
  for (const node::HttpShape& shape : node::http_shapes()) {
    for (const node::HttpField& field : shape.fields) {
      answered.insert(std::string(shape.name) + " " + std::string(field.name));
    }
  }
  // Events have further fields, by their kind (docs/reference/events.md).
  const std::set<std::string> of_kind = {"from", "to", "reason"};
  expect_kept("answer", [&](const Promise& answer) {
    return std::all_of(answer.parts.begin(), answer.parts.end(), [&](const std::string& field) {
      return answered.contains(answer.name + " " + field) ||
             (answer.name == "Event" && of_kind.contains(field));
    });
  });
}

TEST(Promises, EveryPropertyCanStillBeNamed) {
  expect_kept("property", [](const Promise& property) {
    const std::vector<std::string> words = test::split(property.name);
    return lookup(*object_kind_named(words[0]), words[1]).ok();
  });
}

TEST(Promises, EveryFaultCanStillBeInjected) {
  expect_kept("fault", [](const Promise& kind) { return fault::find_kind(kind.name) != nullptr; });
}

}  // namespace
}  // namespace failsim::cli
