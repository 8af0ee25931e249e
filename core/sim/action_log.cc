#include "sim/action_log.h"

namespace orrery::sim {

std::optional<ActionLog::Entry> ActionLog::packed(const Action& action) {
  if (const auto* deliver = get_if<Deliver>(&action)) {
    const MessageId& id = deliver->message;
    if (id.number > UINT32_MAX || id.from.no > UINT16_MAX || id.to.no > UINT16_MAX) return {};
    return Entry{.number = static_cast<std::uint32_t>(id.number),
                 .from = static_cast<std::uint16_t>(id.from.no),
                 .to = static_cast<std::uint16_t>(id.to.no),
                 .kind = Entry::Kind::Deliver,
                 .route = static_cast<std::uint8_t>(id.channel),
                 .from_kind = id.from.kind,
                 .to_kind = id.to.kind};
  }
  const auto* run = get_if<RunLane>(&action);
  if (run == nullptr || run->lane.no > UINT32_MAX || run->member > UINT16_MAX) return {};
  return Entry{.number = static_cast<std::uint32_t>(run->lane.no),
               .from = static_cast<std::uint16_t>(run->member),
               .to = run->lane.choice,
               .kind = Entry::Kind::RunLane,
               .route = static_cast<std::uint8_t>(run->lane.kind)};
}

void ActionLog::push_back(const Action& action) {
  const std::optional<Entry> entry = packed(action);
  entries_.push_back(entry.value_or(Entry{.number = static_cast<std::uint32_t>(unpacked_.size())}));
  if (!entry) unpacked_.push_back(action);
}

Action ActionLog::operator[](std::size_t index) const {
  const Entry& entry = entries_[index];
  if (entry.kind == Entry::Kind::Unpacked) return unpacked_[entry.number];
  if (entry.kind == Entry::Kind::Deliver) {
    return Deliver{{.from = {entry.from_kind, entry.from},
                    .to = {entry.to_kind, entry.to},
                    .channel = static_cast<server::Channel>(entry.route),
                    .number = entry.number}};
  }
  return RunLane{.member = entry.from,
                 .lane = {.kind = static_cast<server::LaneKind>(entry.route),
                          .no = entry.number,
                          .choice = static_cast<std::uint8_t>(entry.to)}};
}

}  // namespace orrery::sim
