// Replaces passwords with their bcrypt hashes before a command runs, so that from etcd 3.5 on no password appears in
// a world, a saved run or a log.
//
// The password in `user add alice:pw` or `--user alice:pw` becomes a matching hash that some member already stores,
// or else one salted with the run's seed and the user name. The same password therefore gives the same hash, also on
// replay. The line then has "bcrypt:HASH" in the password's place, so that it can run again. A bare hash is a password
// like any other, as it is to etcd. etcd 3.4 writes plaintext passwords to its log, so they are kept there.
//   invariant: without_passwords(without_passwords(c)) is without_passwords(c).
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "script/console/syntax/command.h"
#include "sim/world.h"

namespace orrery::script {

// False if without_passwords() would not change the command.
bool may_hold_password(const CommandBody& body);
// Errors: bcrypt's own (a password over 72 bytes).
Result<CommandBody> without_passwords(const CommandBody& body, const sim::World& world);
// The same for an external client's request, in which even a hash is treated as a plaintext password.
Result<rpc::Request> without_passwords(const rpc::Request& request, const sim::World& world);
// How a line spells the password of a login in this world.
std::string with_hash_label(const std::string& password, const sim::World& world);
// The command with another word in the place of each password or hash, also in a command that it holds.
CommandBody with_other_passwords(const CommandBody& body,
                                 const std::function<std::string(const std::string&)>& other);
// Whether the line contains a password. Callers check this before writing it to a file.
bool names_a_password(std::string_view line);
// For the screen: the line with dots in place of each password or hash.
std::string with_dotted_passwords(const std::string& line);

}  // namespace orrery::script
