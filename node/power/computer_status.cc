#include "node/power/computer_status.h"

#include "cluster/base/incarnation.h"

namespace failsim::node {

std::string_view ComputerStatus::service_state_name(const pb::Node* row) const {
  const bool has_joined = row != nullptr && instance_of(row->incarnation()) == service;
  return kServiceStates[!service ? 0 : has_joined ? 2 : 1];
}

ComputerStatus running_computer(std::uint32_t service) {
  return {.state = ComputerState::kOn, .service = service, .answers_ping = true};
}

boost::json::value computers_as_json(const Computers& computers) {
  boost::json::array rows;
  for (const auto& [id, status] : computers) {
    rows.push_back(boost::json::object{
        {"id", id},
        {"state", static_cast<int>(status.state)},
        {"service", status.service ? boost::json::value(*status.service) : nullptr},
        {"answers_ping", status.answers_ping},
        {"is_shutdown_scheduled", status.is_shutdown_scheduled},
        {"is_changing", status.is_changing},
        {"is_stuck", status.is_stuck},
        {"booted_ns", status.booted_ns},
        {"is_shutdown_postponed", status.is_shutdown_postponed}});
  }
  return rows;
}

Computers computers_from_json(const boost::json::value& rows) {
  Computers computers;
  for (const boost::json::value& row : rows.as_array()) {
    const boost::json::value& service = row.at("service");
    computers[row.at("id").to_number<NodeId>()] = {
        static_cast<ComputerState>(row.at("state").to_number<std::uint8_t>()),
        service.is_null() ? std::nullopt : std::optional(service.to_number<std::uint32_t>()),
        row.at("answers_ping").as_bool(),
        row.at("is_shutdown_scheduled").as_bool(),
        row.at("is_changing").as_bool(),
        row.at("is_stuck").as_bool(),
        row.at("booted_ns").to_number<std::int64_t>(),
        row.at("is_shutdown_postponed").as_bool()};
  }
  return computers;
}

}  // namespace failsim::node
