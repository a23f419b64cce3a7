#include "tools/windows/gateway/xml.h"

#include <memory>

#include <expat.h>

#include "node/base/markup.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

std::string local_name(std::string_view name) {
  return std::string(name.substr(name.rfind(':') + 1));
}

struct Tree {
  XML_Parser parser = nullptr;
  std::vector<Element> open = {Element()};  // the first holds the root
  std::size_t elements = 0;
  std::string refusal = {};

  // Expat may tell of a few more things after it was stopped.
  void refuse(std::string why) {
    if (refusal.empty()) refusal = std::move(why);
    XML_StopParser(parser, XML_FALSE);
  }
};

void begin_element(void* data, const char* name, const char** attributes) {
  Tree& tree = *static_cast<Tree*>(data);
  if (tree.open.size() > kDeepestXml) {
    tree.refuse("it is deeper than " + std::to_string(kDeepestXml) + " elements");
  }
  if (++tree.elements > kMostXmlElements) {
    tree.refuse("it has more than " + std::to_string(kMostXmlElements) + " elements");
  }
  Element& element = tree.open.emplace_back();
  element.name = local_name(name);
  for (; *attributes != nullptr; attributes += 2) {
    if (std::string_view(attributes[0]).starts_with("xmlns")) continue;
    element.attributes[local_name(attributes[0])] = attributes[1];
  }
}

void end_element(void* data, const char*) {
  Tree& tree = *static_cast<Tree*>(data);
  Element element = std::move(tree.open.back());
  tree.open.pop_back();
  tree.open.back().children.push_back(std::move(element));
}

void add_text(void* data, const char* text, int length) {
  static_cast<Tree*>(data)->open.back().text.append(text, static_cast<std::size_t>(length));
}

void begin_document_type(void* data, const char*, const char*, const char*, int) {
  static_cast<Tree*>(data)->refuse("it has a document type");
}

Error not_read(const std::string& why) {
  return {Code::kInvalidData, "The XML cannot be read: " + why + ".", ""};
}

}  // namespace

const Element& Element::operator[](std::string_view child) const {
  static const Element kNone;
  for (const Element& one : children) {
    if (one.name == child) return one;
  }
  return kNone;
}

std::string Element::attribute(std::string_view called) const {
  const auto found = attributes.find(called);
  return found == attributes.end() ? "" : found->second;
}

Result<Element> parse_xml(std::string_view text) {
  if (text.size() > kLongestXmlBytes) {
    return not_read("it is longer than " + std::to_string(kLongestXmlBytes) + " bytes");
  }
  const std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser(XML_ParserCreate(nullptr),
                                                                       XML_ParserFree);
  if (parser == nullptr) throw std::bad_alloc();
  Tree tree{parser.get()};
  XML_SetUserData(parser.get(), &tree);
  XML_SetElementHandler(parser.get(), begin_element, end_element);
  XML_SetCharacterDataHandler(parser.get(), add_text);
  XML_SetStartDoctypeDeclHandler(parser.get(), begin_document_type);
  if (XML_Parse(parser.get(), text.data(), static_cast<int>(text.size()), XML_TRUE) ==
      XML_STATUS_OK) {
    return std::move(tree.open.front().children.front());
  }
  if (!tree.refusal.empty()) return not_read(tree.refusal);
  return not_read(std::string(XML_ErrorString(XML_GetErrorCode(parser.get()))) + " in line " +
                  std::to_string(XML_GetCurrentLineNumber(parser.get())));
}

std::string escaped(std::string_view text) {
  return as_markup(from_code_page(text, kUtf8CodePage));
}

std::string leaf(std::string_view tag, std::string_view text) {
  return around(tag, escaped(text));
}

std::string around(std::string_view tag, std::string_view xml) {
  return "<" + std::string(tag) + ">" + std::string(xml) + "</" +
         std::string(tag.substr(0, tag.find(' '))) + ">";
}

}  // namespace failsim::remote
