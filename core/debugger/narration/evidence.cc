// Collects the evidence for a step's sentence. The sentence's template decides what is named: a value counts only if
// its placeholder is in the text.
#include "narration/evidence.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "narration/watcher_owners.h"

namespace orrery::narration {
namespace {

using ItemKind = NamedItem::Kind;

// These hold only names of Orrery's own, and never a user's text.
constexpr auto kNamingPlaceholders = std::to_array<std::string_view>(
    {"{n}", "{m}", "{c}", "{a}", "{b}", "{who}", "{whom}", "{whose}", "{voted}", "{leader}",
     "{leadership}", "{fault}", "{reason}", "{cause}"});
constexpr auto kIndexPlaceholders =
    std::to_array<std::string_view>({"{last}", "{before}", "{own}"});

constexpr std::string_view kSendsEventKind = "stream-send event";

struct ValueOfSentence {
  std::string_view sentence;
  ItemKind value;
};

constexpr auto kValuesOfSentences = std::to_array<ValueOfSentence>({
    {"votes", ItemKind::Vote},
    {"vote-on-disk", ItemKind::Vote},
    {"refuses-having-voted", ItemKind::Vote},
    {"starts-as", ItemKind::Release},
    {"install: index", ItemKind::ConsistentIndex},
});

class EvidenceCollector {
 public:
  EvidenceCollector(const StepScene& step, const MatchedSentence& sentence)
      : step_(step), row_(*sentence.row), values_(sentence.values) {}

  Evidence collect() {
    for (const std::string_view placeholder : kNamingPlaceholders)
      add_named_in(word(placeholder), step_.after, out_);
    // A watcher's name is the user's text.
    if (says("{w}")) add_named_in(values_.fill("{c}"), step_.after, out_);
    add_entries();
    add_store_items();
    add_watcher();
    for (const ValueOfSentence& one : kValuesOfSentences) {
      if (one.sentence == row_.kind) out_.add({.kind = one.value});
    }
    if (step_.message && !step_.is_arrival())
      out_.add({.kind = ItemKind::Message, .text = sim::to_text(*step_.message)});
    out_.subject = subject();
    return std::move(out_);
  }

 private:
  bool says(std::string_view words) const { return row_.text.contains(words); }

  // Empty unless the text has the placeholder.
  std::string word(std::string_view placeholder) const {
    return says(placeholder) ? values_.fill(placeholder) : std::string();
  }

  void add_entries() {
    const About& about = values_.about();
    if ((says("{e}") || says("{E}") || says("{sent}")) && about.first_entry != Index(0)) {
      out_.add({.kind = ItemKind::Entries,
                .number = about.first_entry.value(),
                .last = about.last_entry.value()});
    }
    for (const std::string_view placeholder : kIndexPlaceholders) {
      const std::uint64_t index = whole_number(word(placeholder)).value_or(0);
      if (index != 0) out_.add({.kind = ItemKind::Entries, .number = index, .last = index});
    }
  }

  void add_store_items() {
    // The v2 store's indexes are no revisions.
    if (row_.kind.starts_with("old-watch")) return;
    if (const auto revision = whole_number(word("{rev}")))
      out_.add({.kind = ItemKind::Revision, .number = *revision});
    if (says("{lease}")) add_named_in("lease " + word("{lease}"), step_.after, out_);
    if (step_.runs() && (says("{key}") || says("{change}"))) {
      const auto& changes = (says("{key}") ? step_.was : step_.is)->apply.cursor.txn.changes;
      if (step_.on_lane(server::LaneKind::Apply) && !changes.empty()) add_key(changes.back().key);
    }
    add_key(Blob(word("{keys}")));
    what_ = word("{what}");
    if (what_.empty()) return;
    if (const auto request = described_request()) add_request(*request);
    if (const auto* answer = step_.arrived<server::CallAnswer>()) add_response(answer->response);
    const auto* events = step_.arrived<server::WatchAnswer>();
    if (events != nullptr && !events->response.events.empty())
      offer_record(events->response.events.back().kv);
  }

  std::optional<rpc::Request> described_request() const {
    if (const auto* call = sim::submitted<client::BeginCall>(step_.action)) return call->request;
    const auto* answer = step_.arrived<server::CallAnswer>();
    if (answer != nullptr && step_.client_is != nullptr) {
      const client::Call* call = step_.client_is->calls().find(answer->call);
      if (call != nullptr) return call->request;
    }
    if (!step_.runs()) return std::nullopt;
    if (says("{e}")) return request_in_entry(values_.about().last_entry);
    if (!step_.on_lane(server::LaneKind::Handler)) return std::nullopt;
    const server::HandlerLane* handler = step_.was->handlers.find(step_.lane->no);
    return handler == nullptr ? std::nullopt : std::optional(handler->request);
  }

  std::optional<rpc::Request> request_in_entry(Index index) const {
    const raft::Log& log = step_.is->raft.log();
    if (index < log.first_index() || index > log.last_index()) return std::nullopt;
    const raftpb::Entry& entry = log.at(index);
    if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return std::nullopt;
    const auto decoded = datadir::decode_payload(entry.data.view());
    return decoded ? std::optional(decoded->request) : std::nullopt;
  }

  void add_request(const rpc::Request& request) {
    if (const auto* put = get_if<rpc::PutRequest>(&request)) offer_key(put->key);
    const auto* get = get_if<rpc::RangeRequest>(&request);
    if (get != nullptr && get->range_end.empty()) offer_key(get->key);
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&request);
    if (erase != nullptr && erase->range_end.empty()) offer_key(erase->key);
    if (const auto* compaction = get_if<rpc::CompactionRequest>(&request))
      offer_revision(compaction->revision);
    if (holds_alternative<rpc::LeaseRequest>(request)) add_named_in(what_, step_.after, out_);
  }

