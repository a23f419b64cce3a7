#include "tools/windows/gateway/wsman/envelope.h"

#include <algorithm>
#include <map>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kAnonymous =
    "http://schemas.xmlsoap.org/ws/2004/08/addressing/role/anonymous";
constexpr std::size_t kLeastEnvelopeBytes = 8192;
constexpr std::uint32_t kWin32Result = 0x80070000;

constexpr std::string_view kKnownHeaders[] = {
    "Action",      "CompressionType", "DataLocale",       "FaultTo",   "Locale",  "MaxEnvelopeSize",
    "MessageID",   "OperationID",     "OperationTimeout", "OptionSet", "ReplyTo", "ResourceURI",
    "SelectorSet", "SequenceId",      "SessionId",        "To"};

std::string envelope(const Request& request, std::string_view action, std::string_view body) {
  static const std::string kEnvelope =
      "s:Envelope xml:lang=\"en-US\" xmlns:s=\"http://www.w3.org/2003/05/soap-envelope\""
      " xmlns:a=\"http://schemas.xmlsoap.org/ws/2004/08/addressing\""
      " xmlns:w=\"http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd\""
      " xmlns:cim=\"http://schemas.dmtf.org/wbem/wscim/1/common\""
      " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xmlns:x=\"" +
      std::string(kTransfer) + "\" xmlns:n=\"" + std::string(kEnumeration) + "\" xmlns:rsp=\"" +
      std::string(kShell) + "\"";
  std::string header;
  if (!action.empty()) {  // Identify has none
    header = leaf("a:Action", action) + leaf("a:MessageID", "uuid:" + random_guid()) +
             leaf("a:To", kAnonymous) + leaf("a:RelatesTo", request.message_id);
  }
  return around(kEnvelope, around("s:Header", header) + around("s:Body", body));
}

Property property_in(const Element& element) {
  using enum Property::Kind;
  const Element& reference =
      element.has("EndpointReference") ? element["EndpointReference"] : element;
  if (reference.has("ReferenceParameters")) {
    const Element& parameters = reference["ReferenceParameters"];
    std::string_view resource = trimmed(parameters["ResourceURI"].text);
    if (begins_with_word(resource, std::string(kWmi) + "/"))
      resource.remove_prefix(kWmi.size() + 1);
    return {element.name, kReference, std::string(resource),
            selectors_in(parameters["SelectorSet"])};
  }
  if (element.has("Interval")) {
    // What is no duration is left for the method to refuse.
    const std::string& text = element["Interval"].text;
    const auto period = parse_xml_duration(trimmed(text));
    return {element.name, kInterval, period ? format_interval(*period) : text};
  }
  for (const char* form : {"Datetime", "Date", "Time", "CIM_DateTime"}) {
    if (element.has(form)) return {element.name, kDatetime, element[form].text};
  }
  if (!element.children.empty()) return {element.name, kEmbedded, "", properties_in(element)};
  return {element.name, element.attribute("nil") == "true" ? kNull : kText, element.text};
}

// "P0DT0H5M0.000000S" of "00000000000500.000000:000".
std::string xml_duration_of(const std::string& interval) {
  const auto part = [&](std::size_t at, std::size_t digits) {
    return std::to_string(std::stoul(interval.substr(at, digits)));
  };
  return "P" + part(0, 8) + "DT" + part(8, 2) + "H" + part(10, 2) + "M" + part(12, 2) +
         interval.substr(14, 7) + "S";
}

std::string reference_xml_of(const Property& reference) {
  return reference_xml(std::string(kWmi) + "/" + reference.text, reference.parts);
}

}  // namespace

Fault fault_of(const Error& error) {
  const std::string reason = error.message + (error.next.empty() ? "" : " " + error.next);
  if (error.code == Code::kAccessDenied) return {Fault::kAccessDenied, reason};
  const auto code = static_cast<std::uint32_t>(error.code);
  const std::uint32_t number = code <= 0xFFFF ? kWin32Result + code : code;
  if (exit_code(error.code) == kExitUsage || exit_code(error.code) == kExitNotFound) {
    return {{Fault::kInvalidParameter.subcode, number}, reason};
  }
  return {{"w:InternalError", number, false}, reason};
}

bool Request::asks(std::string_view space, std::string_view verb) const {
  return is_same_word(action, std::string(space) + "/" + std::string(verb));
}

const Element& Request::content() const {
  return body.children.empty() ? body : body.children.front();
}

