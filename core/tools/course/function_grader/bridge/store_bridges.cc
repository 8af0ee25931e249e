// The bridges of the MVCC and watch exercises: survivors.cc, restore_index.cc, search.cc and catch_up.cc.
#include <algorithm>
#include <array>

#include "course/function_grader/bridge/bridge.h"

namespace orrery::watch {

// The function is a member of WatchStore, so both sides of its bridge need the private members.
struct CatchUpBridge {
  using Values = course::function_grader::bridge::Values;

  struct EventOutline {
    EventType type = {};
    std::int64_t revision = 0;

    ORRERY_FIELDS(type, revision);
  };
  struct Input {
    WatcherKey who;
    std::optional<Watcher> watcher = {};
    bool is_notice = false;  // the round has a compaction error for the watcher, not events
    std::vector<EventOutline> events = {};
    std::int64_t more_revision = 0;
    std::int64_t current_revision = 0;
    std::int64_t compact_revision = 0;
    bool has_other_sends = false;
    bool has_victims = false;
    bool is_channel_full = false;

    ORRERY_FIELDS(who, watcher, is_notice, events, more_revision, current_revision,
                  compact_revision, has_other_sends, has_victims, is_channel_full);
  };
  // A delivered batch with its header's revision, or a victim's pending one with its more_revision.
  struct Batch {
    bool has_events = false;
    std::int64_t revision = 0;

    ORRERY_FIELDS(has_events, revision);
  };
  struct Output {
    SendKind kind = {};
    bool took_notice = false;
    std::size_t sends_taken = 0;
    std::vector<Batch> delivered = {};
    std::optional<Batch> pending = {};
    Place place = {};
    bool left_group = false;
    std::int64_t min_revision = 0;
    bool restore = false;

    ORRERY_FIELDS(kind, took_notice, sends_taken, delivered, pending, place, left_group,
                  min_revision, restore);
  };

  static Input input_of(const WatchStore& store, const SyncRound& round) {
    const bool is_notice = !round.notices.empty();
    Input in{.who = is_notice ? round.notices.front() : round.sends.front().who,
             .is_notice = is_notice,
             .current_revision = round.current_revision,
             .compact_revision = round.compact_revision,
             .has_other_sends = round.sends.size() > (is_notice ? 0 : 1),
             .has_victims = round.has_victims};
    if (const Watcher* watcher = store.find(in.who)) {
      in.watcher = *watcher;
      in.is_channel_full = store.streams_.find(in.who.stream)->events.full();
    }
    if (is_notice) return in;
    in.more_revision = round.sends.front().more_revision;
    for (const Event& event : *round.sends.front().events)
      in.events.push_back({event.type, event.kv.mod_revision});
    return in;
  }

  static SyncRound round_for(const Input& in) {
    SyncRound round{.current_revision = in.current_revision,
                    .compact_revision = in.compact_revision,
                    .has_victims = in.has_victims};
    std::vector<Event> events(in.events.size());
    for (std::size_t i = 0; i < events.size(); ++i) {
      events[i].type = in.events[i].type;
      events[i].kv.mod_revision = in.events[i].revision;
    }
    if (in.is_notice) round.notices.push_back(in.who);
    if (!in.is_notice) round.sends.push_back({in.who, Events(std::move(events)), in.more_revision});
    if (in.has_other_sends) round.sends.push_back({.who = {in.who.stream, in.who.id + 1}});
    return round;
  }

  static Output run(const Input& in) {
    WatchStore store({.event_slots = in.is_channel_full ? 0 : kEventSlots});
    store.open_stream(in.who.stream);
    if (in.has_victims) store.victims_.push_back({});
    if (in.watcher) {
      store.join_group(in.who, *in.watcher);
      store.watchers_.put(in.who, *in.watcher);
    }
    SyncRound round = round_for(in);
    const std::size_t sends = round.sends.size();
    Output out{.kind = store.send_one(round).kind};
    out.took_notice = in.is_notice && round.notices.empty();
    out.sends_taken = sends - std::min(sends, round.sends.size());
    while (const auto batch = store.receive(in.who.stream))
      out.delivered.push_back({!batch->events->empty(), batch->revision});
    for (const VictimBatch& batch : store.victims_) {
      if (const VictimEntry* entry = batch.find(in.who))
        out.pending = Batch{!entry->events->empty(), entry->more_revision};
    }
    if (const Watcher* watcher = store.find(in.who)) {
      out.place = watcher->place;
      out.left_group = in.watcher->place == Place::Unsynced && !store.turns_.contains(in.who);
      out.min_revision = watcher->min_revision;
      out.restore = watcher->restore;
    }
    return out;
  }

