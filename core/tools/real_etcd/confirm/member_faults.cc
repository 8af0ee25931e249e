#include "real_etcd/confirm/member_faults.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/overloaded.h"
#include "base/text.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "real_etcd/confirm/real_member.h"

namespace orrery::real_etcd {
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
  return platform::write_own_file(path, *file);
}

RealFaults real_truncation(const server::Member& before, const sim::TruncateFile& cut,
                           const script::Arguments& arguments) {
  const std::size_t slash = cut.path.rfind('/');
  const std::string name = cut.path.substr(slash + 1);
  const std::size_t dot = name.find('.');
  real::RealTruncation out{.folder = cut.path.substr(0, slash),
                           .suffix = dot == std::string::npos ? name : name.substr(dot),
                           .is_from_end = arguments.has("by")};
  out.newer = static_cast<std::size_t>(
      std::ranges::count_if(before.disk().list(out.folder, out.suffix),
                            [&](const std::string& other) { return other > name; }));
  out.bytes = out.is_from_end ? arguments.count("BYTES", 0) : cut.size;
  return one_real_fault(
      {.member = before.no(), .kind = RealFaultKind::Truncate, .truncation = std::move(out)});
}

Result<void> truncate_real_file(const std::string& data_dir, const real::RealTruncation& cut) {
  const std::string folder = text("{}/{}", data_dir, cut.folder);
  std::vector<std::string> names = platform::names_in(folder);
  std::erase_if(names, [&](const std::string& name) {
    return cut.suffix.starts_with('.') ? !name.ends_with(cut.suffix) : name != cut.suffix;
  });
  if (names.size() <= cut.newer) {
    return fail(Errc::Unavailable, text("the real member has no such file in {}", cut.folder));
  }
  const std::string path = text("{}/{}", folder, names[names.size() - 1 - cut.newer]);
  const auto data = platform::read_file(path);
  if (!data) return fail(data.error());
  // A WAL segment is preallocated with zeros.
  const bool ends_at_record = cut.is_from_end && cut.suffix == ".wal";
  const std::uint64_t size = ends_at_record ? data->find_last_not_of('\0') + 1 : data->size();
  if (cut.bytes > size) {
    return fail(Errc::Unavailable, text("the real member's file has only {} bytes", size));
  }
  return platform::truncate_own(path, cut.is_from_end ? size - cut.bytes : cut.bytes);
}

}  // namespace

RealFaults real_faults_of(const sim::MemberFault& fault, const server::Member& before,
                          const script::Arguments& arguments) {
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
                "a full disk needs a file system of its own, which only root can mount; use `disk "
                "MEMBER errors` or a failpoint such as defragdbFail instead");
          },
          [&](const sim::FailDisk& a) {
            const bool ends = a.area == sim::DiskArea::None;
            return one_real_fault(
                {no, ends ? RealFaultKind::AllowWrites : RealFaultKind::FailWrites});
          },
          [](const sim::SetWallClock&) {
            return no_counterpart("the wall clock cannot be changed for a single etcd process");
          },
          [&](const sim::SlowDisk& a) { return slow_fsyncs(no, a.fsync); },
          [&](const sim::FlipBit&) { return real_flip(before, arguments.text("KEY")); },
          [&](const sim::TruncateFile& a) { return real_truncation(before, a, arguments); },
          [&](const sim::StopProcess&) { return one_real_fault({no, RealFaultKind::Stop}); },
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
      return member.set_writes_fail(false);
    case RealFaultKind::FailWrites: return member.set_writes_fail(true);
    case RealFaultKind::AllowWrites: return member.set_writes_fail(false);
    case RealFaultKind::Failpoint: return member.set_term(fault.failpoint, fault.term, false);
    case RealFaultKind::LastingFailpoint: return member.set_term(fault.failpoint, fault.term, true);
    case RealFaultKind::FlipValue:
      return flip_stored_value(member.data_dir() + "/member/snap/db", fault.value);
    case RealFaultKind::Stop: return member.stop();
    case RealFaultKind::Truncate:
      member.kill();  // it may have survived what ended the model's member
      return truncate_real_file(member.data_dir(), fault.truncation);
  }
  return {};
}

}  // namespace orrery::real_etcd
