// Determines when etcdctl would prompt for a password that the command line omits. The answer is inserted into the
// line as if it had been typed there. A script cannot prompt, so there such a line is an error or carries no
// password.
//   from: etcdctl/ctlv3/command user_command.go (readPasswordInteractive), global.go (authCfgFromCmd)
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "script/language/text/source_location.h"

namespace orrery::script {

struct PasswordPrompt {
  std::string ask;    // "Password of bob: "
  std::string again;  // confirmation prompt for a new password; empty = ask once
  // The answer replaces [begin, end) of the line with `lead`, followed by the owner and the password as one word.
  std::size_t begin = 0;
  std::size_t end = 0;
  std::string lead;
  std::string owner;
  std::string user;
};

// The prompt for the first password that the line omits, as in `user add NAME`, `user passwd NAME` or `--user NAME`.
std::optional<PasswordPrompt> missing_password(const SourceLine& line);
std::string answered_line(const std::string& line, const PasswordPrompt& prompt,
                          const std::string& password);

// Answers the prompts of an etcdctl command where the user cannot be asked. A user gets the password that `transcript`
// has after `--user NAME:`, or else the one of etcd's documentation. Returns each prompt with its answer.
std::vector<std::string> assume_passwords(SourceLine& line, std::string_view transcript);

}  // namespace orrery::script