  static Sent apply(WatchStore& store, SyncRound& round, const Input& in, const Output& out) {
    if (out.took_notice && in.is_notice) return store.send_notice(round);
    const Events events = in.is_notice ? Events() : round.sends.front().events;
    round.sends.drop_front(std::min(out.sends_taken, round.sends.size()));
    const Sent sent{in.who, std::min(out.kind, SendKind::Gone)};
    Watcher* watcher = store.watchers_.edit(in.who);
    if (watcher == nullptr) return sent;
    for (const Batch& batch : out.delivered)
      store.deliver(in.who, *watcher, batch.has_events ? events : Events(), batch.revision);
    const Place place = std::min(out.place, Place::Compacted);
    if (out.pending) {
      const VictimEntry entry{out.pending->has_events ? events : Events(), out.pending->revision};
      store.make_victim(in.who, *watcher, entry, round.has_victims);
    }
    if (out.left_group && watcher->place != place) store.move(in.who, *watcher, place);
    watcher->place = place;
    watcher->min_revision = out.min_revision;
    watcher->restore = out.restore;
    return sent;
  }

  static std::string events_text(const Input& in) {
    if (in.events.empty()) return "none";
    if (in.events.size() == 1) return text("1 event at revision {}", in.events.front().revision);
    return text("{} events at revisions {} to {}", in.events.size(), in.events.front().revision,
                in.events.back().revision);
  }

  static Values arguments(const Input& in) {
    Values out{{in.is_notice ? "round.notices.front()" : "who", to_text(in.who)},
               {"events", events_text(in)},
               {"more_revision", text("{}", in.more_revision)},
               {"round.current_revision", text("{}", in.current_revision)}};
    if (!in.watcher) {
      out.push_back({"watcher", "nullptr"});
      return out;
    }
    out.push_back({"watcher->place", std::string(to_text(in.watcher->place))});
    out.push_back({"watcher->min_revision", text("{}", in.watcher->min_revision)});
    out.push_back({"the channel", in.is_channel_full ? "full" : "not full"});
    return out;
  }

  static Values result(const Input& in, const Output& out) {
    constexpr std::array kKinds{"Delivered",  "AllFiltered",    "NothingToSend", "ChannelFull",
                                "NoticeSent", "NoticeDeferred", "Gone"};
    const auto batch_text = [&](const Batch& batch) {
      return batch.has_events ? events_text(in) : "a batch without events";
    };
    Values values{
        {"the returned kind", kKinds[static_cast<std::size_t>(std::min(out.kind, SendKind::Gone))]},
        {"the number of sends dropped", text("{}", out.sends_taken)}};
    if (!in.watcher) return values;
    std::vector<std::string> delivered;
    delivered.reserve(out.delivered.size());
    for (const Batch& batch : out.delivered) {
      const bool is_current = in.is_notice || batch.revision == in.current_revision;
      delivered.push_back(batch_text(batch) +
                          (is_current ? "" : text(" with the header revision {}", batch.revision)));
    }
    const bool is_misplaced = out.place != in.watcher->place && !out.left_group;
    // A retry sets min_revision to the pending batch's more_revision, so either may hold the next revision.
    const bool has_more = out.pending && out.pending->revision != 0;
    values.push_back({"the delivery", course::function_grader::bridge::list_text(delivered)});
    values.push_back({"watcher->place", text("{}{}", to_text(std::min(out.place, Place::Compacted)),
                                             is_misplaced ? " without move()" : "")});
    values.push_back({"the pending batch", out.pending ? batch_text(*out.pending) : "none"});
    values.push_back(
        {"watcher->min_revision", text("{}", has_more ? out.pending->revision : out.min_revision)});
    return values;
  }
};

}  // namespace orrery::watch

namespace orrery::course::function_grader::bridge {
namespace {

using mvcc::KeyIndex;
using mvcc::Revision;

std::string revision_text(Revision revision) {
  return revision.sub == 0 ? text("{}", revision.main) : to_text(revision);
}

struct SurvivorsBridge {
  // Stands for the revisions that other keys have put in `kept`. No key has this one.
  static constexpr Revision kOfOtherKeys{1, 0};

  struct Input {
    KeyIndex index;
    std::int64_t at = 0;
    bool follows_other_keys = false;

    ORRERY_FIELDS(index, at, follows_other_keys);
  };
  struct Output {
    std::vector<Revision> kept;
    bool removed_others = false;

    ORRERY_FIELDS(kept, removed_others);
  };

  static Output run(const Input& in) {
    Output out;
    if (in.follows_other_keys) out.kept.push_back(kOfOtherKeys);
    in.index.survivors(in.at, out.kept);
    out.removed_others = in.follows_other_keys && std::erase(out.kept, kOfOtherKeys) == 0;
    return out;
  }

  static Values arguments(const Input& in) {
    return {{"generations_", to_text(in.index) + " (t marks a tombstone)"},
            {"at", text("{}", in.at)}};
  }

