#include "replay/client_difference.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "replay/intervention.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

// In decreasing order. A change of timing alone can cause the later ones.
enum class Clarity : std::uint8_t { Result, Unanswered, Revision };

struct RankedDifference {
  Clarity clarity = Clarity::Result;
  Nanos when = {};
  ClientDifference what = {};
};

// -- calls

std::string keys_text(const rpc::RangeResponse& read) {
  constexpr std::size_t kMaxKeys = 4;
  if (read.kvs.empty()) return read.count == 0 ? "nothing" : text("a count of {}", read.count);
  std::vector<std::string> pairs;
  for (std::size_t i = 0; i < std::min(kMaxKeys, read.kvs.size()); ++i) {
    pairs.push_back(text("{} = {}", narration::shown_key(read.kvs[i].key),
                         narration::shown(read.kvs[i].value)));
  }
  if (read.kvs.size() > kMaxKeys) pairs.push_back(text("{} more", read.kvs.size() - kMaxKeys));
  return joined(pairs, ", ");
}

std::string lease_result_text(const rpc::LeaseResponse& response) {
  const auto ttl_text = [](std::int64_t ttl, bool exists) {
    return exists ? text("reports a TTL of {} s", ttl) : "finds no such lease";
  };
  if (const auto* one = get_if<rpc::LeaseKeepAliveResponse>(&response))
    return ttl_text(one->ttl, one->ttl > 0);
  if (const auto* one = get_if<rpc::LeaseTimeToLiveResponse>(&response))
    return ttl_text(one->ttl, one->granted_ttl > 0);
  const auto* list = get_if<rpc::LeaseLeasesResponse>(&response);
  return list == nullptr ? "succeeds" : "lists " + count_text(list->leases.size(), "lease");
}

std::string revision_text(const client::Call& call) {
  const bool has_response = call.answer && !call.answer->error;
  const rpc::ResponseHeader* header =
      has_response ? rpc::header_of(call.answer->response) : nullptr;
  return header == nullptr ? "" : text("is answered at revision {}", header->revision);
}

// ", but misses /t/1 and /t/2": what a read returned says nothing about the keys that it left out.
std::string missed_keys_text(const client::Call& here, const client::Call& there) {
  constexpr std::size_t kMaxKeys = 3;
  if (!here.answer || !there.answer) return {};
  const auto* own = get_if<rpc::RangeResponse>(&here.answer->response);
  const auto* other = get_if<rpc::RangeResponse>(&there.answer->response);
  if (own == nullptr || other == nullptr || own->kvs.empty()) return {};
  std::set<Blob> returned;
  for (const mvccpb::KeyValue& kv : own->kvs) returned.insert(kv.key);
  std::vector<std::string> keys;
  for (const mvccpb::KeyValue& kv : other->kvs) {
    if (!returned.contains(kv.key)) keys.push_back(narration::shown_key(kv.key));
  }
  if (const std::size_t all = keys.size(); all > kMaxKeys) {
    keys.resize(kMaxKeys);
    keys.push_back(text("{} more", all - kMaxKeys));
  }
  return keys.empty() ? "" : ", but misses " + narration::format_list(keys);
}

std::vector<std::string> differing_keys(const client::Call& here, const client::Call& there) {
  constexpr std::size_t kMaxKeys = 8;
  const auto values_of = [](const client::Call& call) {
    std::set<std::pair<std::string, std::string>> out;
    if (const auto* read =
            call.answer ? get_if<rpc::RangeResponse>(&call.answer->response) : nullptr) {
      for (const mvccpb::KeyValue& kv : read->kvs) out.emplace(kv.key.view(), kv.value.view());
    }
    return out;
  };
  std::vector<std::pair<std::string, std::string>> differing;
  std::ranges::set_symmetric_difference(values_of(here), values_of(there),
                                        std::back_inserter(differing));
  std::vector<std::string> out;
  for (const auto& [key, value] : differing) {
    if (out.size() < kMaxKeys && !std::ranges::contains(out, key)) out.push_back(key);
  }
  return out;
}

