// The environment variables of a sandboxed program. What submitted code prints goes back to its author, so it must not
// see the tokens and passwords that a teacher's shell or a CI job holds.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::platform {

enum class Inherited : std::uint8_t {
  Listed,  // a fixed list of those that compilers and runtimes need
  All,     // for the user's own program; within do_within(), it is the list as well
};

// It is prepared before fork(), because the new process must not allocate.
class ChildEnvironment {
 public:
  // With the list, HOME is `home`, or a path that does not exist. `settings`, as NAME=VALUE, override the rest.
  ChildEnvironment(Inherited variables, const std::string& home,
                   std::vector<std::string> settings = {});
  ChildEnvironment(const ChildEnvironment&) = delete;
  ChildEnvironment& operator=(const ChildEnvironment&) = delete;

  // Makes it the calling process's environment.
  void install();

 private:
  std::vector<std::string> settings_;
  std::vector<char*> pointers_;
};

}  // namespace orrery::platform
