#include "platform/foreground_program.h"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/text.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): macOS declares it in no header

namespace orrery::platform {

Result<int> run_in_foreground(const std::vector<std::string>& argv,
                              const std::string& output_file) {
  std::vector<std::string> copies = argv;
  std::vector<char*> arguments;
  arguments.reserve(copies.size() + 1);
  for (std::string& word : copies) arguments.push_back(word.data());
  arguments.push_back(nullptr);

  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  if (!output_file.empty()) {
    ::posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    ::posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, output_file.c_str(),
                                       O_WRONLY | O_CREAT | O_TRUNC, 0600);
    ::posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
  }
  (void)std::fflush(nullptr);
  pid_t process = 0;
  const int failed =
      ::posix_spawnp(&process, arguments[0], &files, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  if (failed != 0) {
    return fail(Errc::InvalidArgument,
                text("{} could not be started: {}", argv[0], std::strerror(failed)));
  }

  const bool leaves_interrupts = output_file.empty();
  const auto before = leaves_interrupts ? std::signal(SIGINT, SIG_IGN) : nullptr;
  int status = 0;
  while (::waitpid(process, &status, 0) < 0 && errno == EINTR) {
  }
  if (leaves_interrupts) (void)std::signal(SIGINT, before);
  constexpr int kSignaled = 128;
  return WIFEXITED(status) ? WEXITSTATUS(status) : kSignaled + WTERMSIG(status);
}

}  // namespace orrery::platform