std::string_view complaint_about(const client::Call& call) {
  if (!call.answer) return "get no response";
  if (call.answer->error) return "fail";
  return "get a wrong response";
}

std::optional<RankedDifference> ranked_difference(const client::Call& here,
                                                  const client::Call& there,
                                                  const sim::World& world) {
  const auto worded = [&](Clarity clarity, const std::string& own, const std::string& other) {
    const std::string line = short_line(here.line);
    const std::string name = text("`{}`", narration::with_plain_names(line, world));
    const std::string_view complaint = complaint_about(here);
    return RankedDifference{.clarity = clarity,
                            .when = here.returned.value_or(here.deadline),
                            .what = {.here = name + " " + own,
                                     .there = name + " " + other,
                                     .question = text("Why did {} {}?", name, complaint),
                                     .member = here.via,
                                     .keys = differing_keys(here, there)}};
  };
  if (const std::string own = result_text(here), other = result_text(there); own != other) {
    return worded(here.answer && there.answer ? Clarity::Result : Clarity::Unanswered,
                  own + missed_keys_text(here, there), other);
  }
  const std::string own = revision_text(here);
  const std::string other = revision_text(there);
  if (own == other) return std::nullopt;
  return worded(Clarity::Revision, own, other);
}

void add_call_differences(const sim::World& world, const client::Client& here,
                          const client::Client& there, std::vector<RankedDifference>& out) {
  std::multimap<std::string, const client::Call*> twins;
  for (const auto& [number, call] : there.calls()) {
    if (call.program == 0 && call.login_for_watch == 0) twins.emplace(short_line(call.line), &call);
  }
  for (const auto& [number, call] : here.calls()) {
    if (call.program != 0 || call.login_for_watch != 0) continue;
    const auto twin = twins.lower_bound(short_line(call.line));
    if (twin == twins.end() || twin->first != short_line(call.line)) continue;
    if (auto found = ranked_difference(call, *twin->second, world)) {
      found->what.client = here.no();
      found->what.call = number;
      out.push_back(*std::move(found));
    }
    twins.erase(twin);
  }
}

// -- watches

struct WatchItem {
  std::string text = {};
  std::size_t responses = 0;  // the number of responses up to the one that has it
  std::string values = {};
  std::string key = {};  // of an event
};

std::string values_of_event(const mvccpb::Event& event) {
  std::vector<std::string> out;
  if (event.type == mvccpb::EventType::Put)
    out.push_back("the value " + narration::shown(event.kv.value));
  if (event.prev_kv) out.push_back("the previous value " + narration::shown(event.prev_kv->value));
  return out.empty() ? "no value" : narration::format_list(out);
}

std::vector<WatchItem> items_of(const client::Watch& watch) {
  std::vector<WatchItem> out;
  std::size_t count = 0;
  for (const rpc::WatchResponse& response : watch.responses) {
    ++count;
    for (const mvccpb::Event& event : response.events) {
      out.push_back(
          {text("{} {} at revision {}", event.type == mvccpb::EventType::Delete ? "DELETE" : "PUT",
                narration::shown_key(event.kv.key), event.kv.mod_revision),
           count, values_of_event(event), std::string(event.kv.key.view())});
    }
    if (response.compact_revision != 0) {
      out.push_back({"the error that its revision is compacted", count});
    } else if (response.canceled) {
      out.push_back({"a cancellation", count});
    } else if (!response.created && response.events.empty()) {
      out.push_back(
          {text("a progress notification for revision {}", response.header.revision), count});
    }
  }
  return out;
}

void add_watch_differences(const client::Client& here, const client::Client& there, Nanos now,
                           std::vector<RankedDifference>& out) {
  for (const auto& [number, watch] : here.watches()) {
    const client::Watch* twin = watch.name.empty() ? nullptr : there.find_watch(watch.name);
    auto found = twin == nullptr ? std::nullopt : compare_watches(watch, *twin);
    if (!found) continue;
    found->client = here.no();
    found->watch = number;
    // A watch's responses have no times.
    out.push_back({.clarity = Clarity::Result, .when = now, .what = *std::move(found)});
  }
}

