// Marks the commands that follow etcdctl's own logic and output. Every client command is marked when it is submitted,
// except in an old run (syntax/earlier_meaning.h), where only a line that begins with `etcdctl` is. So the parser marks
// such a line, and it is written with its prefix.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "script/console/syntax/command_table.h"

namespace orrery::script {

// The argument that a marked command has. It cannot be typed as a flag.
inline constexpr std::string_view kAsEtcdctl = "--etcdctl";
// The argument of a command that had --cert and no --user, with the certificate's file. It cannot be typed either.
inline constexpr std::string_view kUserInCertificate = "--user-in-certificate";

// etcdctl's flags for making a connection, which `help` does not list. Only a line that names etcdctl takes them.
std::span<const FlagRow> connection_flags();
// Joins --password to --user, and drops the other connection flags, since the cluster is in this process.
// Errors: a password without a user.
Result<void> take_connection_flags(Arguments& arguments);

// Whether the mark changes anything for this command. Only such a command, or a transaction, is marked.
bool differs_as_etcdctl(const CommandRow& row, const Arguments& arguments);
// Also makes a watch require a leader, unless its flag says otherwise.
void mark_as_etcdctl(const CommandRow& row, Arguments& arguments);

// Returns the command with all that its line implies in a world of this server model.
PlainCommand with_implied_flags(PlainCommand command, std::uint32_t model);
// The reverse: returns the spelling that the world keeps, which is the same for lines that mean the same.
PlainCommand without_implied_flags(PlainCommand command, std::uint32_t model);

}  // namespace orrery::script
