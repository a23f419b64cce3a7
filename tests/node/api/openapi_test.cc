// The OpenAPI document says of each request what it takes and what comes back. Validators of the
// format find no fault with it; here its references and names are looked at.
#include "node/api/openapi.h"

#include <set>

#include <boost/json/serialize.hpp>

#include "tests/node/api/asked_api.h"

namespace failsim::node {
namespace {

TEST(OpenApi, EveryReferenceLeadsSomewhere) {
  const json::value document = openapi_document();
  const std::string text = json::serialize(document);
  const std::string mark = "\"$ref\":\"#";
  int references = 0;
  for (std::size_t at = 0; (at = text.find(mark, at)) != std::string::npos; at += mark.size()) {
    const std::size_t begin = at + mark.size();
    const std::string pointer = text.substr(begin, text.find('"', begin) - begin);
    boost::system::error_code missing;
    document.find_pointer(pointer, missing);
    EXPECT_FALSE(missing) << pointer;
    ++references;
  }
  EXPECT_GT(references, 50);
}

TEST(OpenApi, OperationsHaveNamesOfTheirOwn) {
  std::set<std::string_view> names;
  for (const HttpRoute& route : http_routes()) EXPECT_TRUE(names.insert(route.operation).second);
}

TEST_F(ApiTest, TellsWhatItTakes) {
  ASSERT_EQ(send("GET", "/v1/openapi.json"), 200u);
  const json::value& schemas = answer().at("components").at("schemas");
  const json::value& migrate = schemas.at("MigrateRequest").at("properties");
  EXPECT_EQ(migrate.at("max_rounds").at("type"), json::parse(R"(["integer", "null"])"));
  EXPECT_EQ(migrate.at("compression").at("enum"), json::parse(R"(["off", "zstd", null])"));
  EXPECT_EQ(schemas.at("CreateVmRequest").at("required"), json::parse(R"(["name"])"));
}

}  // namespace
}  // namespace failsim::node
