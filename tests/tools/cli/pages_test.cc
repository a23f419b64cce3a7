// The pages that are made from tables say what the tables say.
#include "tools/cli/pages/pages.h"

#include <gtest/gtest.h>

#include "tests/file_content.h"

namespace failsim::cli {
namespace {

TEST(Pages, AreWhatTheTablesSay) {
  for (const Page& page : pages()) {
    const std::string name(page.name);
    EXPECT_EQ(content_of(FAILSIM_DOCS "/reference/" + name + ".md"), page.text())
        << "Renew it: failsim help --markdown " << name << " > docs/reference/" << name << ".md";
  }
}

}  // namespace
}  // namespace failsim::cli
