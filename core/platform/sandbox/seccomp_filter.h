// Restricts the system calls of an untrusted program with two seccomp filters. The first is installed before the
// program starts: it may read files and use the terminal, but neither it nor its children may write files or use the
// network. The program installs the second itself before it calls untrusted code, and may then only compute and write
// to open descriptors.
//   note: a call that the first filter denies fails with "not permitted". One that the second denies ends the
//            program, which reports the call.
#pragma once

#include <string>

namespace orrery::platform {

// The descriptor on which a sandboxed program reports to its parent.
inline constexpr int kTells = 3;
// The exit status of one that was refused something behind the second wall.
inline constexpr int kOverstepped = 99;

// Empty = this system can build them.
std::string why_not_sandboxed();

// Around the calling process and all that it becomes. False = it cannot be built. Needs no memory.
bool stand_behind_first_wall();
// The first one for a program that may have threads, as Go's, Java's and JavaScript's have by themselves.
bool stand_behind_first_wall_with_threads();
// The second one, around the calling process, for ever.
void shut_in();

// Around the whole process with all its threads, for ever: it opens no socket, looks into no other process and starts
// no program, unless it `may_start` some, which then stand behind it, too. What is open stays so. False = it cannot be
// built. Needs no memory.
bool stand_alone(bool may_start = false);

}  // namespace orrery::platform
