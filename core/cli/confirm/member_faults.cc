#include "cli/confirm/member_faults.h"

#include <utility>

#include "base/overloaded.h"
#include "cli/confirm/real_member.h"
#include "platform/files.h"

namespace orrery::cli {
namespace {

using RealFaultKind = real::InjectFault::Kind;
using RealFaults = Result<std::vector<real::InjectFault>>;

RealFaults no_counterpart(std::string reason) {
  return fail(Errc::Unavailable, std::move(reason));
}

RealFaults one_real_fault(real::InjectFault fault) {
  return std::vector<real::InjectFault>{std::move(fault)};
}

// A backend commit has two fsyncs.
RealFaults slow_fsyncs(std::uint32_t no, Nanos fsync) {
  const auto sleep = [&](std::string failpoint, std::int64_t times) {
    const server::FailpointTerm term{.kind = server::FailpointTerm::Kind::Sleep,
                                     .sleep = Nanos(times * fsync.value())};
    return real::InjectFault{no, RealFaultKind::LastingFailpoint, std::move(failpoint),
                             fsync == Nanos(0) ? "off" : to_text(term)};
  };
  return std::vector{sleep("walBeforeSync", 1), sleep("beforeCommit", 2)};
}

RealFaults real_failpoint(std::uint32_t no, sim::SetFailpoint failpoint) {
  server::FailpointTerm& term = failpoint.term;
  // gofail ignores a `return` whose value has the wrong type, and only this failpoint takes no string.
  if (term.kind == server::FailpointTerm::Kind::Return) {
    if (term.message.empty()) term.message = failpoint.name;
    if (failpoint.name == "raftDropHeartbeat") term.message.clear();
  }
  if (term.message.find_first_of(";=") != std::string::npos) {
    return no_counterpart("gofail cannot parse a failpoint message that contains `;` or `=`");
  }
  return one_real_fault({no, RealFaultKind::Failpoint, failpoint.name, to_text(term)});
}

RealFaults real_flip(const server::Member& before, const std::string& key) {
  if (key.empty()) {
    return no_counterpart(
        "a byte offset in a simulated file does not identify the same data in real etcd's file; "
        "use `flip MEMBER key KEY`");
  }
  if (before.up()) {
    return no_counterpart(
        "a running etcd member has its backend file mapped into memory; `crash` the member before "
        "flipping a bit");
  }
  auto value = script::stored_value_of(before, key);
  if (!value) return fail(value.error());
  return one_real_fault(
      {.member = before.no(), .kind = RealFaultKind::FlipValue, .value = std::move(*value)});
}

// Free pages may hold old copies of the record, which are never read, so every copy is changed.
Result<void> flip_stored_value(const std::string& path, const script::StoredValue& value) {
  auto file = platform::read_file(path);
  if (!file) return fail(file.error());
  std::size_t at = file->find(value.record);
  if (at == std::string::npos) {
    return fail(Errc::Unavailable,
                "cannot flip a bit in the key's value: the value was not found in the real etcd "
                "member's backend file");
  }
  for (; at != std::string::npos; at = file->find(value.record, at + 1)) {
    char& byte = (*file)[at + value.last_byte];
    byte = static_cast<char>(byte ^ 1);
  }
  return platform::write_file(path, *file);
}

}  // namespace

RealFaults real_faults_of(const sim::MemberFault& fault, const server::Member& before,
                          const std::string& key) {
  const std::uint32_t no = fault.member;
  const bool needs_gofail = holds_alternative<sim::SlowDisk>(fault.what) ||
                            holds_alternative<sim::SetFailpoint>(fault.what);
  if (needs_gofail && before.faults().paused) {
    return no_counterpart(
        "this fault needs a failpoint, which cannot be set while the member's process is paused; "
        "`thaw` the member first");
  }
  return visit(
      Overloaded{
          [](const sim::LimitDisk&) {
            return no_counterpart(
                "a full disk needs a file system of its own, which only root can mount; inject the "
                "error with a failpoint such as defragdbFail instead");
          },
          [](const sim::FailDisk&) {
            return no_counterpart(
                "I/O errors need a faulty block device, which only root can set up; inject the "
                "error with a failpoint such as defragdbFail instead");
          },
          [](const sim::SetWallClock&) {
            return no_counterpart("the wall clock cannot be changed for a single etcd process");
          },
          [&](const sim::SlowDisk& a) { return slow_fsyncs(no, a.fsync); },
          [&](const sim::FlipBit&) { return real_flip(before, key); },
          [](const sim::TruncateFile&) {
            return no_counterpart("files of real etcd are not truncated");
          },
          [](const sim::StopProcess&) {
            return no_counterpart("real etcd is not stopped gracefully");
          },
          [&](const sim::WipeDisk&) { return one_real_fault({no, RealFaultKind::Wipe}); },
          [&](const sim::PauseProcess& a) {
            return one_real_fault({no, a.paused ? RealFaultKind::Pause : RealFaultKind::Resume});
          },
          [&](const sim::SetFailpoint& a) { return real_failpoint(no, a); }},
      fault.what);
}

Result<void> inject_fault(RealMember& member, const real::InjectFault& fault) {
  switch (fault.kind) {
    case RealFaultKind::Pause: member.set_paused(true); break;
    case RealFaultKind::Resume: member.set_paused(false); break;
    case RealFaultKind::Wipe:
      member.kill();
      member.erase_data();
      member.forget_terms();
      break;
    case RealFaultKind::Failpoint: return member.set_term(fault.failpoint, fault.term, false);
    case RealFaultKind::LastingFailpoint: return member.set_term(fault.failpoint, fault.term, true);
    case RealFaultKind::FlipValue: return flip_stored_value(member.backend_file(), fault.value);
  }
  return {};
}

}  // namespace orrery::cli
