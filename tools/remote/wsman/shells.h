// WinRS: shells, and the commands that run in them (MS-WSMV 3.1.4).
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>

#include "tools/remote/shell/hosts.h"
#include "tools/remote/wsman/envelope.h"

namespace failsim::remote {

class Shells {
 public:
  // Returns the body of the response. Thread-safe. Throws a Fault or a cli::Failure.
  std::string serve(Hosts& hosts, const Request& request);

 private:
  struct Shell {
    std::uint64_t code_page = 0;
    json::object environment = {};
    std::map<std::string, std::shared_ptr<Job>> commands = {};
    std::chrono::steady_clock::time_point used = {};
  };

  std::string create(const std::string& user, const Request& request);
  Shell& shell_of(const std::string& user, const Request& request);
  static std::string begin(Hosts& hosts, Shell& shell, const Request& request);
  static std::shared_ptr<Job> command_of(const Shell& shell, const Element& naming);

  std::mutex mutex_;
  std::map<std::string, std::map<std::string, Shell>> shells_;  // by user and id
};

}  // namespace failsim::remote
