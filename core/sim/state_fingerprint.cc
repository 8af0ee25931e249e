#include "sim/state_fingerprint.h"

#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

namespace orrery::sim {
namespace {

template <class T, class... Ts>
constexpr bool kIsOneOf = (std::is_same_v<T, Ts> || ...);

// These types are large and hold no times, so their cached digests can be used as they are.
template <class T>
constexpr bool kKnowsNoTime =
    kIsOneOf<T, raft::Raft, wal::Wal, backend::Backend, mvcc::Store, watch::WatchStore,
             server::Membership, disk::Disk, v2watch::Hub>;

template <class T>
constexpr bool kIsOptional = false;
template <class T>
constexpr bool kIsOptional<std::optional<T>> = true;

template <class T>
constexpr bool kIsShared = false;
template <class T>
constexpr bool kIsShared<CopyOnWrite<T>> = true;

template <class T>
constexpr bool kIsPair = false;
template <class A, class B>
constexpr bool kIsPair<std::pair<A, B>> = true;

template <class T>
Digest timeless(const T& value);

template <class Range>
Digest of_items(const Range& range) {
  Digest out = mix(range.size());
  for (const auto& item : range) out = combine(out, timeless(item));
  return out;
}

template <class T>
Digest of_fields(const T& value) {
  Digest out = 0;
  value.fields([&](const char*, const auto& field) { out = combine(out, timeless(field)); });
  return out;
}

template <class T>
Digest timeless(const T& value) {
  if constexpr (kIsOneOf<T, Nanos, server::Slot>) {
    return 0;
    // NOLINTNEXTLINE(bugprone-branch-clone): a type can pass several tests, so their order matters
  } else if constexpr (kKnowsNoTime<T>) {
    return digest_of(value);
  } else if constexpr (kIsOptional<T>) {
    return value ? combine(1, timeless(*value)) : 0;
  } else if constexpr (kIsPair<T>) {
    return combine(timeless(value.first), timeless(value.second));
  } else if constexpr (kIsShared<T>) {
    return timeless(*value);
  } else if constexpr (kIsChoice<T>) {
    return visit([&](const auto& held) { return combine(value.index(), timeless(held)); }, value);
  } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
    return digest_of(value);
  } else if constexpr (HasFields<T>) {
    return of_fields(value);
  } else if constexpr (StdRange<T>) {
    return of_items(value);
  } else {
    return digest_of(value);
  }
}

// The count of random values drawn is left out, because it affects only timing.
Digest of_member(const server::Member& member) {
  Digest out = combine(static_cast<Digest>(member.status()), member.installs());
  out = combine(out, digest_of(member.disk()));
  if (member.faults() != server::InjectedFaults{}) out = combine(out, digest_of(member.faults()));
  // A program may remember any event that it has received, so all of them count.
  if (member.program() != nullptr) out = combine(out, digest_of(*member.program()));
  return member.up() ? combine(out, of_fields(member.running())) : out;
}

Digest of_rest(const World& world) {
  Digest out = timeless(world.clients());
  for (const auto& [id, channel] : world.network().channels()) {
    out = combine(out, digest_of(id));
    for (const InFlight& message : channel.queue) out = combine(out, timeless(message.payload));
  }
  for (const auto& [ends, link] : world.network().degraded()) {
    out = combine(out, combine(digest_of(ends), digest_of(link.quality)));
  }
  return combine(combine(out, digest_of(world.network().cuts())), digest_of(world.held()));
}

}  // namespace

WorldContent content_of(const World& world) {
  WorldContent out{.members = {}, .rest = of_rest(world)};
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    out.members.push_back(of_member(world.member(no)));
  }
  return out;
}

WorldContent content_of(const World& world, const World& before, const WorldContent& known) {
  WorldContent out{.members = known.members, .rest = of_rest(world)};
  out.members.resize(world.member_count());
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (no <= before.member_count() && world.shares_member(before, no)) continue;
    out.members[no - 1] = of_member(world.member(no));
  }
  return out;
}

}  // namespace orrery::sim
