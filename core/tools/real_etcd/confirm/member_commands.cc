#include "real_etcd/confirm/member_commands.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "compat/release.h"
#include "platform/files.h"
#include "platform/own_files.h"

namespace orrery::real_etcd {
namespace {

// The key need not be secret, since the members hold only the script's data, and the script has their passwords.
Result<std::string> with_jwt_key(const std::string& flag, const std::string& scratch) {
  const std::string key = scratch + "/jwt.key";
  const auto written = platform::write_own_file(key, "orrery-confirm");
  if (!written) return fail(written.error());
  return text("{},sign-method=HS256,priv-key={}", flag, key);
}

Result<MemberCommand> command_for(const MemberStart& start, const EtcdBinary& etcd,
                                  const std::string& scratch) {
  MemberCommand out{.argv = {etcd.path}, .version = etcd.version};
  // The lowest cost keeps a login as fast as the script assumes. The flag came with 3.4.
  if (minor_of(etcd.version) >= 4) out.argv.emplace_back("--bcrypt-cost=4");
  for (const std::string& flag : start.flags) {
    const auto accepted = flag.starts_with("--auth-token=jwt") ? with_jwt_key(flag, scratch)
                                                               : accepted_flag(etcd, flag, scratch);
    if (!accepted) return fail(accepted.error());
    out.argv.push_back(*accepted);
  }
  if (!start.needs_etcdutl) return out;
  const auto tool = find_restore_tool(etcd);
  if (!tool) return fail(tool.error());
  out.restore_tool = *tool;
  return out;
}

EtcdBinary binary_for(const MemberStart& start, const BinaryChoice& binaries) {
  const std::string version = version_of(start);
  if (!start.is_exact && minor_of(version) == binaries.stands_for) return binaries.tested;
  const auto fits = [&](const EtcdBinary& one) {
    return start.is_exact ? one.version == version : minor_of(one.version) == minor_of(version);
  };
  // A control that is a cluster of one release must not get a second patch release.
  if (!start.imitated.empty() && fits(binaries.tested)) return binaries.tested;
  const auto given = std::ranges::find_if(binaries.others, fits);
  return given == binaries.others.end() ? EtcdBinary{.path = {}, .version = version} : *given;
}

}  // namespace

std::string version_of(const MemberStart& start) {
  return start.imitated.empty() ? server::release_of(start.release) : start.imitated;
}

int tested_minor(const std::vector<MemberStart>& starts, const EtcdBinary& tested) {
  const auto own = std::ranges::find_if(starts, [&](const MemberStart& start) {
    return !start.is_exact && minor_of(version_of(start)) == minor_of(tested.version);
  });
  return minor_of(version_of(own == starts.end() ? starts.front() : *own));
}

std::vector<std::string> uncached_programs(const std::vector<MemberStart>& starts,
                                           const BinaryChoice& binaries) {
  std::vector<std::string> out;
  const auto add_server = [&](const EtcdBinary& etcd) {
    if (etcd.path.empty() && is_uncached("etcd", "v" + etcd.version))
      out.push_back("etcd v" + etcd.version);
  };
  add_server(binaries.tested);
  for (const MemberStart& start : starts) {
    const EtcdBinary etcd = binary_for(start, binaries);
    add_server(etcd);
    if (start.needs_etcdutl && needs_etcdutl_build(etcd)) out.push_back("etcdutl v" + etcd.version);
  }
  return out;
}

Result<std::vector<MemberCommand>> member_commands(const std::vector<MemberStart>& starts,
                                                   const BinaryChoice& binaries,
                                                   const std::string& scratch) {
  std::vector<MemberCommand> out;
  for (const MemberStart& start : starts) {
    Result<EtcdBinary> etcd = binary_for(start, binaries);
    if (etcd->path.empty()) etcd = find_etcd("v" + etcd->version, scratch);
    auto command = etcd ? command_for(start, *etcd, scratch) : fail(etcd.error());
    if (!command) return fail(command.error());
    out.push_back(std::move(*command));
  }
  return out;
}

}  // namespace orrery::real_etcd
