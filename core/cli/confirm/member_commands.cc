#include "cli/confirm/member_commands.h"

#include <algorithm>
#include <utility>

#include "compat/release.h"

namespace orrery::cli {
namespace {

server::Version tested_line(const std::vector<MemberStart>& starts, const EtcdBinary& tested) {
  const auto own = std::ranges::find_if(starts, [&](const MemberStart& start) {
    const std::string prefix = std::string(server::to_text(start.release.line)) + ".";
    return !start.is_exact && ("v" + tested.version).starts_with(prefix);
  });
  return (own == starts.end() ? starts.front() : *own).release.line;
}

bool runs_tested_binary(const MemberStart& start, server::Version tested) {
  return !start.is_exact && start.release.line == tested;
}

Result<MemberCommand> command_for(const MemberStart& start, const EtcdBinary& etcd,
                                  const std::string& scratch) {
  // The lowest cost keeps a login as fast as the script assumes.
  MemberCommand out{.words = {etcd.path, "--bcrypt-cost=4"}};
  for (const std::string& flag : start.flags) {
    const auto accepted = accepted_flag(etcd, flag, scratch);
    if (!accepted) return fail(accepted.error());
    out.words.push_back(*accepted);
  }
  if (!start.needs_etcdutl) return out;
  const auto etcdutl = find_etcdutl(etcd);
  if (!etcdutl) return fail(etcdutl.error());
  out.etcdutl = *etcdutl;
  return out;
}

}  // namespace

std::vector<std::string> builds_for(const std::vector<MemberStart>& starts,
                                    const EtcdBinary& tested) {
  std::vector<std::string> out;
  const auto add = [&](const std::string& program, const std::string& release) {
    if (needs_build(program, release)) out.push_back(program + " " + release);
  };
  if (tested.path.empty()) add("etcd", "v" + tested.version);
  const server::Version line = tested_line(starts, tested);
  for (const MemberStart& start : starts) {
    const bool is_tested = runs_tested_binary(start, line);
    const std::string release = is_tested ? "v" + tested.version : server::word_of(start.release);
    if (!is_tested) add("etcd", release);
    if (start.needs_etcdutl && !(is_tested && has_etcdutl_beside(tested))) add("etcdutl", release);
  }
  return out;
}

Result<std::vector<MemberCommand>> member_commands(const std::vector<MemberStart>& starts,
                                                   const EtcdBinary& tested,
                                                   const std::string& scratch) {
  const server::Version line = tested_line(starts, tested);
  std::vector<MemberCommand> out;
  for (const MemberStart& start : starts) {
    Result<EtcdBinary> etcd = tested;
    if (!runs_tested_binary(start, line)) {
      etcd = find_etcd(server::word_of(start.release), scratch);
    }
    auto command = etcd ? command_for(start, *etcd, scratch) : fail(etcd.error());
    if (!command) return fail(command.error());
    out.push_back(std::move(*command));
  }
  return out;
}

}  // namespace orrery::cli