std::optional<Duration> parse_xml_duration(std::string_view text) {
  if (!text.starts_with('P') || text.size() < 3) return std::nullopt;
  static const std::map<char, Duration> kOfDate = {{'Y', 0}, {'M', 0}, {'D', 86'400 * kSecond}};
  static const std::map<char, Duration> kOfTime = {
      {'H', 3'600 * kSecond}, {'M', 60 * kSecond}, {'S', kSecond}};
  const auto* units = &kOfDate;
  Duration sum = 0;
  for (text.remove_prefix(1); !text.empty();) {
    const std::size_t end = text.find_first_not_of("0123456789.");
    if (end == 0 && text.front() == 'T' && units == &kOfDate) {
      units = &kOfTime;
    } else {
      if (end == text.npos || !units->contains(text[end])) return std::nullopt;
      const Result<Duration> seconds = parse_duration(std::string(text.substr(0, end)) + "s");
      const Duration unit = units->at(text[end]) / kSecond;
      // Years and months have no length, so only none of them is a duration.
      if (!seconds || seconds.value() > (unit == 0 ? 0 : (kMaximumDuration - sum) / unit)) {
        return std::nullopt;
      }
      sum += seconds.value() * unit;
    }
    text.remove_prefix(end + 1);
  }
  return sum;
}

Request parse_request(std::string_view xml) {
  const Result<Element> read = parse_xml(xml);
  if (!read) throw Fault{Fault::kInvalidXml, read.error().message};
  const Element& root = read.value();
  if (root.name != "Envelope" || !root.has("Body")) {
    throw Fault{Fault::kInvalidXml, "The request is not a SOAP envelope with a body."};
  }
  const Element& header = root["Header"];
  Request request;
  request.action = trimmed(header["Action"].text);
  request.resource = trimmed(header["ResourceURI"].text);
  request.message_id = trimmed(header["MessageID"].text);
  request.selectors = selectors_in(header["SelectorSet"]);
  request.options = selectors_in(header["OptionSet"]);
  request.compression = trimmed(header["CompressionType"].text);
  request.body = root["Body"];
  if (header.has("OperationTimeout")) {
    const auto timeout = parse_xml_duration(trimmed(header["OperationTimeout"].text));
    if (!timeout)
      throw Fault{Fault::kInvalidXml, "OperationTimeout is not a duration such as PT60S."};
    request.timeout = *timeout;
  }
  if (header.has("MaxEnvelopeSize")) {
    const auto size = parse_count(trimmed(header["MaxEnvelopeSize"].text), 1, kMaximumSize);
    if (!size) throw Fault{Fault::kInvalidXml, "MaxEnvelopeSize is not a number of bytes."};
    request.most_answer_bytes =
        std::clamp<std::size_t>(size.value(), kLeastEnvelopeBytes, kLongestXmlBytes);
  }
  for (const Element& one : header.children) {
    const std::string must = one.attribute("mustUnderstand");
    if ((must == "true" || must == "1") && std::ranges::count(kKnownHeaders, one.name) == 0) {
      request.not_understood = one.name;
    }
  }
  return request;
}

std::string answer_to(const Request& request, std::string_view body) {
  return envelope(request, request.action.empty() ? "" : request.action + "Response", body);
}

std::string fault_to(const Request& request, const Fault& fault, std::string_view computer) {
  const Fault::Kind& kind = fault.kind;
  const std::string code = kind.subcode.empty()
                               ? leaf("s:Value", "s:MustUnderstand")
                               : leaf("s:Value", kind.is_of_sender ? "s:Sender" : "s:Receiver") +
                                     around("s:Subcode", leaf("s:Value", kind.subcode));
  const std::string detail =
      "f:WSManFault xmlns:f=\"http://schemas.microsoft.com/wbem/wsman/1/wsmanfault\" Code=\"" +
      std::to_string(kind.number) + "\" Machine=\"" + escaped(computer) + "\"";
  return envelope(
      request, "http://schemas.dmtf.org/wbem/wsman/1/wsman/fault",
      around("s:Fault", around("s:Code", code) +
                            around("s:Reason", leaf("s:Text xml:lang=\"en-US\"", fault.reason)) +
                            around("s:Detail", around(detail, leaf("f:Message", fault.reason)))));
}

Properties properties_in(const Element& element) {
  Properties properties;
  for (const Element& child : element.children) properties.push_back(property_in(child));
  return properties;
}

Properties selectors_in(const Element& selector_set) {
  Properties selectors = properties_in(selector_set);
  for (std::size_t i = 0; i < selectors.size(); ++i) {
    selectors[i].name = selector_set.children[i].attribute("Name");
  }
  return selectors;
}

std::string xml_of(const Properties& properties) {
  using enum Property::Kind;
  std::string xml;
  for (const Property& property : properties) {
    const std::string tag = "p:" + property.name;
    if (property.kind == kNull) {
      xml += "<" + tag + " xsi:nil=\"true\"/>";
    } else if (property.kind == kEmbedded) {
      xml += around(tag, xml_of(property.parts));
    } else if (property.kind == kReference) {
      xml += around(tag, reference_xml_of(property));
    } else if (property.kind == kDatetime) {
      xml += around(tag, leaf("cim:Datetime", property.text));
    } else if (property.kind == kInterval) {
      xml += around(tag, leaf("cim:Interval", xml_duration_of(property.text)));
    } else {
      xml += leaf(tag, property.text);
    }
  }
  return xml;
}

std::string reference_xml(std::string_view resource, const Properties& selectors) {
  std::string set;
  for (const Property& key : selectors) {
    set += around("w:Selector Name=\"" + escaped(key.name) + "\"",
                  key.kind == Property::Kind::kReference
                      ? around("a:EndpointReference", reference_xml_of(key))
                      : escaped(key.text));
  }
  return leaf("a:Address", kAnonymous) +
         around("a:ReferenceParameters",
                leaf("w:ResourceURI", resource) + around("w:SelectorSet", set));
}

}  // namespace failsim::remote