// -- what a client would see if it asked now

std::string_view running_state_text(const server::Member& member) {
  if (member.up()) return "is running";
  if (invariants::has_panicked(member)) return "has panicked";
  return "is down";
}

std::string status_clause(const server::Member& member) {
  const std::string_view state = running_state_text(member);
  return text("n{} {}", member.no(), state);
}

std::map<std::string, std::string> values_on(const server::VolatileState& memory) {
  constexpr std::int64_t kMaxKeys = 10'000;
  rpc::RangeRequest all;
  all.key = Blob(std::string(1, '\0'));
  all.range_end = all.key;
  all.limit = kMaxKeys;
  std::map<std::string, std::string> out;
  try {
    const auto found = memory.store.range(memory.backend, all);
    if (!found) return out;
    for (const mvccpb::KeyValue& kv : found->kvs) out.emplace(kv.key.view(), kv.value.view());
  } catch (const ContractViolation&) {
    out.clear();  // a bug has left an index that points to no record
  }
  return out;
}

std::optional<ClientDifference> compare_keys(const server::Member& here,
                                             const server::Member& there) {
  const auto own = values_on(here.running());
  const auto other = values_on(there.running());
  const auto [a, b] = std::ranges::mismatch(own, other);
  if (a == own.end() && b == other.end()) return std::nullopt;
  const std::string& key =
      a == own.end() || (b != other.end() && b->first < a->first) ? b->first : a->first;
  const auto says = [&](const std::map<std::string, std::string>& values) {
    const auto found = values.find(key);
    return text("a read of {} on n{} would return {}", narration::shown_key(key), here.no(),
                found == values.end() ? "nothing" : narration::shown(found->second));
  };
  return ClientDifference{
      .here = says(own), .there = says(other), .member = here.no(), .keys = {key}};
}

std::string leader_clause(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  return leader == 0 ? "the cluster has no leader" : text("n{} is the leader", leader);
}

bool has_seen(const sim::World& world, const ClientDifference& difference) {
  const client::Client* caller = sim::find_client(world, difference.client);
  if (caller == nullptr) return false;
  if (const client::Call* call = caller->calls().find(difference.call)) {
    return call->answer.has_value();
  }
  const client::Watch* watch = caller->watches().find(difference.watch);
  return watch != nullptr && watch->responses.size() >= difference.responses;
}

}  // namespace

std::string result_text(const client::Call& call) {
  if (!call.answer) return "gets no response";
  if (call.answer->error) return text("fails ({})", narration::describe_error(*call.answer->error));
  const rpc::Response& response = call.answer->response;
  if (const auto* read = get_if<rpc::RangeResponse>(&response))
    return "returns " + keys_text(*read);
  if (const auto* del = get_if<rpc::DeleteRangeResponse>(&response)) {
    return "deletes " + count_text(static_cast<std::uint64_t>(del->deleted), "key");
  }
  if (const auto* txn = get_if<rpc::TxnResponse>(&response)) {
    return txn->succeeded ? "succeeds" : "fails its compare";
  }
  if (const auto* lease = get_if<rpc::LeaseResponse>(&response)) return lease_result_text(*lease);
  const auto* list = get_if<rpc::MemberListResponse>(get_if<rpc::ClusterResponse>(&response));
  if (list == nullptr) return "succeeds";
  const auto learners = std::ranges::count(list->members, true, &rpc::Member::is_learner);
  return text(
      "lists {}, including {}", count_text(list->members.size(), "member"),
      learners == 0 ? "no learner" : count_text(static_cast<std::uint64_t>(learners), "learner"));
}

std::string result_text(const client::Watch& watch) {
  const std::vector<WatchItem> items = items_of(watch);
  if (items.empty()) return "receives nothing";
  return text("receives {}{}", items.front().text,
              items.size() > 1 ? text(" and {} more", items.size() - 1) : "");
}

std::optional<ClientDifference> compare_calls(const client::Call& here, const client::Call& there,
                                              const sim::World& world) {
  auto found = ranked_difference(here, there, world);
  return found ? std::optional(std::move(found->what)) : std::nullopt;
}

