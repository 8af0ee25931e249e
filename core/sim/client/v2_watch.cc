#include "sim/client/v2_watch.h"

#include "base/text.h"
#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {
namespace {

void send_poll(ClientContext& context, std::uint64_t number, const Poll& poll,
               v2watch::V2Verb verb) {
  v2watch::V2WatchRequest request{.poll = number,
                                  .verb = verb,
                                  .key = poll.key,
                                  .recursive = poll.recursive,
                                  .index = poll.next_index};
  if (verb != v2watch::V2Verb::Close) ++context.client.old_traffic.requests;
  context.client.old_traffic.bytes_sent += v2watch::http_text(request).size();
  context.send(poll.via, std::move(request));
}

}  // namespace

std::string_view to_text(Poll::State state) {
  switch (state) {
    case Poll::State::Waiting: return "waiting";
    case Poll::State::Closed: return "closed";
    case Poll::State::Broken: return "broken";
  }
  return "";
}

void begin_poll(ClientContext& context, const BeginPoll& command) {
  const std::uint64_t number = context.client.polls.size() + 1;
  Poll poll;
  poll.line = command.line;
  poll.name = command.name;
  poll.via = command.via == 0 ? 1 : command.via;
  poll.key = command.key;
  poll.recursive = command.recursive;
  poll.next_index = command.after == 0 ? 0 : command.after + 1;
  ++context.client.old_traffic.connections;
  ++context.client.old_traffic.opened;
  send_poll(context, number, poll, v2watch::V2Verb::Wait);
  context.client.polls.put(number, std::move(poll));
}

void close_poll(ClientContext& context, std::string_view name) {
  for (const auto& [key, known] : context.client.polls) {
    if (known.name != name || known.state != Poll::State::Waiting) continue;
    const std::uint64_t number = key;
    Poll& poll = *context.client.polls.edit(number);
    poll.state = Poll::State::Closed;
    --context.client.old_traffic.connections;
    send_poll(context, number, poll, v2watch::V2Verb::Close);
    return;
  }
}

// After an event, poll for the next. After error 401, read everything. After a full read, poll from its index.
void on_poll_answer(ClientContext& context, std::uint32_t from,
                    const v2watch::V2WatchResponse& answer) {
  Poll* poll = context.client.polls.edit(answer.poll);
  if (poll == nullptr || poll->via != from || poll->state != Poll::State::Waiting) return;
  context.client.old_traffic.bytes_received += v2watch::http_text(answer).size();
  poll->attempts = 1;
  poll->answers.push_back(answer);
  if (context.effects.noting())
    context.effects.note(text("{} receives {}", poll->name, v2watch::body_text(answer)));
  if (answer.cleared) {
    const auto lost = static_cast<std::uint64_t>(answer.cleared->start - answer.cleared->asked);
    poll->lost += lost;
    context.client.old_traffic.lost += lost;
    ++poll->rereads;
    return send_poll(context, answer.poll, *poll, v2watch::V2Verb::Read);
  }
  if (answer.event) {
    ++poll->events;
    ++context.client.old_traffic.events;
    poll->next_index = answer.event->index + 1;
  } else {
    poll->next_index = answer.etcd_index + 1;
  }
  send_poll(context, answer.poll, *poll, v2watch::V2Verb::Wait);
}

void poll_connection_lost(ClientContext& context, std::uint32_t from) {
  std::vector<std::uint64_t> lost;
  for (const auto& [number, poll] : context.client.polls) {
    if (poll.via == from && poll.state == Poll::State::Waiting) lost.push_back(number);
  }
  for (const std::uint64_t number : lost) {
    Poll& poll = *context.client.polls.edit(number);
    if (poll.attempts >= context.client.members) {
      poll.state = Poll::State::Broken;
      --context.client.old_traffic.connections;
      continue;
    }
    ++poll.attempts;
    poll.via = poll.via % context.client.members + 1;
    ++context.client.old_traffic.opened;
    send_poll(context, number, poll, v2watch::V2Verb::Wait);
  }
}

}  // namespace orrery::client
