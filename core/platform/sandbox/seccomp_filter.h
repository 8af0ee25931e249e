// Walls: which system calls somebody else's program may make.
//   used by: sandbox.h, coprocess.h (the first), lab/code (the second), gui (stand_alone)    uses: Linux's seccomp
//   ideas:   the first wall stands before the program begins: it may read files and use the terminal, and neither
//            write, nor talk to others, nor start anything that may. The program builds the second itself before it
//            calls what nobody knows: then it may compute, and write to what is open.
//   note:    who asks for more than the first wall allows is told "not permitted". Behind the second one the program
//            ends, and tells what it was about to do.
#pragma once

#include <string>

namespace orrery::platform {

// Where a confined program tells something to whoever started it.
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
