#include "script/console/last_request.h"

#include "base/overloaded.h"
#include "script/console/show/world_terms.h"
#include "script/etcdctl/etcdctl.h"
#include "sim/world_lookups.h"

namespace orrery::script {

void LastRequest::remember(const sim::World& world, const sim::Submit& submit) {
  const auto* client = sim::find_client(world, submit.client);
  const std::uint64_t next = client == nullptr ? 1 : client->next_call();
  visit(Overloaded{
            [&](const client::BeginCall&) { last_ = stop_when::Answered{submit.client, next}; },
            [&](const client::BeginWatch& one) { last_ = one.name; },
            [&](const client::BeginProgram& one) { last_ = one.name; },
            [&](const client::AskProgress& one) { last_ = one.name; },
            [](const auto& /*has nothing to print*/) {}},
        submit.command);
}

const client::Call* LastRequest::call(const sim::World& world) const {
  const auto* last = get_if<stop_when::Answered>(&last_);
  const auto* client = last == nullptr ? nullptr : sim::find_client(world, last->client);
  return client == nullptr ? nullptr : client->calls().find(last->call);
}

std::string LastRequest::output(const sim::World& world, std::string_view watch) const {
  const auto of_watch = [&](std::string_view name) {
    std::string out;
    if (const client::Program* program = find_program(world, name).program) {
      for (const client::ProgramLine& line : program->lines) {
        const Printed printed = print_line(*program, line);
        out += printed.out + printed.err;
      }
    }
    const client::Watch* found = find_watch(world, name).watch;
    if (found == nullptr) return out;
    for (const rpc::WatchResponse& response : found->responses) {
      const Printed printed = print_response(*found, response);
      out += printed.out + printed.err;
    }
    return out;
  };
  if (!watch.empty()) return of_watch(watch);
  return visit(Overloaded{[](std::monostate) { return std::string(); },
                          [&](const std::string& name) { return of_watch(name); },
                          [&](const stop_when::Answered&) {
                            const client::Call* last = call(world);
                            if (last == nullptr || !last->answer) return std::string();
                            const Printed printed = print_call(*last, world.config().places);
                            return printed.out + printed.err;
                          }},
               last_);
}

}  // namespace orrery::script
