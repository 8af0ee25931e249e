#include "real_etcd/diagnose/log_replay.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "real_etcd/diagnose/member_list.h"

namespace orrery::diagnose {
namespace {

// The entries, and the pages that they fill, stay in memory. A store normally lags its log by 100 ms.
constexpr std::uint64_t kMaxReplayedBytes = 100'000'000;
constexpr std::uint64_t kBytesPerEntry = 200;  // besides its request

bool has_entry(const LogScan& log, Index at) {
  return !log.entries.empty() && log.first <= at && at <= log.last;
}

}  // namespace

server::Version version_of(std::string_view cluster_version) {
  if (cluster_version.starts_with("3.4")) return server::Version::V3_4;
  if (cluster_version.starts_with("3.7")) return server::Version::V3_7;
  return cluster_version.starts_with("3.5") ? server::Version::V3_5 : server::Version::V3_6;
}

LogReplay::LogReplay(std::span<const DirectoryScan> members, Which which)
    : members_(members),
      which_(std::move(which)),
      newest_(std::ranges::max(which_, {}, [&](std::size_t member) {
        return std::pair(members[member].log.last_term, members[member].log.last);
      })) {
  for (const std::size_t member : which_) target_ = std::max(target_, committed(members[member]));
  // etcd does not sync the commit index, so the last acknowledged writes are usually beyond it.
  const MemberList list = member_list(members, which_);
  const std::size_t half = voter_count(members, which_) / 2;
  for (Which holders = which_;; ++target_) {
    std::erase_if(holders, [&](std::size_t i) { return !agrees_with_newest(i, target_ + 1); });
    if (voters_among(members, holders, list) <= half) break;
  }
}

bool LogReplay::agrees_with_newest(std::size_t member, Index at) const {
  const LogScan& own = members_[member].log;
  const LogScan& newest = members_[newest_].log;
  return has_entry(own, at) && has_entry(newest, at) && own.mark(at) == newest.mark(at);
}

Index LogReplay::held_by(std::size_t member) const {
  Index out = std::min(committed(members_[member]), members_[member].log.last);
  while (out < target_ && agrees_with_newest(member, out + 1)) ++out;
  return out;
}

Result<std::vector<raftpb::Entry>> LogReplay::entries_after(Index applied) const {
  std::vector<raftpb::Entry> out;
  std::uint64_t bytes = 0;
  for (Index next = applied + 1; next <= target_;) {
    const auto source = std::ranges::find_if(which_, [&](std::size_t member) {
      return has_entry(members_[member].log, next) && held_by(member) >= next;
    });
    if (source == which_.end()) {
      return fail(Errc::NotFound, text("no log here has entry {}", next.value()));
    }
    const DirectoryScan& from = members_[*source];
    const Index last = held_by(*source);
    for (Index at = next; at <= last; ++at) {
      bytes += kBytesPerEntry + (from.log.mark(at).digest >> 32U);
    }
    if (bytes > kMaxReplayedBytes) {
      return fail(Errc::LimitExceeded,
                  text("entries {} to {} take more than {} MB", applied.value() + 1,
                       target_.value(), kMaxReplayedBytes / 1'000'000));
    }
    std::ranges::move(entries_between(from.disk, next, last), std::back_inserter(out));
    next = last + 1;
  }
  return out;
}

}  // namespace orrery::diagnose
