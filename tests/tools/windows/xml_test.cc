// XML and its bounds.
#include "tools/windows/gateway/xml.h"

#include <gtest/gtest.h>

#include "cluster/property/utf16.h"
#include "tools/windows/gateway/wsman/envelope.h"

namespace failsim::remote {
namespace {

std::string repeated(const std::string& text, std::size_t times) {
  std::string all;
  while (times-- > 0) all += text;
  return all;
}

TEST(RemoteXml, IsReadWithoutItsPrefixesInEitherEncoding) {
  const std::string text =
      "\xEF\xBB\xBF<s:a xmlns:s='x' s:n='1'><s:b>ü&amp;<![CDATA[<]]></s:b></s:a>";
  for (const std::string& bytes : {text, utf16le_of_utf8(text).value()}) {
    const Element root = parse_xml(bytes).value();
    EXPECT_EQ(root.attribute("n"), "1");
    EXPECT_EQ(root["b"].text, "ü&<");
    EXPECT_FALSE(root.has("c"));
  }
}

TEST(RemoteXml, IsRefusedBeyondItsBounds) {
  const auto nested = [](std::size_t depth) {
    return repeated("<a>", depth) + repeated("</a>", depth);
  };
  const auto why = [](const std::string& text) { return parse_xml(text).error().message; };
  EXPECT_TRUE(parse_xml(nested(kDeepestXml)));
  EXPECT_EQ(why(nested(kDeepestXml + 1)), "The XML cannot be read: it is deeper than 32 elements.");
  EXPECT_EQ(why(around("a", repeated("<b/>", kMostXmlElements))),
            "The XML cannot be read: it has more than 10000 elements.");
  EXPECT_EQ(why(leaf("a", std::string(kLongestXmlBytes, 'x'))),
            "The XML cannot be read: it is longer than 512000 bytes.");
  EXPECT_EQ(why("<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>"),
            "The XML cannot be read: it has a document type.");
}

TEST(RemoteXml, HasDurations) {
  EXPECT_EQ(parse_xml_duration("PT60.000S"), 60 * kSecond);
  EXPECT_EQ(parse_xml_duration("P0Y0M1DT2H3M4.5S"), 93'784'500 * kMillisecond);
  for (const char* text : {"", "P", "60", "PT", "PT5", "P1Y", "P1S", "PT99999999H", "PTTS"}) {
    EXPECT_EQ(parse_xml_duration(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace failsim::remote
