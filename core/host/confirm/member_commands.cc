#include "host/confirm/member_commands.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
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
  MemberCommand out{.argv = {etcd.path, "--bcrypt-cost=4"}};
  for (const std::string& flag : start.flags) {
    const auto accepted = accepted_flag(etcd, flag, scratch);
    if (!accepted) return fail(accepted.error());
    out.argv.push_back(*accepted);
  }
  if (!start.needs_etcdutl) return out;
  const auto etcdutl = find_etcdutl(etcd);
  if (!etcdutl) return fail(etcdutl.error());
  out.etcdutl = *etcdutl;
  return out;
}

// Returns the binary for this start, which has no path if it is a release to build.
EtcdBinary binary_for(const MemberStart& start, server::Version line, const EtcdBinary& tested,
                      const std::vector<EtcdBinary>& others) {
  if (runs_tested_binary(start, line)) return tested;
  const std::string version = server::release_of(start.release);
  const std::string minor = version.substr(0, version.rfind('.') + 1);
  const auto given = std::ranges::find_if(others, [&](const EtcdBinary& one) {
    return start.is_exact ? one.version == version : one.version.starts_with(minor);
  });
  return given == others.end() ? EtcdBinary{.path = {}, .version = version} : *given;
}

}  // namespace

std::vector<std::string> builds_for(const std::vector<MemberStart>& starts,
                                    const EtcdBinary& tested,
                                    const std::vector<EtcdBinary>& others) {
  std::vector<std::string> out;
  const auto add = [&](const std::string& program, const EtcdBinary& etcd) {
    if (needs_build(program, "v" + etcd.version)) out.push_back(program + " v" + etcd.version);
  };
  if (tested.path.empty()) add("etcd", tested);
  const server::Version line = tested_line(starts, tested);
  for (const MemberStart& start : starts) {
    const EtcdBinary etcd = binary_for(start, line, tested, others);
    if (etcd.path.empty()) add("etcd", etcd);
    if (start.needs_etcdutl && !has_etcdutl_beside(etcd)) add("etcdutl", etcd);
  }
  return out;
}

Result<std::vector<MemberCommand>> member_commands(const std::vector<MemberStart>& starts,
                                                   const EtcdBinary& tested,
                                                   const std::vector<EtcdBinary>& others,
                                                   const std::string& scratch) {
  const server::Version line = tested_line(starts, tested);
  std::vector<MemberCommand> out;
  for (const MemberStart& start : starts) {
    Result<EtcdBinary> etcd = binary_for(start, line, tested, others);
    if (etcd->path.empty() && start.release.line == server::Version::V3_4) {
      return fail(Errc::Unavailable,
                  text("the script starts etcd {}, and Orrery cannot build releases before v3.5.0; "
                       "name its binary with --with",
                       etcd->version));
    }
    if (etcd->path.empty()) etcd = find_etcd("v" + etcd->version, scratch);
    auto command = etcd ? command_for(start, *etcd, scratch) : fail(etcd.error());
    if (!command) return fail(command.error());
    out.push_back(std::move(*command));
  }
  return out;
}

}  // namespace orrery::cli
