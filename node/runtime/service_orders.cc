#include "node/runtime/service_orders.h"

#include <fstream>

#include <boost/json/parse.hpp>

#include "node/runtime/node_files.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

constexpr const char* kOrdersFile = "/service-orders";
constexpr const char* kReportFile = "/service-report";

// A file has the fields as decimal numbers, in this order.
auto fields_in_file(ServiceOrders& orders) {
  return std::tie(orders.boot, orders.instance, orders.want, orders.forces_quorum,
                  orders.prevents_quorum, orders.prepares_shutdown, orders.drains);
}

auto fields_in_file(ServiceReport& report) {
  return std::tie(report.instance, report.is_running, report.is_prepared, report.reboot_time,
                  report.settings_as_of.first, report.settings_as_of.second, report.votes.nodes,
                  report.votes.witness, report.votes.needed, report.votes.has_heir);
}

template <typename Content>
std::optional<Error> write_numbers(const std::string& path, Content content) {
  std::string text;
  const auto add = [&text](auto field) {
    text += std::to_string(static_cast<std::uint64_t>(field)) + "\n";
  };
  std::apply([&add](auto... fields) { (add(fields), ...); }, fields_in_file(content));
  return write_file_atomically(path, text);
}

template <typename Content>
std::optional<Content> read_numbers(const std::string& path) {
  std::ifstream file(path);
  const auto take = [&file]<typename Field>(Field& field) {
    std::uint64_t number = 0;
    file >> number;
    field = static_cast<Field>(number);
  };
  Content content;
  std::apply([&take](auto&... fields) { (take(fields), ...); }, fields_in_file(content));
  return file ? std::optional(content) : std::nullopt;
}

}  // namespace

std::optional<Error> write_service_orders(const std::string& directory,
                                          const ServiceOrders& orders) {
  return write_numbers(directory + kOrdersFile, orders);
}

std::optional<ServiceOrders> read_service_orders(const std::string& directory) {
  return read_numbers<ServiceOrders>(directory + kOrdersFile);
}

std::optional<Error> write_service_report(const std::string& directory,
                                          const ServiceReport& report) {
  return write_numbers(directory + kReportFile, report);
}

std::optional<ServiceReport> read_service_report(const std::string& directory) {
  return read_numbers<ServiceReport>(directory + kReportFile);
}

std::optional<Computers> read_published_computers(const std::string& directory) {
  const auto text = failsim::read_file(directory_above(directory) + "/processes.json");
  boost::system::error_code missing;
  const boost::json::value published =
      boost::json::parse(text ? text.value().value_or("") : "", missing);
  const boost::json::value* const rows = published.find_pointer("/computers", missing);
  return rows == nullptr ? std::nullopt : std::optional(computers_from_json(*rows));
}

}  // namespace failsim::node
