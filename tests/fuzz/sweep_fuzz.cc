// Takes any text as a timed fault, as the headers that name a request's sender, as two outputs that
// a form feed separates, as a stored case, as a service file, and as the name of a service's case.
#include <algorithm>
#include <exception>
#include <string>

#include <boost/json/parse.hpp>

#include "tests/fuzz/target.h"
#include "tools/analysis/sweep/driver/timed_faults.h"
#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/judge/output_pattern.h"
#include "tools/analysis/sweep/service/service_faults.h"

namespace failsim::cli::sweep {
namespace {

void fuzz_timed_fault(const std::string& text) {
  try {
    const TimedFault fault = parse_timed_fault(text);
    require(fault.delay.count() >= 0);
    require(parse_timed_fault(fault.line + " at=5m").delay == std::chrono::minutes(5));
  } catch (const Failure& failure) {
    require(!failure.error.message.empty());
  }
}

// These two characters separate the parts of a case's name.
void fuzz_sender(const std::string& text) {
  const json::object message = {{"operation", "listVms"},
                                {"method", "GET"},
                                {"target", "/v1/vms"},
                                {"body", ""},
                                {"id", ""},
                                {"node", ""},
                                {"leader", ""},
                                {"last_event", 0},
                                {"is_change", false},
                                {"agent", text},
                                {"origin", text}};
  Request request = describe_request(message, {});
  name_read(request);
  require(!request.name.empty() && request.name.find_first_of(":+") == std::string::npos);
}

void fuzz_outputs(const std::string& text) {
  const std::string first = text.substr(0, text.find('\f'));
  const std::string second = text.substr(first.size());
  const checks::OutputPattern pattern = checks::output_pattern(first, second);
  require(checks::is_like(pattern, first) && checks::is_like(pattern, second));
}

void fuzz_stored_case(const std::string& text) {
  Case faults;
  try {
    faults = case_from_json(json::parse(text));
  } catch (const Failure&) {
    return;
  } catch (const std::exception&) {
    return;
  }
  const Case again = case_from_json(case_to_json(faults));
  require(case_to_json(again) == case_to_json(faults));
  require(name_of(again) == name_of(faults) && sentence_of(again) == sentence_of(faults));
}

// In a valid file, every address has a service, and no name can leave the folder of the copies.
void fuzz_service_file(const std::string& text) {
  std::vector<scenario::Problem> problems;
  const ServiceFile file = parse_service_file(text, problems);
  if (!problems.empty()) return;
  require(!file.services.empty() && file.services.size() <= kMostServices);
  for (const Service& service : file.services) {
    require(!service.command.empty() && service.name.front() != '.' &&
            service.name.find('/') == std::string::npos);
    for (const std::string& word : service.command) {
      require(word == with_addresses(word, [&](const std::string& name) {
                require(name.empty() ||
                        std::ranges::count(file.services, name, &Service::name) == 1);
                return name.empty() ? "{address}" : "{address:" + name + "}";
              }));
    }
  }
}

void fuzz_service_case(const std::string& text) {
  ServiceFile file;
  file.services = {{"db"}};
  try {
    const Case faults = service_case_named(text, file);
    require(name_of(service_case_named(name_of(faults), file)) == name_of(faults));
    require(blackout_of(faults.front()) >= 0 && disk_seed_of(faults.front()).value_or(1) % 2 == 1);
  } catch (const Failure& failure) {
    require(!failure.error.message.empty());
  }
}

}  // namespace
}  // namespace failsim::cli::sweep

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(data, data + size);
  failsim::cli::sweep::fuzz_timed_fault(text);
  failsim::cli::sweep::fuzz_sender(text);
  failsim::cli::sweep::fuzz_outputs(text);
  failsim::cli::sweep::fuzz_stored_case(text);
  failsim::cli::sweep::fuzz_service_file(text);
  failsim::cli::sweep::fuzz_service_case(text);
  return 0;
}
