#include "platform/print.h"

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

#include "platform/terminal.h"

namespace orrery::platform {

namespace {

std::atomic<int> output_errno = 0;

bool put(std::FILE* stream, const std::string& text) {
  const bool is_whole = std::fwrite(text.data(), 1, text.size(), stream) == text.size();
  return std::fflush(stream) == 0 && is_whole;
}

}  // namespace

void out(const std::string& text) {
  if (!put(stdout, text)) output_errno = errno;
}

void err(const std::string& text) {
  put(stderr, text);
}

int stopped(const Error& error) {
  const bool colour = wants_colour(StandardStream::Err);
  err((colour ? "\x1b[31morrery:\x1b[0m " : "orrery: ") + error.detail + "\n");
  return exit_status(error);
}

void reserve_standard_streams() {
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    // open() returns the lowest free descriptor. It is read-only, so that writes still fail.
    if (::fcntl(stream, F_GETFD) < 0) (void)::open("/dev/null", O_RDONLY);
  }
}

int status_after_output(int status) {
  out("");
  if (std::ferror(stdout) == 0) return status;
  const int reason = output_errno == 0 ? EIO : output_errno.load();
  (void)stopped({Errc::Io, std::string("standard output: cannot write: ") + std::strerror(reason)});
  return status == kHolds ? kUsageError : status;
}

}  // namespace orrery::platform