  void add_response(const rpc::Response& response) {
    const auto* found = get_if<rpc::RangeResponse>(&response);
    if (found != nullptr && found->kvs.size() == 1) offer_record(found->kvs.front());
    if (const rpc::ResponseHeader* header = rpc::header_of(response))
      offer_revision(header->revision);
  }

  // {what} describes only some parts of a request or a response.
  void offer_record(const mvccpb::KeyValue& record) {
    offer_key(record.key);
    offer_revision(record.mod_revision);
  }

  void offer_key(const Blob& key) {
    if (what_.contains(shown_key(key))) add_key(key);
  }

  void offer_revision(std::int64_t revision) {
    if (what_.ends_with(text("revision {}", revision)))
      out_.add({.kind = ItemKind::Revision, .number = static_cast<std::uint64_t>(revision)});
  }

  void add_key(const Blob& key) {
    if (!key.empty() && is_stored_key(step_.after, key.view()))
      out_.add({.kind = ItemKind::Key, .text = std::string(key.view())});
  }

  void add_watcher() {
    std::optional<NamedItem> watcher;
    const auto* answer = step_.arrived<server::WatchAnswer>();
    if (const std::string key = values_.fill("{watcher}"); key != "{watcher}") {
      watcher = NamedItem{.kind = ItemKind::Watcher, .member = step_.member, .text = key};
    } else if (answer != nullptr && step_.client_is != nullptr) {
      watcher = answered_watcher(*answer);
    } else if (const auto* pause = sim::submitted<client::PauseWatch>(step_.action)) {
      watcher = watcher_item(step_.after, pause->name);
    } else if (row_.kind == kSendsEventKind) {
      watcher = dequeued_watcher();
    } else if (step_.client != 0 && says("{name}")) {
      watcher = watcher_item(step_.after, word("{name}"));
    }
    if (watcher) out_.add(*std::move(watcher));
  }

  std::optional<NamedItem> dequeued_watcher() const {
    const watch::StreamId id(step_.lane->no);
    const watch::WatchStream* stream = step_.was->watches.streams().find(id);
    if (stream == nullptr || stream->events.used() == 0) return std::nullopt;
    const watch::WatcherKey key{id, stream->events.queue().front().watch_id};
    return NamedItem{
        .kind = ItemKind::Watcher, .member = step_.member, .text = watch::to_text(key)};
  }

  std::optional<NamedItem> answered_watcher(const server::WatchAnswer& answer) const {
    const client::Watch* first = step_.client_is->watch_on(answer.stream);
    auto out = first == nullptr ? std::nullopt : watcher_item(step_.after, step_.client, *first);
    // Several watches may share the stream. A progress notification for all of them has the ID -1.
    if (out && answer.response.watch_id >= 0)
      out->text = text("{}/{}", out->text.substr(0, out->text.find('/')), answer.response.watch_id);
    return out;
  }

  std::uint32_t subject() const {
    if (step_.member != 0) return step_.member;
    if (const std::vector<std::uint32_t> members = out_.members(); !members.empty())
      return members.front();
    if (step_.message && step_.message->from.kind == server::Address::Kind::Member)
      return step_.message->from.no;
    if (const NamedItem* watcher = out_.find(ItemKind::Watcher)) return watcher->member;
    const auto* call = step_.client_is == nullptr ? nullptr : step_.client_is->calls().last();
    return call == nullptr ? 0 : call->second.via;
  }

  const StepScene& step_;         // not state
  const SentenceTemplate& row_;   // not state
  const SentenceValues& values_;  // not state
  std::string what_;
  Evidence out_;
};

}  // namespace

void Evidence::add(NamedItem item) {
  if (std::ranges::count(items, item) == 0) items.push_back(std::move(item));
}

const NamedItem* Evidence::find(ItemKind kind) const {
  const auto found = std::ranges::find(items, kind, &NamedItem::kind);
  return found == items.end() ? nullptr : &*found;
}

bool Evidence::names(ItemKind kind, std::uint64_t number) const {
  return std::ranges::any_of(
      items, [&](const NamedItem& one) { return one.kind == kind && one.number == number; });
}

std::vector<std::uint32_t> Evidence::members() const {
  std::vector<std::uint32_t> out;
  for (const NamedItem& one : items) {
    if (one.kind == ItemKind::Member) out.push_back(static_cast<std::uint32_t>(one.number));
  }
  return out;
}

Evidence evidence_of_step(const sim::World& before, const sim::Action& action,
                          const sim::World& after) {
  const StepScene step(before, action, after);
  const std::vector<MatchedSentence> all = spoken_of(step);
  Evidence out = all.empty() ? Evidence() : EvidenceCollector(step, all.front()).collect();
  out.step = after.steps();
  return out;
}

std::optional<NamedItem> watcher_item(const sim::World& world, std::uint32_t client,
                                      const client::Watch& watch) {
  const auto key = watcher_of(world, client, watch);
  if (!key) return std::nullopt;
  return NamedItem{.kind = ItemKind::Watcher, .member = watch.via, .text = watch::to_text(*key)};
}

std::optional<NamedItem> watcher_item(const sim::World& world, std::string_view name) {
  if (name.empty()) return std::nullopt;
  for (const auto& [no, client] : world.clients()) {
    if (const client::Watch* watch = client->find_watch(std::string(name)))
      return watcher_item(world, no, *watch);
  }
  return std::nullopt;
}

bool is_stored_key(const sim::World& world, std::string_view key) {
  return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
    return memory->store.index().find_key(key) != nullptr;
  });
}

}  // namespace orrery::narration
