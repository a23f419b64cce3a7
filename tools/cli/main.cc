#include "tools/base/spawn.h"
#include "tools/cli/command_line.h"

int main(int argc, char** argv) {
  failsim::cli::raise_open_file_limit();
  return failsim::cli::run_command_line(argc, argv);
}
