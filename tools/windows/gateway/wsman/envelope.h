// Parses WS-Management requests (DSP0226, MS-WSMV) and builds the SOAP envelopes of responses and
// faults. Responses use the same XML prefixes as Windows, because some clients search for them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/time.h"
#include "tools/windows/gateway/wsman/property.h"
#include "tools/windows/gateway/xml.h"

namespace failsim::remote {

inline constexpr std::string_view kTransfer = "http://schemas.xmlsoap.org/ws/2004/09/transfer";
inline constexpr std::string_view kEnumeration =
    "http://schemas.xmlsoap.org/ws/2004/09/enumeration";
inline constexpr std::string_view kShell =
    "http://schemas.microsoft.com/wbem/wsman/1/windows/shell";
inline constexpr std::string_view kWmi = "http://schemas.microsoft.com/wbem/wsman/1/wmi";
inline constexpr std::string_view kNamespaceSelector = "__cimnamespace";

struct FaultKind {
  std::string_view subcode;
  std::uint32_t number;  // of WSManFault, as in wsmerror.h
  bool is_of_sender = true;
};

// Thrown, and answered with status 500.
struct Fault {
  using Kind = FaultKind;
  static constexpr Kind kAccessDenied{"w:AccessDenied", 5};
  static constexpr Kind kNotFound{"a:DestinationUnreachable", 0x80338000};
  static constexpr Kind kNotUnderstood{"", 0x80338010};
  static constexpr Kind kActionNotSupported{"a:ActionNotSupported", 0x80338013};
  static constexpr Kind kFilterNotSupported{"n:FilteringNotSupported", 0x80338018};
  static constexpr Kind kUnknownDialect{"n:FilterDialectRequestedUnavailable", 0x80338019};
  static constexpr Kind kInvalidFilter{"n:CannotProcessFilter", 0x8033801A};
  static constexpr Kind kInvalidContext{"n:InvalidEnumerationContext", 0x8033801B, false};
  static constexpr Kind kTimedOut{"w:TimedOut", 0x80338029, false};
  static constexpr Kind kInvalidOptions{"w:InvalidOptions", 0x80338039};
  static constexpr Kind kInvalidParameter{"w:InvalidParameter", 0x8033803A};
  static constexpr Kind kQuotaLimit{"w:QuotaLimit", 0x8033803F};
  static constexpr Kind kInvalidXml{"w:SchemaValidationError", 0x80338041};
  static constexpr Kind kInvalidSelectors{"w:InvalidSelectors", 0x8033805B};

  Kind kind;
  std::string reason;
};

// Converts a cluster error into a fault that carries its code as an HRESULT.
Fault fault_of(const Error& error);

struct Request {
  std::string action;
  std::string resource;  // its URI
  std::string message_id;
  Properties selectors;
  Properties options;
  std::string compression;  // the algorithm for the streams of a new shell, or empty
  Duration timeout = 60 * kSecond;
  std::size_t most_answer_bytes = kLongestXmlBytes;
  std::string not_understood;  // a header that has to be obeyed, and is not known
  Element body;

  // Returns true if the action is "SPACE/verb".
  bool asks(std::string_view space, std::string_view verb) const;
  // The first element in the body.
  const Element& content() const;
};

// Throws a Fault.
Request parse_request(std::string_view xml);
// Parses a duration such as "PT60S" or "P1DT2H3M4.5S".
std::optional<Duration> parse_xml_duration(std::string_view text);

std::string answer_to(const Request& request, std::string_view body);
std::string fault_to(const Request& request, const Fault& fault, std::string_view computer);

// The children of an element as properties, and back with the prefix "p:".
Properties properties_in(const Element& element);
Properties selectors_in(const Element& selector_set);
std::string xml_of(const Properties& properties);
// Returns the content of an endpoint reference.
std::string reference_xml(std::string_view resource, const Properties& selectors);

}  // namespace failsim::remote
