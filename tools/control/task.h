// The coroutine type of the operations.
//
// A task runs from its call until it has to wait. A cluster that blocks never makes it wait, so the
// task has ended when the call returns. In a simulation, an event resumes it later. An exception
// leaves the task through co_await or get(). Destroying a task abandons it, so nothing may resume
// it afterwards. Arguments that are references must outlive the task.
//
// In a `do` loop whose condition has co_await, GCC 12 lets `continue` skip the condition. Avoid it.
//
// Asio's awaitable needs an executor to start and to resume, which would add events to a simulation
// and a run loop to every command.
#pragma once

#include <cassert>
#include <coroutine>
#include <exception>
#include <optional>
#include <utility>

namespace failsim::control {

template <typename T>
struct TaskValue {
  void return_value(T given) { value.emplace(std::move(given)); }
  T take() { return std::move(value).value(); }

  std::optional<T> value;
};

template <>
struct TaskValue<void> {
  void return_void() {}
  void take() {}
};

template <typename T = void>
class [[nodiscard]] Task {
 public:
  struct promise_type : TaskValue<T> {
    struct ResumeCaller : std::suspend_always {
      std::coroutine_handle<> await_suspend(std::coroutine_handle<promise_type> ended) noexcept {
        return ended.promise().caller;
      }
    };

    Task get_return_object() { return Task(Handle::from_promise(*this)); }
    std::suspend_never initial_suspend() { return {}; }
    ResumeCaller final_suspend() noexcept { return {}; }
    void unhandled_exception() { exception = std::current_exception(); }

    std::coroutine_handle<> caller = std::noop_coroutine();
    std::exception_ptr exception;
  };

  Task(Task&& other) noexcept : handle_(std::exchange(other.handle_, nullptr)) {}
  ~Task() {
    if (handle_) handle_.destroy();
  }

  bool has_ended() const { return handle_.done(); }
  // The task must have ended.
  T get() {
    assert(has_ended());
    if (handle_.promise().exception) std::rethrow_exception(handle_.promise().exception);
    return handle_.promise().take();
  }

  bool await_ready() const { return has_ended(); }
  void await_suspend(std::coroutine_handle<> caller) { handle_.promise().caller = caller; }
  T await_resume() { return get(); }

 private:
  using Handle = std::coroutine_handle<promise_type>;

  explicit Task(Handle handle) : handle_(handle) {}

  Handle handle_;
};

// Suspends a task, and stores the handle with which an event resumes it.
struct Suspension {
  bool await_ready() const { return false; }
  void await_suspend(std::coroutine_handle<> task) const { handle = task; }
  void await_resume() const {}

  std::coroutine_handle<>& handle;
};

}  // namespace failsim::control
