#include "tools/cli/service_option.h"

#include "node/journal/program_files.h"
#include "tools/analysis/sweep/service/deployment.h"

namespace failsim::cli {

Arguments with_nodes_for(const sweep::ServiceFile& file, const Arguments& arguments) {
  const std::size_t nodes = sweep::nodes_for(file);
  const bool is_chosen = arguments.given("--nodes") || arguments.given("--import");
  return is_chosen ? arguments : arguments.with("--nodes", std::to_string(nodes));
}

json::object start_services(Context& context, const sweep::ServiceFile& file,
                            const ClusterDirectory& directory) {
  Client client(directory, directory.description().value(), context.options().time_limit);
  const fs::path folders = fs::absolute(directory.path()) / node::kProgramsFolder / "services";
  const sweep::Deployment deployment(file, client, folders, {});
  for (const sweep::Service& service : file.services) {
    if (!deployment.has_program(service.name)) deployment.start(service);
  }
  if (const auto obstacle = deployment.wait_until_ready(sweep::kServiceLimit)) {
    std::string log;
    for (const std::string& line : sweep::end_of_log(deployment.log_of(obstacle->vm)))
      log += "\n      " + line;
    fail(Code::kInvalidState,
         obstacle->clause + "." + (log.empty() ? "" : " Its log ends with:" + log),
         "See: failsim guest logs " + obstacle->vm);
  }
  json::object addresses;
  for (const auto& [vm, address] : deployment.addresses()) {
    addresses[vm] = address;
    context.output().message(
        std::string(vm).append(" is ready at ").append(address).append(", and works in ") +
        (folders / vm).string() + ".");
  }
  return addresses;
}

}  // namespace failsim::cli
