#include "gui/scene/queries/search_by_name.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "debugger/source/source_lookup.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "trace/lease_names.h"

namespace orrery::scene {
namespace {

// Limits the keys and entries searched, so that typing stays responsive.
constexpr std::size_t kLookedThrough = 5'000;

class Finder {
 public:
  Finder(const sim::World& world, std::uint32_t member, const std::string& query,
         std::size_t max_results)
      : world_(world),
        member_(member),
        query_(query),
        max_results_(max_results),
        running_(sim::find_running(world, member)) {}

  std::vector<NameMatch> find() {
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
      offer(text("n{}", no), {.kind = Ref::Kind::Member, .member = no});
    }
    for (const auto& [no, client] : world_.clients()) {
      offer(text("c{}, ", no) + "a client", {.kind = Ref::Kind::Client, .number = no});
    }
    find_messages();
    if (running_ != nullptr) {
      find_revision();
      find_leases();
      find_keys();
      find_entries();
    }
    return std::move(found_);
  }

 private:
  bool full() const { return found_.size() >= max_results_; }

  void offer(const std::string& label, const Ref& ref) {
    if (!full() && holds(label, query_)) found_.push_back({label, ref});
  }

  void find_messages() {
    for (const MessageInFlight& one : all_in_flight(world_)) {
      if (full()) return;
      offer(text("{} \u2192 {}: {}", to_text(one.id.from), to_text(one.id.to),
                 describe_payload(world_, one.message->payload)),
            message_ref(one.id));
    }
  }

  template <class Row>
  void offer_key(const Row& row) {
    const std::string name = bytes_text(row.first.blob());
    offer("key " + name, revision_ref(member_, row.second.modified().main, name));
  }

  // "revision 12", or the number alone: what changed there.
  void find_revision() {
    const std::string_view digits = behind_last(query_, " ");
    const std::int64_t revision = whole_number<std::int64_t>(digits).value_or(0);
    const std::string name = text("revision {}", digits);
    if (revision < 1 || !holds(name, query_)) return;
    const mvcc::BucketKeyBytes from({.main = revision, .sub = 0});
    const mvcc::BucketKeyBytes to({.main = revision + 1, .sub = 0});
    running_->backend.range(
        backend::View::Batch, backend::Bucket::Key, from, to, max_results_,
        [&](BytesView /*row*/, BytesView value) {
          const auto pair = mvccpb::decode<mvccpb::KeyValue>(value);
          if (!pair || full()) return;
          found_.push_back({name + ": " + bytes_text(pair->key) +
                                (pair->version == 0 ? " deleted" : " = " + bytes_text(pair->value)),
                            revision_ref(member_, revision, bytes_text(pair->key))});
        });
  }

  void find_leases() {
    const trace::LeaseNames names(world_);
    std::size_t looked = 0;
    for (const auto& [id, lease] : running_->lessor.leases()) {
      if (full() || ++looked > kLookedThrough) return;
      offer(text("lease {}: {} s, {} keys, ID {:x}", names.name_of(id), lease.ttl,
                 lease.keys.size(), id.value()),
            {.kind = Ref::Kind::Lease,
             .member = member_,
             .number = static_cast<std::uint64_t>(id.value())});
    }
  }

  // Prefix matches among all keys come first, followed by a limited search for substring matches.
  void find_keys() {
    constexpr std::string_view kKey = "key ";
    const bool says_so = holds(std::string_view(query_).substr(0, kKey.size()), kKey);
    const std::string start = says_so ? query_.substr(kKey.size()) : query_;
    const auto begins_so = [&start](const auto& row) {
      return !start.empty() && row.first.view().starts_with(start);
    };
    const auto& keys = running_->store.index().keys();
    for (auto at = keys.lower_bound(mvcc::KeyQuery(start)); at != keys.end(); ++at) {
      if (full() || !begins_so(*at)) break;
      offer_key(*at);
    }
    std::size_t looked = 0;
    for (const auto& row : keys) {
      if (full() || ++looked > kLookedThrough) return;
      if (!begins_so(row)) offer_key(row);
    }
  }

  // The newest first.
  void find_entries() {
    const raft::Log& log = running_->raft.log();
    std::size_t looked = 0;
    for (Index at = log.last_index(); at >= log.first_index() && at.value() > 0;
         at = Index(at.value() - 1)) {
      if (full() || ++looked > kLookedThrough) return;
      offer("entry " + std::to_string(at.value()) + ": " + describe_entry(world_, log.at(at)),
            {.kind = Ref::Kind::Entry, .member = member_, .number = at.value()});
    }
  }

  const sim::World& world_;
  std::uint32_t member_;
  const std::string& query_;
  std::size_t max_results_;
  const server::VolatileState* running_;  // null = it is down
  std::vector<NameMatch> found_;
};

}  // namespace

std::vector<NameMatch> find_things(const sim::World& world, std::uint32_t member,
                                   const std::string& query, std::size_t max_results) {
  return Finder(world, member, query, max_results).find();
}

std::vector<BugMatch> find_bug_lines(const std::string& query) {
  std::vector<BugMatch> out;
  if (!server::issue_number_in(query)) return out;
  for (const server::BugRow* bug :
       server::find_bugs(query).value_or(std::vector<const server::BugRow*>())) {
    const auto place = debugger::find_bug_line(bug->name);
    if (!place) continue;
    out.push_back({text("etcd {}: the bug is at {}:{}", bug->issue,
                        debugger::short_file_name(place->file->path()), place->line),
                   std::string(bug->name)});
    out.push_back({text("etcd {}: replay the bug", bug->issue), std::string(bug->name), true});
  }
  return out;
}

}  // namespace orrery::scene
