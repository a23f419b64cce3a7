// Writes a history to the store in argv[1] and says after each batch how many there are, then waits
// to be killed. With a second argument it writes for ever instead, small lists of files.
#include <cstdio>
#include <memory>

#include <unistd.h>

#include "storage/rocks_store.h"
#include "tests/storage/history.h"

int main(int argc, char** argv) {
  if (argc != 2 && argc != 3) return 64;
  const bool is_endless = argc == 3;
  auto opened = failsim::RocksStore::open(argv[1], {nullptr, 0, is_endless ? 2048U : 1U << 20});
  if (!opened) {
    std::fprintf(stderr, "%s\n", opened.error().message.c_str());
    return 1;
  }
  const failsim::History history = failsim::draw_history(21, 400, 8'000);
  int written = 0;
  for (const failsim::DurableBatch& batch : history.batches) {
    if (opened.value()->write(batch)) return 1;
    std::printf("%d\n", ++written);
    std::fflush(stdout);
  }
  failsim::DurableBatch rows;
  rows.rows = {{"vm/web", std::string(50'000, 'x')}};
  rows.rows.emplace_back();
  // The rows "ring/" always have the numbers of the last 256 batches.
  for (int number = 0; is_endless; ++number) {
    rows.rows.back() = {"ring/" + std::to_string(number % 256), std::to_string(number)};
    if (opened.value()->write(rows)) return 1;
  }
  ::pause();
  return 0;
}
