// What `etcdctl lock` and `etcdctl elect` do around the recipe in concurrency/lock_program.cc: what they print, and
// when they look at their session. A program that is not etcdctl is more careful with its session.
//   from: etcd etcdctl/ctlv3/command (lock_command.go, elect_command.go)
#pragma once

#include <string>

#include "sim/client/programs/program_api.h"

namespace orrery::client {

// etcdctl exits without closing its session, so its lease stays until it expires.
bool closes_session(const Program& program);
// etcdctl looks at its session only while it holds the lock.
bool watches_session_in_queue(const Program& program);

// Prints the holder's key and value, or what its command prints.
void print_acquired(ProgramApi& api, const LockHold& work, const rpc::ResponseHeader& header);
std::string session_expired_text(const Program& program, const LockHold& work);
// The error of `etcdctl lock` if its turn comes after its key was deleted. It is empty if the command does not notice.
std::string missing_key_error(const Program& program, const LockHold& work);
// These make etcdctl exit with an error once it has cleaned up.
void report_at_exit(Program& program, const std::string& error);
void report_interruption(Program& program);

}  // namespace orrery::client
