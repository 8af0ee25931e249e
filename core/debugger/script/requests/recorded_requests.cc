#include "script/requests/recorded_requests.h"

#include <utility>

#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/requests/client_submission.h"
#include "sim/world_lookups.h"

namespace orrery::script {

bool is_recorded_line(std::string_view line) {
  if (!line.contains(" --recorded")) return false;
  const auto command = parse_command_text("", line);
  const auto* plain = command ? get_if<PlainCommand>(&command->body) : nullptr;
  return plain != nullptr && plain->arguments.is_on("--recorded");
}

bool is_recorded_request(const sim::Action& action) {
  const auto* submit = get_if<sim::Submit>(&action);
  return submit != nullptr && !holds_alternative<client::ExternalClientCommand>(submit->command) &&
         is_recorded_line(client::line_of(submit->command));
}

bool breaks_connection(const sim::World& world, const sim::Action& action) {
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (deliver == nullptr || deliver->message.to.kind != server::Address::Kind::Client) return false;
  const sim::MessageId& id = deliver->message;
  const sim::InFlight* message = world.network().front({id.from, id.to, id.channel});
  return message != nullptr && holds_alternative<server::ConnectionReset>(message->payload);
}

std::vector<PlainCommand> ends_of_recorded_watches(const sim::World& world,
                                                   const sim::Action& action) {
  const sim::MessageId& id = get<sim::Deliver>(action).message;
  const client::Client* client = sim::find_client(world, id.to.no);
  std::vector<PlainCommand> out;
  if (client == nullptr) return out;
  for (const auto& [number, watch] : client->watches()) {
    if (watch.state == client::Watch::State::Canceled || watch.via != id.from.no ||
        !is_recorded_line(watch.line))
      continue;
    const auto cancel = parse_command_text("", "cancel " + watch.name + " --kill");
    out.push_back(get<PlainCommand>(cancel->body));
  }
  return out;
}

bool is_renewal_series(const PlainCommand& command) {
  return command.row->name == "lease" && command.arguments.has("--every");
}

PlainCommand single_renewal(PlainCommand series) {
  series.arguments.leave_out("--every");
  series.arguments.leave_out("--times");
  series.arguments.set("--once", "true");
  return series;
}

bool has_series_failed(const PlainCommand& series, const sim::World& world) {
  if (series.arguments.has("--times")) return false;
  const auto submit = submission_of(single_renewal(series), world);
  const client::Client* client = submit ? sim::find_client(world, submit->client) : nullptr;
  if (client == nullptr) return true;
  const rpc::Request& request = get<client::BeginCall>(submit->command).request;
  for (std::uint64_t number = client->next_call(); number-- > 1;) {
    const client::Call* call = client->calls().find(number);
    if (call == nullptr || call->request != request) continue;
    return !call->answer || call->answer->error ||
           client::promised_lease(call->answer->response).second <= 0;
  }
  return true;
}

}  // namespace orrery::script
