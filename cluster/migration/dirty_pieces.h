// The memory of a guest of known habits as pre-copy meets it: how much of it is dirty, piece by
// piece, in the order in which a round goes through it.
//
// Modelled VMs are this in both worlds; and it is what a course is reckoned on.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "cluster/base/time.h"
#include "cluster/migration/dirty_habit.h"
#include "cluster/migration/dirty_memory.h"

namespace failsim {

class DirtyPieces final : public DirtyMemory {
 public:
  static constexpr std::size_t kPieces = 64;

  DirtyPieces() = default;  // no memory
  // All of `memory_bytes` is dirty; the working set is at its start, in so many pieces.
  DirtyPieces(const DirtyHabit& habit, std::uint64_t memory_bytes, std::size_t pieces);
  // Chooses the number of pieces that the guest's pattern needs.
  DirtyPieces(const DirtyHabit& habit, std::uint64_t memory_bytes);

  // The guest executes for so long.
  void execute(Duration elapsed);
  // From now on it writes at another rate, with what was dirtied until now.
  void set_steps_per_second(std::uint64_t steps) { habit_.set_steps_per_second(steps); }

  std::uint64_t dirty_bytes() const override;
  void begin_round() override { visited_ = 0; }
  std::uint64_t take(std::uint64_t most) override;

  // Returns the bytes that are already marked as clean, and that take() will hand out next. To take
  // them in one part changes nothing but the number of steps.
  std::uint64_t rest_of_piece() const { return left_bytes_; }

  std::size_t count() const { return pieces_.size(); }
  // Marks a whole piece as clean, and returns how much of it was dirty.
  std::uint64_t take_piece(std::size_t piece);

  const DirtyHabit& habit() const { return habit_; }

 private:
  struct Piece {
    std::uint64_t first = 0;
    std::uint64_t end = 0;
    bool was_taken = false;
    std::uint64_t clean_since = 0;  // step, once it was taken
  };

  std::uint64_t dirty_bytes_of(std::size_t piece) const;
  std::size_t visit_next_piece();

  DirtyHabit habit_;
  std::vector<Piece> pieces_;  // those of the working set, and then the rest of the memory
  std::size_t working_set_pieces_ = 0;
  std::size_t visited_ = 0;       // pieces, in this round
  std::size_t entry_piece_ = 0;   // where this round enters the working set
  // The bytes of the current piece that take() has not returned yet.
  std::uint64_t left_bytes_ = 0;
  std::uint64_t steps_ = 0;
  std::uint64_t step_fraction_ = 0;  // of the next one, in units of 10^-9
};

}  // namespace failsim
