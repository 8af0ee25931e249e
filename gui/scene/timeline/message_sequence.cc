#include "gui/scene/timeline/message_sequence.h"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <set>
#include <string_view>

#include "gui/scene/base/utf8_text.h"
#include "sim/narration/narration.h"
#include "sim/replay.h"

namespace orrery::scene {
namespace {

using server::Address;

constexpr std::size_t kNever = std::numeric_limits<std::size_t>::max();

struct OperationWords {
  std::string_view kind;  // of the sentence
  const char* words;
};

constexpr std::array kOperations{
    OperationWords{"entries-on-disk", "to disk"}, OperationWords{"vote-on-disk", "to disk"},
    OperationWords{"committed", "committed"}, OperationWords{"leads", "leads"}};

std::string short_operation(std::string_view kind) {
  const auto found = std::ranges::find(kOperations, kind, &OperationWords::kind);
  return found == kOperations.end() ? std::string() : found->words;
}

// The member or client at which a step happens, with no = 0 if there is none.
Address place_of_step(const sim::Action& action) {
  if (const auto* deliver = get_if<sim::Deliver>(&action)) return deliver->message.to;
  if (const auto* run = get_if<sim::RunLane>(&action)) return server::member_address(run->member);
  if (const auto* submit = get_if<sim::Submit>(&action)) {
    return server::client_address(submit->client);
  }
  return {};
}

class TrafficReader {
 public:
  Traffic read(const sim::Timeline& timeline, std::size_t from, std::size_t to) {
    sim::Timeline own = timeline;  // its cursor may move
    sim::World world = own.world_at(from);
    for (std::size_t at = from + 1; at <= to; ++at) {
      const sim::World before = world;
      const sim::Action& action = own.action_before(at);
      sim::walk_on(own, at - 1, world);
      look(before, action, world, at);
    }
    for (const MessageArrow& one : out_.letters) parties_.insert({one.from, one.to});
    for (const TrafficEvent& one : out_.operations)
      parties_.insert(server::member_address(one.member));
    out_.parties.assign(parties_.begin(), parties_.end());
    // Clients go above members.
    std::ranges::stable_partition(
        out_.parties, [](const Address& one) { return one.kind == Address::Kind::Client; });
    return std::move(out_);
  }

 private:
  void look(const sim::World& before, const sim::Action& action, const sim::World& after,
            std::size_t at) {
    const narration::StepNarration telling = narration::tell(before, action, after);
    const bool is_told = telling.said.rank <= narration::Rank::Story;
    if (const auto* deliver = get_if<sim::Deliver>(&action)) {
      const sim::InFlight* letter = before.network().find(deliver->message);
      if (letter != nullptr && telling.said.rank != narration::Rank::Quiet) {
        const auto sent = sent_.find(deliver->message);
        out_.letters.push_back({.from = deliver->message.from,
                                .to = deliver->message.to,
                                .words = narration::carries(before, letter->payload),
                                .sent = sent == sent_.end() ? 0 : sent->second,
                                .came = at});
      }
    } else if (const auto* run = get_if<sim::RunLane>(&action); run != nullptr && is_told) {
      out_.operations.push_back({.member = run->member,
                                 .words = short_operation(telling.said.kind),
                                 .full = telling.said.text,
                                 .position = at});
    }
    note_sent(before, after, at);
  }

  void note_sent(const sim::World& before, const sim::World& after, std::size_t at) {
    const auto note = [&](const sim::ChannelId& id, const sim::ChannelState* then,
                          const sim::ChannelState* now) {
      if (now == nullptr) return;
      for (std::uint64_t no = then == nullptr ? 1 : then->sent + 1; no <= now->sent; ++no) {
        const sim::MessageId letter{id.from, id.to, id.channel, no};
        sent_[letter] = at;
      }
    };
    difference(before.network().channels(), after.network().channels(), note);
  }

  std::map<sim::MessageId, std::size_t> sent_;
  std::set<Address> parties_;
  Traffic out_;
};

std::size_t moment_at(const std::map<Address, std::size_t>& moments, const Address& party,
                      std::size_t otherwise) {
  const auto found = moments.find(party);
  return found == moments.end() ? otherwise : found->second;
}

// For each member and client, the last position that is a cause of the step.
std::map<Address, std::size_t> causes_of(Traffic& traffic, const Address& place, std::size_t now) {
  std::map<Address, std::size_t> until{{place, now}};
  for (std::size_t i = traffic.letters.size(); i > 0; --i) {
    MessageArrow& one = traffic.letters[i - 1];
    if (one.came > moment_at(until, one.to, 0)) continue;
    one.tie = Causality::Cause;
    std::size_t& moment = until[one.from];
    moment = std::max(moment, one.sent);
  }
  return until;
}

// From which moment on.
std::map<Address, std::size_t> effects_of(Traffic& traffic, const Address& place, std::size_t now) {
  std::map<Address, std::size_t> since{{place, now}};
  std::vector<MessageArrow*> by_sending;
  by_sending.reserve(traffic.letters.size());
  for (MessageArrow& one : traffic.letters) by_sending.push_back(&one);
  std::ranges::stable_sort(by_sending, {}, &MessageArrow::sent);
  for (MessageArrow* one : by_sending) {
    if (one->sent < moment_at(since, one->from, kNever)) continue;
    one->tie = Causality::Effect;
    const auto [moment, is_new] = since.emplace(one->to, one->came);
    moment->second = std::min(moment->second, one->came);
  }
  return since;
}

void tie_to_cursor(Traffic& traffic, const Address& place, std::size_t now) {
  const auto until = causes_of(traffic, place, now);
  const auto since = effects_of(traffic, place, now);
  for (TrafficEvent& one : traffic.operations) {
    const Address member = server::member_address(one.member);
    if (one.position <= moment_at(until, member, 0)) {
      one.tie = Causality::Cause;
    } else if (one.position > moment_at(since, member, kNever)) {
      one.tie = Causality::Effect;
    }
  }
  const auto count = [&](Causality tie) {
    return static_cast<std::size_t>(
        std::ranges::count(traffic.letters, tie, &MessageArrow::tie) +
        std::ranges::count(traffic.operations, tie, &TrafficEvent::tie));
  };
  traffic.causes = count(Causality::Cause);
  traffic.effects = count(Causality::Effect);
}

}  // namespace

Traffic traffic_between(const sim::Timeline& timeline, std::size_t from, std::size_t to) {
  Traffic out = TrafficReader().read(timeline, from, to);
  const std::size_t now = timeline.position();
  if (now == 0) return out;
  const Address place = place_of_step(timeline.action_before(now));
  if (place.no != 0) tie_to_cursor(out, place, now);
  return out;
}

}  // namespace orrery::scene