std::optional<ClientDifference> compare_watches(const client::Watch& here,
                                                const client::Watch& there) {
  const std::vector<WatchItem> own = items_of(here);
  const std::vector<WatchItem> other = items_of(there);
  const bool has_same_items =
      std::ranges::equal(own, other, {}, &WatchItem::text, &WatchItem::text);
  const auto compared = has_same_items ? &WatchItem::values : &WatchItem::text;
  const auto [a, b] = std::ranges::mismatch(own, other, {}, compared, compared);
  if (a == own.end() && b == other.end()) return std::nullopt;
  const auto says = [&](std::string_view verb, const std::string& what) {
    return text("watch `{}` {} {}", here.name, verb, what);
  };
  const auto asks = [&](std::string_view verb, const std::string& what) {
    return text("Why did watch `{}` {} {}?", here.name, verb, what);
  };
  ClientDifference out{.member = here.via,
                       .responses = a == own.end() ? here.responses.size() : a->responses};
  if (const std::string& key = (b == other.end() ? a : b)->key; !key.empty()) out.keys = {key};
  if (has_same_items) {
    out.here = says("receives", text("{} with {}", a->text, a->values));
    out.there = says("receives", text("{} with {}", b->text, b->values));
    out.question = asks("receive", text("{} with {}", a->text, a->values));
  } else if (b == other.end()) {
    const bool is_repeat = std::ranges::find(own.begin(), a, a->text, &WatchItem::text) != a;
    const std::string what = a->text + (is_repeat ? " a second time" : "");
    out.here = says("receives", what);
    out.there = says("does not receive", what);
    out.question = asks("receive", what);
  } else if (std::ranges::find(a, own.end(), b->text, &WatchItem::text) == own.end()) {
    out.here = says("never receives", b->text);
    out.there = says("receives", b->text);
    out.question = asks("miss", b->text);
  } else {
    out.here = says("receives", text("{} before {}", a->text, b->text));
    out.there = says("receives", b->text + " first");
    out.question = asks("receive", a->text + " too early");
  }
  return out;
}

std::optional<ClientDifference> compare_clusters(const sim::World& here, const sim::World& there) {
  const ClientDifference leaders{.here = leader_clause(here), .there = leader_clause(there)};
  if ((sim::leader_number(here) == 0) != (sim::leader_number(there) == 0)) return leaders;
  const std::uint32_t members = std::min(here.member_count(), there.member_count());
  for (std::uint32_t no = 1; no <= members && here.config().program.empty(); ++no) {
    if (!here.member(no).up() || !there.member(no).up()) continue;
    if (auto found = compare_keys(here.member(no), there.member(no))) return found;
  }
  for (std::uint32_t no = 1; no <= members; ++no) {
    if (here.member(no).up() == there.member(no).up()) continue;
    return ClientDifference{.here = status_clause(here.member(no)),
                            .there = status_clause(there.member(no)),
                            .member = no};
  }
  return leaders.here == leaders.there ? std::nullopt : std::optional(leaders);
}

std::optional<ClientDifference> first_client_difference(const sim::World& here,
                                                        const sim::World& there) {
  std::vector<RankedDifference> found;
  for (const auto& [no, caller] : here.clients()) {
    const client::Client* twin = sim::find_client(there, no);
    if (twin == nullptr) continue;
    add_call_differences(here, *caller, *twin, found);
    add_watch_differences(*caller, *twin, here.now(), found);
  }
  if (found.empty()) return compare_clusters(here, there);
  const auto order = [](const RankedDifference& one) { return std::pair(one.clarity, one.when); };
  return std::ranges::min_element(found, {}, order)->what;
}

std::size_t step_of(const ClientDifference& difference, sim::Timeline timeline, std::size_t end) {
  std::size_t unseen = 0;
  while (difference.client != 0 && unseen + 1 < end) {
    const std::size_t middle = unseen + (end - unseen) / 2;
    (has_seen(timeline.world_at(middle), difference) ? end : unseen) = middle;
  }
  return end;
}

}  // namespace orrery::explain
