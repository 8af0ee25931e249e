#include "sim/client/etcdctl/lock_command.h"

namespace orrery::client {
namespace {

// What etcdctl reads back once it holds the lock.
rpc::RangeResponse own_key(const LockHold& work, const rpc::ResponseHeader& header) {
  rpc::RangeResponse out;
  out.header = header;
  out.count = 1;
  mvccpb::KeyValue& pair = out.kvs.emplace_back();
  pair.key = work.key;
  pair.create_revision = work.revision;
  pair.mod_revision = work.revision;
  pair.version = 1;
  pair.value = work.value;
  pair.lease = work.lease;
  return out;
}

// The only command that a simulated lock can run is `echo WORDS`, also inside `sh -c "..."`. $ETCD_LOCK_KEY is the
// holder's key, and $ETCD_LOCK_REV is `revision`.
std::string output_of_command(const LockHold& work, std::int64_t revision) {
  std::string output = work.command;
  const std::size_t echo = output.find("echo");
  if (echo == std::string::npos) return output + ": a world knows no such program, only echo";
  output.erase(0, echo + 4);
  while (!output.empty() && (output.front() == ' ')) output.erase(0, 1);
  while (!output.empty() && (output.back() == '"' || output.back() == '\'')) output.pop_back();
  const auto replace = [&](std::string_view name, const std::string& with) {
    const std::size_t at = output.find(name);
    if (at != std::string::npos) output.replace(at, name.size(), with);
  };
  replace("$ETCD_LOCK_KEY", std::string(work.key.view()));
  replace("$ETCD_LOCK_REV", std::to_string(revision));
  return output;
}

// The store's revision when the holder learned that its turn had come. After a wait, its key is older than that.
std::int64_t lock_revision(const ProgramApi& api, const LockHold& work,
                           const rpc::ResponseHeader& header) {
  if (!api.has_correction(Correction::LocksReportCurrentRevision)) return work.revision;
  return header.revision;
}

}  // namespace

bool closes_session(const Program& program) {
  return !program.style.as_etcdctl;
}

bool watches_session_in_queue(const Program& program) {
  return !program.style.as_etcdctl;
}

void print_acquired(ProgramApi& api, const LockHold& work, const rpc::ResponseHeader& header) {
  if (!work.command.empty())
    return api.say(output_of_command(work, lock_revision(api, work, header)));
  api.say(std::string(work.key.view()), own_key(work, header));
  api.say(std::string(work.value.view()));
}

std::string session_expired_text(const Program& program, const LockHold& work) {
  const bool names_command = program.style.as_etcdctl && work.kind == LockHold::Kind::Election;
  return names_command ? "elect: session expired" : "session expired";
}

std::string missing_key_error(const Program& program, const LockHold& work) {
  if (program.style.version != EtcdctlVersion::V3_4) return "mutex: session is expired";
  // 3.4 finds out only when it reads its key to print it. So it runs a command although it does not hold the lock.
  return work.command.empty() ? "lock lost on init" : "";
}

void report_at_exit(Program& program, const std::string& error) {
  if (program.style.as_etcdctl && program.wait_error.empty()) program.wait_error = error;
}

void report_interruption(Program& program) {
  if (program.style.as_etcdctl) program.wait_error = "context canceled";
}

}  // namespace orrery::client
