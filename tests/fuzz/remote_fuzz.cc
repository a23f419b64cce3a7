// The parsers of what remote clients send; the first byte chooses one. Each refuses in a sentence
// or gives something that can be used, and all that is answered is XML. Stops the process if not.

#include <string>

#include "cluster/base/unicode.h"
#include "node/api/request_origin.h"
#include "node/model/condition.h"
#include "tests/fuzz/target.h"
#include "tools/backend/client/http.h"
#include "tools/windows/gateway/shell/path_translation.h"
#include "tools/windows/gateway/shell/single_cmdlet.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/envelope.h"
#include "tools/windows/gateway/wsman/filter.h"
#include "tools/windows/gateway/wsman/login.h"
#include "tools/windows/gateway/wsman/psrp.h"
#include "tools/windows/gateway/wsman/xpress.h"

namespace failsim::remote {
namespace {

void try_envelope(const std::string& text) {
  try {
    const Request request = parse_request(text);
    properties_in(request.content());
    require(parse_xml(answer_to({}, reference_xml(request.resource, {}))).ok());
  } catch (const Fault& fault) {
    require(!fault.reason.empty() && parse_xml(fault_to({}, fault, "node-1")).ok());
  }
}

void try_query(const std::string& text) {
  const Result<model::Query> query = model::parse_query(text);
  if (!query) return require(!query.error().message.empty());
  const model::Fields fields = {
      {"Name", model::kText, "Büro 1"}, {"State", model::kUint32, 2}, {"Start", model::kTime, 0}};
  const auto read = [&fields](std::string_view name) {
    const model::Field* field = find_field(fields, name);
    return field == nullptr ? std::nullopt : std::optional(*field);
  };
  const model::Condition& condition = query.value().condition;
  const model::Condition opposite{.test = model::Condition::Test::kNot, .parts = {condition}};
  require(holds(condition, read) != holds(opposite, read));
}

// Whatever a selector contains, it is one constant in the query.
void try_selector(const std::string& text) {
  const std::string wql = query_of_selectors("C", {text_property("Name", text)});
  const Result<model::Query> query = model::parse_query(wql);
  if (!query) return require(wql.size() > model::kLongestQueryBytes);
  const model::Condition* condition = &query.value().condition;
  while (condition->parts.size() == 1) condition = condition->parts.data();
  require(condition->property == "Name" && condition->constant == text);
}

void try_command_line(const std::string& text) {
  const Result<Command> command = parse_command_line(text);
  if (!command) return require(!command.error().message.empty());
  require(command.value().kind == Command::Kind::kFile || command.value().arguments.empty());
}

void try_cmdlet(const std::string& text) {
  const auto call = parse_cmdlet_call(text);
  require(!call || (!call->name.empty() && call->name.find('$') == std::string::npos));
}

void try_login(const std::string& text) {
  const std::string token = with_room_for_version(text);
  require(token.size() >= text.size() && token.starts_with(text.substr(0, 16)));
  const auto part = sealed_part(text);
  require(!part || (part->size() >= 16 && part->size() < text.size()));
}

void try_remoting(const std::string& text) {
  PipelineOutput output;
  output.take(text);
  require(!output.has_ended() || text.find("PipelineState") != text.npos);
  const std::optional<Packet> packet = parse_packet(text);
  if (!packet || packet->kind != "Data" || text.size() > kLongestXmlBytes / 2) return;
  const std::optional<Packet> again = parse_packet(line_of(*packet));
  require(again && again->id == packet->id && again->fragments == packet->fragments);
}

void try_base64(const std::string& text) {
  require(bytes_of_base64(base64_of(text)) == text);
  require(bytes_of_base64(text).value_or("").size() <= text.size());
}

void try_escaping(const std::string& text) {
  const std::string xml = leaf("a b=\"" + escaped(text) + "\"", text);
  const Result<Element> read = parse_xml(xml);
  if (xml.size() > kLongestXmlBytes) return require(!read.ok());
  require(read.ok() && read.value().children.empty());
  require(read.value().text == read.value().attribute("b"));
  require(escaped(read.value().text) == escaped(text));
}

// A path stays as it is or leads to the disk, and a second translation changes nothing.
void try_path(const std::string& text) {
  const std::string path = text.substr(0, text.find('\0'));
  const std::string once = translated(path);
  require(once == path || (once.starts_with(kSandboxDisk) && once.find('\\') == once.npos));
  require(translated(once) == once);
}

void try_xpress(const std::string& text) {
  constexpr std::size_t kLimit = 100'000;
  require(from_xpress(to_xpress(text), text.size()) == text);
  require(from_xpress(text, kLimit).value_or("").size() <= kLimit);
}

// A name becomes part of a line in the file of passwords, so it must not contain a separator.
void try_ntlm_name(const std::string& text) {
  const NtlmName name = claimed_name(text).value_or(NtlmName());
  require((name.domain + name.user).find_first_of(std::string(":\r\n#\\\0", 6)) == text.npos);
}

void try_origin(const std::string& text) {
  const auto origin = node::parse_request_origin(text);
  if (!origin) return;
  require(origin->script == as_one_line(origin->script));
  const std::string again = std::to_string(origin->line) + " " +
                            cli::percent_encoded(origin->cmdlet) + " " +
                            cli::percent_encoded(origin->script);
  require(again.size() > node::kLongestOrigin || node::parse_request_origin(again) == origin);
}

}  // namespace
}  // namespace failsim::remote

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace failsim::remote;
  constexpr void (*kParsers[])(const std::string&) = {
      try_envelope, try_query,     try_command_line, try_cmdlet,   try_login,
      try_base64,   try_escaping,  try_selector,     try_remoting, try_path,
      try_xpress,   try_ntlm_name, try_origin};
  if (size > 0) kParsers[data[0] % std::size(kParsers)]({data + 1, data + size});
  return 0;
}
