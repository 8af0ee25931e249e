#include "exporter/run_trace.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "narration/step_context.h"
#include "sim/replay.h"

namespace orrery::exporter {
namespace {

using server::Address;

// Returns the client or member at which the step happened, or member 0 for a link, the clock or an external event.
Address party_of(const narration::StepScene& s) {
  if (s.client != 0) return server::client_address(s.client);
  const bool is_outside = s.act<sim::Arrive>() != nullptr || s.act<sim::Reply>() != nullptr;
  return server::member_address(is_outside ? 0 : s.member);
}

std::string part_of(const narration::StepScene& s) {
  if (s.lane != nullptr) return server::to_text(*s.lane);
  return s.is_arrival() ? "network" : "";
}

// The text of an Install action contains the whole disk, so only the member is named.
std::string action_text(const sim::Action& action) {
  if (const auto* install = get_if<sim::Install>(&action)) {
    return "load " + server::to_text(server::member_address(install->member));
  }
  return sim::to_text(action);
}

class Tracer {
 public:
  RunTrace trace(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
    sim::World world(timeline.config());
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      parties_.insert(server::member_address(no));
    }
    for (std::size_t at = 1; at <= timeline.position(); ++at) {
      if (!progress_callback.lasts(at, timeline.position())) break;
      const sim::World before = world;
      const sim::Action& action = timeline.action_before(at);
      sim::walk_on(timeline, at - 1, world);
      look(before, action, world, at);
    }
    add_in_flight(world);
    out_.end = world.now();
    out_.parties.assign(parties_.begin(), parties_.end());
    // Callers come before the members that answer them.
    std::ranges::stable_partition(
        out_.parties, [](const Address& one) { return one.kind == Address::Kind::Client; });
    return std::move(out_);
  }

 private:
  void look(const sim::World& before, const sim::Action& action, const sim::World& after,
            std::size_t at) {
    const narration::StepScene scene(before, action, after);
    const narration::StepNarration telling = narration::narrate(before, action, after);
    TracedStep step{.position = at,
                    .when = after.now(),
                    .at = party_of(scene),
                    .part = part_of(scene),
                    .action = action_text(action),
                    .text = telling.sentence.text,
                    .rank = telling.sentence.rank};
    if (scene.is_arrival()) step.delivered = add_message(before, *scene.message, at, step.rank);
    if (scene.act<sim::Drop>() != nullptr &&
        add_message(before, *scene.message, at, step.rank) >= 0) {
      out_.messages.back().is_dropped = true;
    }
    if (step.at.no != 0) parties_.insert(step.at);
    out_.steps.push_back(std::move(step));
    note_sent(before, after, at);
  }

  int add_message(const sim::World& before, const sim::MessageId& id, std::size_t arrived,
                  narration::Rank rank) {
    const sim::InFlight* const message = before.network().find(id);
    if (message == nullptr) return -1;
    const auto sent = sent_.find(id);
    out_.messages.push_back({.id = id,
                             .label = narration::carries(before, message->payload),
                             .sent = sent == sent_.end() ? 0 : sent->second,
                             .arrived = arrived,
                             .is_quiet = rank == narration::Rank::Quiet});
    parties_.insert({id.from, id.to});
    return static_cast<int>(out_.messages.size()) - 1;
  }

  void add_in_flight(const sim::World& world) {
    for (const auto& [channel, state] : world.network().channels()) {
      for (const sim::InFlight& one : state.queue) {
        add_message(world, {channel.from, channel.to, channel.channel, one.number}, 0,
                    narration::Rank::Detail);
      }
    }
  }

  void note_sent(const sim::World& before, const sim::World& after, std::size_t at) {
    const auto note = [&](const sim::ChannelId& id, const sim::ChannelState* then,
                          const sim::ChannelState* now) {
      if (now == nullptr) return;
      for (std::uint64_t no = then == nullptr ? 1 : then->sent + 1; no <= now->sent; ++no) {
        sent_[sim::MessageId{id.from, id.to, id.channel, no}] = at;
      }
    };
    difference(before.network().channels(), after.network().channels(), note);
  }

  std::map<sim::MessageId, std::size_t> sent_;
  std::set<Address> parties_;
  RunTrace out_;
};

}  // namespace

RunTrace trace_of(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  return Tracer().trace(timeline, progress_callback);
}

}  // namespace orrery::exporter
