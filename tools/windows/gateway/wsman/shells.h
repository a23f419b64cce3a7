// The open shells of all accounts: it opens them within the limits, and finds the one that a
// request is for.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>

#include "tools/windows/gateway/shell/hosts.h"
#include "tools/windows/gateway/wsman/enumerations.h"
#include "tools/windows/gateway/wsman/shell.h"

namespace failsim::remote {

struct ShellKind;

class Shells {
 public:
  static bool is_shell(std::string_view resource);

  // Returns the body of the response. Thread-safe. Throws a Fault or a cli::Failure.
  std::string serve(Hosts& hosts, const Request& request, const Computer& computer);
  // Returns the user's shells on that computer, for an Enumerate request. Thread-safe.
  Enumerations::Items list(const std::string& user, const Request& request,
                           const Computer& computer);

 private:
  struct Open {
    std::shared_ptr<Shell> shell;
    const ShellKind* kind = nullptr;
    Computer computer;
    std::string xml;  // the element rsp:Shell
    std::chrono::steady_clock::time_point used;
  };
  using OpenById = std::map<std::string, Open>;

  std::string create(Hosts& hosts, const Request& request, const Computer& computer);
  static void make_room(OpenById& open, const ShellKind& kind, const std::string& user);
  Open find(const std::string& user, const Request& request, const Computer& computer);

  std::mutex mutex_;
  std::map<std::string, OpenById> of_user_;
};

}  // namespace failsim::remote
