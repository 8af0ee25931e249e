#include "script/scenario/recording/revision_origins.h"

#include <algorithm>

#include "base/text.h"
#include "script/requests/result_references.h"

namespace orrery::scenario {
namespace {

// Every store has these revisions from the start, and 0 means that there is none.
constexpr std::int64_t kFirstWrittenRevision = 2;

template <class Response>
bool has_made_revision(const Response& response) {
  if (const auto* deleted = get_if<rpc::DeleteRangeResponse>(&response))
    return deleted->deleted > 0;
  const auto* txn = get_if<rpc::TxnResponse>(&response);
  if (txn == nullptr) return holds_alternative<rpc::PutResponse>(response);
  return std::ranges::any_of(
      txn->responses, [](const rpc::ResponseOp& op) { return has_made_revision(op.response); });
}

std::pair<std::string, std::string> watched_range(const RecordedAttempt& attempt) {
  return {std::string(attempt.watch->key.view()), std::string(attempt.watch->range_end.view())};
}

}  // namespace

void RevisionOrigins::take(const RecordingEvent& event) {
  if (event.kind != RecordingEvent::Kind::Result && event.kind != RecordingEvent::Kind::Update)
    return;
  const RecordedAttempt& attempt = recording_.attempts[event.attempt];
  if (!attempt.left_out.empty()) return;
  if (attempt.result.response) take_response(event.attempt, *attempt.result.response);
  if (event.kind != RecordingEvent::Kind::Update) return;
  WatchPlace& place = watches_[watched_range(attempt)];
  if (&recording_.attempts[place.attempt] != &attempt) return;
  const rpc::WatchResponse& update = attempt.updates[place.updates++];
  if (update.created) place.revision = update.header.revision;
  if (!update.events.empty()) place.revision = update.events.back().kv.mod_revision;
}

void RevisionOrigins::take_response(std::size_t attempt, const rpc::Response& response) {
  constexpr std::size_t kRecent = 8;
  const bool is_read = holds_alternative<rpc::RangeResponse>(response) ||
                       holds_alternative<rpc::TxnResponse>(response);
  const bool is_write = has_made_revision(response);
  if (!is_read && !is_write) return;
  if (is_write) writes_[rpc::header_of(response)->revision] = attempt;
  recent_.push_front(attempt);
  if (recent_.size() > kRecent) recent_.pop_back();
  const rpc::KeyValue* key = script::first_key_in(response);
  if (key == nullptr) return;
  for (const std::uint32_t client : {recording_.attempts[attempt].client, 0U}) {
    reads_[{client, std::string(key->key.view()), Field::Mod, key->mod_revision}] = attempt;
    reads_[{client, std::string(key->key.view()), Field::Create, key->create_revision}] = attempt;
  }
}

std::string RevisionOrigins::reference(std::size_t attempt, Field field, std::int64_t offset) {
  RecordedAttempt& origin = recording_.attempts[attempt];
  if (origin.name.empty()) {
    const std::string command = origin.command.substr(0, origin.command.find(' '));
    origin.name = text("{}{}", command, ++names_[command]);
  }
  origin.is_referred_to = true;
  return to_text(script::ResultReference{origin.name, field, offset});
}

std::string RevisionOrigins::of_compare(const RecordedAttempt& sender,
                                        const rpc::Compare& compare) {
  const Field field = compare.target == rpc::CompareTarget::Mod ? Field::Mod : Field::Create;
  // "Less than the next one" is how software transactions say "unchanged since I began".
  const std::int64_t offset = compare.result == rpc::CompareResult::Less ? 1 : 0;
  const std::string key(compare.key.view());
  const auto own = reads_.find({sender.client, key, field, compare.number - offset});
  if (own != reads_.end()) return reference(own->second, field, offset);
  if (offset != 0) return of_flag(sender, compare.number, offset);
  if (const auto write = writes_.find(compare.number); write != writes_.end())
    return reference(write->second, Field::Revision, 0);
  const auto any = reads_.find({0, key, field, compare.number});
  return any != reads_.end() ? reference(any->second, field, 0) : std::to_string(compare.number);
}

std::string RevisionOrigins::of_watch(const RecordedAttempt& sender) {
  const std::int64_t start = sender.watch->start_revision;
  WatchPlace& place = watches_[watched_range(sender)];
  const RecordedAttempt& earlier = recording_.attempts[place.attempt];
  // A library resumes a watch with a new one, after the old one's stream has ended.
  const bool may_resume = start != 0 && place.updates > 0 && !earlier.updates.back().canceled &&
                          place.updates == earlier.updates.size();
  const auto list = std::ranges::find_if(recent_, [&](std::size_t one) {
    const RecordedAttempt& read = recording_.attempts[one];
    const auto* range = get_if<rpc::RangeRequest>(&read.request);
    return range != nullptr && range->key == sender.watch->key &&
           rpc::header_of(*read.result.response)->revision + 1 == start;
  });
  std::string out;
  if (list != recent_.end()) {
    out = reference(*list, Field::Revision, 1);
  } else if (may_resume && start == earlier.watch->start_revision) {
    out = place.start;
  } else if (may_resume && (start == place.revision + 1 || start == place.revision)) {
    out = reference(place.attempt, Field::Revision, start - place.revision);
  } else {
    out = of_flag(sender, start, 1);
  }
  place = {.attempt = static_cast<std::size_t>(&sender - recording_.attempts.data()), .start = out};
  return out;
}

std::string RevisionOrigins::of_flag(const RecordedAttempt& sender, std::int64_t revision,
                                     std::int64_t offset) {
  const auto written = [&](std::int64_t by) {
    const auto write = writes_.find(revision - by);
    return write == writes_.end() ? "" : reference(write->second, Field::Revision, by);
  };
  if (revision <= 0 || revision - offset < kFirstWrittenRevision - std::int64_t{offset > 0})
    return std::to_string(revision);
  if (std::string own_key = offset < 0 ? written(offset) : ""; !own_key.empty()) return own_key;
  for (const bool must_be_own : {true, false}) {
    for (const std::size_t attempt : recent_) {
      const RecordedAttempt& origin = recording_.attempts[attempt];
      const std::int64_t added = revision - rpc::header_of(*origin.result.response)->revision;
      const bool fits = added == offset || added == 0;
      if (fits && (!must_be_own || origin.client == sender.client))
        return reference(attempt, Field::Revision, added);
      // Only a client's last response counts for more than those of others.
      if (must_be_own && origin.client == sender.client) break;
    }
  }
  const std::string write = written(0);
  return write.empty() ? std::to_string(revision) : write;
}

}  // namespace orrery::scenario
