// The operating system calls that POSIX lacks or that Linux does better. The rest of Orrery uses only POSIX.
//   in: system_layer_linux.cc, or system_layer_posix.cc on other systems and with -DORRERY_POSIX=ON
#pragma once

#include <array>
#include <csignal>
#include <cstdint>
#include <ctime>
#include <string>
#include <sys/stat.h>
#include <sys/types.h>
#include <vector>

#include "platform/file_descriptor.h"

namespace orrery::platform {

// -- Descriptors. On failure they are not open, and errno says why. All sockets close on exec().

enum class SocketMode : std::uint8_t { Blocking, NonBlocking };

Descriptor open_socket(int family, int type, SocketMode mode);
// The connection does not block.
Descriptor accept_connection(int listener);
// Two connected local stream sockets that do not block.
std::array<Descriptor, 2> open_socket_pair();
// The read end and the write end. `flags` may have O_CLOEXEC and O_NONBLOCK.
std::array<Descriptor, 2> open_pipe(int flags);

// -- Files

// Makes the file's bytes and length durable. Returns false on an error, with errno set.
bool sync_data(int file);
// Copies up to `max_bytes` bytes at offset `at` to the same offset in another file. Returns the count, 0 on an error.
std::size_t copy_file_bytes(int from, int to, off_t at, std::size_t max_bytes);
std::timespec modification_time(const struct stat& file);

// -- Between fork() and exec(). These do not allocate.

// Marks every descriptor but the standard streams as close-on-exec.
void close_inherited_on_exec();
// Has the system kill this process when its parent ends, where it can. Returns false if the parent has ended already.
bool end_with_parent(pid_t parent);

// -- Processes

// Takes one of the signals, which all threads must have blocked. Returns 0 if none arrives in time.
int wait_for_signal(const sigset_t& signals, int timeout_ms);
// The CPU time that a running process has used, in milliseconds.
std::uint64_t cpu_ms_of_process(pid_t process);
// The same for a process group, including the processes that were waited for. 0 if the system cannot tell.
std::uint64_t cpu_ms_of_group(pid_t group);
// The number of processes in a group. 0 if the system cannot tell.
std::uint64_t size_of_group(pid_t group);
// The number of processes and threads of all users. 0 if the system cannot tell.
std::uint64_t tasks_of_system();
// The number of cores that this process may be scheduled on.
std::uint32_t schedulable_cores();
// The absolute path of this process's executable, or an empty string.
std::string own_executable();
// The folder from which this process loaded the C++ runtime, or an empty string.
std::string runtime_library_folder();

// Fields that the system does not report are zero or empty.
struct OwnProcess {
  std::uint64_t virtual_bytes = 0;
  std::uint64_t resident_bytes = 0;
  double start_time = 0;  // seconds since 1970
  std::vector<std::string> command_line = {};
};

OwnProcess own_process();

}  // namespace orrery::platform
