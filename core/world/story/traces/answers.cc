#include "story/traces/answers.h"

#include <map>
#include <vector>

#include "base/text.h"
#include "client/guests.h"
#include "story/traces/csv.h"
#include "story/traces/requests.h"
#include "story/words.h"

namespace orrery::story {
namespace {

struct Conversation {
  std::uint32_t client = 0;
  std::uint32_t member = 0;
  std::size_t asked_at = 0;  // step
  Nanos asked = {};
  rpc::Request request = {};
  std::size_t answered_at = 0;  // 0 = it still waits
  Nanos answered = {};
  std::string answer = {};
};

std::string clock_text(Nanos time) {
  constexpr std::int64_t kMicros = 1'000'000;
  const std::int64_t micros = time.value() / 1'000;
  return text("{}.{:06}", micros / kMicros, micros % kMicros);
}

std::string answer_of(const rpc::Request& request, const client::GuestNews& told) {
  if (told.error) return told.error->detail;
  const auto* response = get_if<rpc::Response>(&told.what);
  if (response == nullptr) return "answered";
  return is_write(request) ? written_words(request, *response) : read_words(request, *response);
}

std::string conversation_line(const Conversation& one) {
  const bool is_answered = one.answered_at != 0;
  return csv_line({text("c{}", one.client), text("n{}", one.member), text("{}", one.asked_at),
                   clock_text(one.asked), csv_cell(asked_words(one.request)),
                   is_answered ? text("{}", one.answered_at) : std::string(),
                   is_answered ? clock_text(one.answered) : std::string(), csv_cell(one.answer)});
}

}  // namespace

std::string answers_table(const sim::Timeline& timeline, const Patience& patience) {
  std::vector<Conversation> all;
  std::map<client::Ticket, std::size_t> open;
  sim::World world(timeline.config());
  for (std::size_t step = 1; step <= timeline.position(); ++step) {
    if (!patience.lasts(step, timeline.position())) break;
    const sim::Action& action = timeline.action_before(step);
    const auto* submit = get_if<sim::Submit>(&action);
    const auto* command =
        submit == nullptr ? nullptr : get_if<client::GuestCommand>(&submit->command);
    const auto* ask = command == nullptr ? nullptr : get_if<client::GuestAsk>(command);
    if (!world.perform(action)) break;
    if (ask != nullptr) {
      open[ask->ticket] = all.size();
      all.push_back({.client = submit->client,
                     .member = ask->via,
                     .asked_at = step,
                     .asked = world.now(),
                     .request = ask->request});
    }
    for (const client::GuestNews& told : world.told()) {
      const auto found = open.find(told.ticket);
      if (found == open.end()) continue;
      Conversation& one = all[found->second];
      one.answered_at = step;
      one.answered = world.now();
      one.answer = answer_of(one.request, told);
      open.erase(found);
    }
  }
  std::string out = csv_line({"client", "member", "asked at step", "asked at second", "request",
                              "answered at step", "answered at second", "answer"});
  for (const Conversation& one : all) out += conversation_line(one);
  return out;
}

}  // namespace orrery::story
