// Defines the two functions that the WebAssembly module exports to page/core.js, and the functions that it imports.
#include <new>
#include <string>

#include "gui/browser/core/requests.h"

namespace orrery::browser {

extern "C" {
__attribute__((import_module("page"), import_name("is_full"))) void page_is_full();
}

namespace {

// A partly updated world is unusable, so the web app restarts with a new module instance.
[[noreturn]] void end_for_want_of_memory() {
  page_is_full();
  __builtin_trap();
}

[[maybe_unused]] const std::new_handler previous_new_handler =
    std::set_new_handler(end_for_want_of_memory);

std::string& question() {
  static std::string buffer;
  return buffer;
}

}  // namespace

extern "C" {

// Returns a buffer of `size` bytes into which the caller writes the next request as UTF-8.
__attribute__((export_name("room"))) char* request_buffer(std::size_t size) {
  question().assign(size, '\0');
  return question().data();
}

// Its answer, up to a NUL. Both are JSON, and gui/browser/REQUESTS.md has a list of them.
__attribute__((export_name("ask"))) const char* ask() {
  static std::string answer;
  answer = answer_to(question());
  return answer.c_str();
}
}

}  // namespace orrery::browser