  static Values result(const Input& in, const Output& out) {
    std::vector<std::string> kept;
    kept.reserve(out.kept.size());
    for (const Revision one : out.kept) kept.push_back(revision_text(one));
    Values values{{"kept", text("[{}]", joined(kept, ", "))}};
    if (in.follows_other_keys)
      values.push_back({"what other keys put in kept", out.removed_others ? "gone" : "unchanged"});
    return values;
  }
};

struct RestoreIndexBridge {
  struct Input {
    KeyIndex index;
    Revision revision;
    bool tombstone = false;
    Blob key;
    std::int64_t create_revision = 0;
    std::int64_t mod_revision = 0;
    std::int64_t version = 0;

    ORRERY_FIELDS(index, revision, tombstone, key, create_revision, mod_revision, version);
  };
  using Output = KeyIndex;

  // The core reads the last revision of every closed generation without a check.
  static bool is_well_formed(const KeyIndex& index) {
    for (std::size_t i = 0; i + 1 < index.generations().size(); ++i) {
      if (index.generations()[i].empty()) return false;
    }
    return true;
  }

  static Output run(const Input& in) {
    mvccpb::KeyValueView kv;
    kv.key = in.key.view();
    kv.create_revision = in.create_revision;
    kv.mod_revision = in.mod_revision;
    kv.version = in.version;
    KeyIndex index = in.index;
    mvcc::add_row(index, {in.revision, in.tombstone}, kv);
    return index;
  }

  static std::string index_text(const KeyIndex& index) {
    return index.generations().empty() ? "empty" : to_text(index);
  }

  static Values arguments(const Input& in) {
    return {{"kv.key", quoted(in.key.view())},
            {"index", index_text(in.index)},
            {"row.revision", revision_text(in.revision)},
            {"row.tombstone", text("{}", in.tombstone)},
            {"kv.create_revision", text("{}", in.create_revision)},
            {"kv.version", text("{}", in.version)}};
  }

  static Values result(const Input& /*in*/, const Output& index) {
    const mvcc::Generation* last = index.is_alive() ? &index.generations().back() : nullptr;
    return {{"index", index_text(index)},
            {"the key", last == nullptr ? "absent"
                                        : text("at version {}, created at {}", last->version,
                                               last->created.main)}};
  }
};

struct SearchBridge {
  struct Input {
    bool begins_later = false;
    bool has_ended = false;
    bool all_have_ended = false;

    ORRERY_FIELDS(begins_later, has_ended, all_have_ended);
  };
  struct Output {
    bool left = false;
    bool here = false;
    bool right = false;

    ORRERY_FIELDS(left, here, right);
  };

  static Output run(const Input& in) {
    const Turn turn = turn_at({in.begins_later, in.has_ended, in.all_have_ended});
    return {turn.left, turn.here, turn.right};
  }

  static Values arguments(const Input& in) {
    return {{"node.begins_later", text("{}", in.begins_later)},
            {"node.has_ended", text("{}", in.has_ended)},
            {"node.all_have_ended", text("{}", in.all_have_ended)}};
  }

  static Values result(const Input& /*in*/, const Output& out) {
    return {{".left", text("{}", out.left)},
            {".here", text("{}", out.here)},
            {".right", text("{}", out.right)}};
  }
};

}  // namespace

void student_survivors(const KeyIndex& index, std::int64_t at, std::vector<Revision>& kept) {
  const auto out = call_student<SurvivorsBridge>({index, at, !kept.empty()});
  if (out.removed_others) kept.clear();
  kept.insert(kept.end(), out.kept.begin(), out.kept.end());
}

void student_restore_index(KeyIndex& index, const mvcc::BucketKey& row,
                           const mvccpb::KeyValueView& kv) {
  KeyIndex out =
      call_student<RestoreIndexBridge>({index, row.revision, row.tombstone, Blob(kv.key),
                                        kv.create_revision, kv.mod_revision, kv.version});
  check(RestoreIndexBridge::is_well_formed(out), "a closed generation ends with a tombstone");
  index = std::move(out);
}

Turn student_search(RangeNode node) {
  const auto out =
      call_student<SearchBridge>({node.begins_later, node.has_ended, node.all_have_ended});
  return {out.left, out.here, out.right};
}

watch::Sent student_catch_up(watch::WatchStore& store, watch::SyncRound& round) {
  using Bridge = watch::CatchUpBridge;
  const Bridge::Input in = Bridge::input_of(store, round);
  return Bridge::apply(store, round, in, call_student<Bridge>(in));
}

std::span<const BridgeRow> store_bridges() {
  static constexpr std::array kRows{row_for<SurvivorsBridge>("survivors", "revisions"),
                                    row_for<RestoreIndexBridge>("restore_index", "revisions"),
                                    row_for<SearchBridge>("search", "interval-tree"),
                                    row_for<watch::CatchUpBridge>("catch_up", "watchers")};
  return kRows;
}

}  // namespace orrery::course::function_grader::bridge
