#include "tools/analysis/sweep/driver/interruption.h"

#include <cerrno>
#include <csignal>

#include <semaphore.h>
#include <unistd.h>

namespace failsim::cli::sweep {
namespace {

sem_t interruption_semaphore;
pid_t interruptible_process = 0;

void post_interruption(int signal) {
  if (::getpid() == interruptible_process) {
    ::sem_post(&interruption_semaphore);
    return;
  }
  // A forked child has inherited the handler.
  ::signal(signal, SIG_DFL);
  ::raise(signal);
}

}  // namespace

Interruption::Interruption() {
  ::sem_init(&interruption_semaphore, 0, 0);
  interruptible_process = ::getpid();
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    struct sigaction action = {};
    ::sigaction(signal, nullptr, &action);
    if (signal == SIGHUP && action.sa_handler == SIG_IGN) continue;  // This is so under nohup.
    action.sa_handler = post_interruption;
    action.sa_flags = SA_RESTART;
    ::sigaction(signal, &action, nullptr);
  }
  waiting_ = std::jthread([this] {
    while (::sem_wait(&interruption_semaphore) != 0 && errno == EINTR) {
    }
    source_.request_stop();
  });
}

Interruption::~Interruption() {
  ::sem_post(&interruption_semaphore);
}

}  // namespace failsim::cli::sweep
