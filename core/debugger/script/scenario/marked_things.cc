#include "script/scenario/marked_things.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/text.h"
#include "narration/evidence.h"
#include "script/console/debugger/mark_parts.h"
#include "script/language/text/command_tokens.h"
#include "sim/external_node/dispatch.h"
#include "sim/world_lookups.h"

namespace orrery::scenario {
namespace {

// A selection, or an item of a caption's evidence.
struct MarkedThing {
  bool is_selected = false;
  std::string kind = {};
  std::string member = {};
  std::string number = {};
  std::string last = {};  // only an item has it
  std::string text = {};
};

std::string part_of_thing(const MarkedThing& one, bool is_item) {
  return is_item ? text("{}:{}:{}:{}:{}", one.kind, one.member, one.number, one.last, one.text)
                 : text("select:{}:{}:{}:{}", one.kind, one.member, one.number, one.text);
}

// Calls `change` for each thing of the two lists, and keeps those for which it returns true.
template <class Change>
void change_things(script::MarkScreen& screen, Change change) {
  for (std::string* list : {&screen.show, &screen.about}) {
    const std::vector<std::string> parts = script::parts_in(*list);
    std::vector<std::string> out;
    for (const std::string& part : parts) {
      script::PartFields fields(part);
      MarkedThing one{.kind = std::string(fields.next())};
      one.is_selected = one.kind == "select";
      const bool is_item = list == &screen.about && std::ranges::count(part, ':') >= 4;
      if (!one.is_selected && !is_item) {
        out.push_back(part);
        continue;
      }
      if (one.is_selected) one.kind = fields.next();
      one.member = fields.next();
      one.number = fields.next();
      if (is_item) one.last = fields.next();
      one.text = fields.rest();
      if (!change(one)) continue;
      out.push_back(part_of_thing(one, is_item));
    }
    if (out != parts) *list = script::list_of_parts(out);
  }
}

// A field that an edit can change, and the kind of thing that it holds.
using MovingField = std::pair<std::string*, std::string_view>;

std::vector<MovingField> moving_fields(MarkedThing& one) {
  const std::string& kind = one.kind;
  if (kind == "entries") return {{&one.number, "entry"}, {&one.last, "entry"}};
  if (kind == "request" && one.number != "0") return {{&one.text, kind}, {&one.number, "entry"}};
  if (course::is_one_of(kind, {"request", "watcher", "message", "lane"}))
    return {{&one.text, kind}};
  if (course::is_one_of(kind, {"entry", "revision", "lease", "step", "record", "page"}))
    return {{&one.number, kind}};
  if (kind == "action") return {{&one.text, kind}};
  return {};
}

// The things of one kind that a member has, or any member for 0. Each has a name, and the text that views know it by.
class ThingNames {
 public:
  ThingNames(trace::LastingFacts& facts, std::size_t position, std::string_view kind,
             std::uint32_t member)
      : facts_(facts),
        record_(facts.record_until(position)),
        world_(facts.timeline().world_at(position)) {
    if (kind == "step") add("step", std::to_string(position));
    if (kind == "message") add_messages();
    if (kind == "request") add_requests(position);
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
      const server::VolatileState* memory = sim::find_running(world_, no);
      if (memory == nullptr || (member != 0 && no != member)) continue;
      if (kind == "entry") add_entries(memory->raft.log());
      if (kind == "revision") add_revisions(*memory);
      if (kind == "lease") add_leases(*memory);
      if (kind == "watcher") add_watchers(no, *memory);
      if (kind == "lane") add_lanes(no, *memory);
    }
  }

  std::optional<std::string> name_of(const std::string& value) const {
    const auto found = names_.find(value);
    return found == names_.end() ? std::nullopt : std::optional(found->second);
  }
  std::optional<std::string> value_of(const std::string& name) const {
    const auto found = std::ranges::find(names_, name, [](const auto& one) { return one.second; });
    return found == names_.end() ? std::nullopt : std::optional(found->first);
  }

 private:
  // Things of the same name are numbered.
  void add(const std::string& name, const std::string& value) {
    if (name.empty() || names_.contains(value)) return;
    const int count = ++counts_[name];
    names_[value] = count == 1 ? "@" + name : text("@{}#{}", name, count);
  }

  void add_requests(std::size_t position) {
    for (trace::RequestNumber no = 1; no <= record_.requests().count(position); ++no)
      add(facts_.name_of(no), trace::request_name(no));
  }

  void add_leases(const server::VolatileState& memory) {
    for (const trace::LeaseHistory& one : record_.requests().leases()) {
      if (memory.lessor.find(one.id) != nullptr)
        add(facts_.name_of(one.grant), std::to_string(static_cast<std::uint64_t>(one.id.value())));
    }
  }

  void add_revisions(const server::VolatileState& memory) {
    const mvcc::WriteTxn& txn = memory.apply.cursor.txn;
    const std::int64_t newest =
        txn.changes.empty() ? memory.store.current_revision() : txn.revision();
    add("empty", "1");
    for (std::int64_t revision = 2; revision <= newest; ++revision)
      add(facts_.name_of(record_.writer_of(revision)), std::to_string(revision));
  }

  // An entry that no client has asked for, such as a new leader's, is known by its term.
  void add_entries(const raft::Log& log) {
    for (std::uint64_t at = log.first_index().value(); at <= log.last_index().value(); ++at) {
      const Term term = log.term_or_zero(Index(at));
      const trace::RequestNumber owner = record_.requests().of_entry(Index(at), term);
      add(owner != 0 ? facts_.name_of(owner) : text("t{}", term.value()), std::to_string(at));
    }
  }

  void add_watchers(std::uint32_t member, const server::VolatileState& memory) {
    for (const auto& [key, watcher] : memory.watches.watchers()) {
      const std::string value = watch::to_text(key);
      add(facts_.name_of(record_.watch_of(world_, member, value)), value);
    }
  }

  void add_lanes(std::uint32_t member, const server::VolatileState& memory) {
    for (const server::LaneId& lane : sim::member_lanes(world_.member(member))) {
      const bool is_handler = lane.kind == server::LaneKind::Handler;
      const server::HandlerLane* handler = is_handler ? memory.handlers.find(lane.no) : nullptr;
      const trace::RequestNumber call =
          handler == nullptr ? 0 : record_.requests().of_call(handler->client.no, handler->call);
      const std::string value = server::to_text(lane);
      if (call != 0) add(text("{} {}", to_text(lane.kind), facts_.name_of(call)), value);
      if (lane.no == 0) add(value, value);
    }
  }

  trace::RequestNumber owner_of(const sim::ChannelId& on, const server::Payload& payload) const {
    const trace::RequestLog& log = record_.requests();
    if (const auto* request = get_if<server::CallRequest>(&payload))
      return log.of_call(on.from.no, request->call);
    if (const auto* answer = get_if<server::CallAnswer>(&payload))
      return log.of_call(on.to.no, answer->call);
    const auto* message = get_if<raftpb::Message>(&payload);
    if (message == nullptr || message->entries.empty()) return 0;
    return log.of_entry(message->entries.back().index, message->entries.back().term);
  }

  void add_messages() {
    for (const auto& [id, channel] : world_.network().channels()) {
      for (const sim::InFlight& one : channel.queue) {
        const std::string what = holds_alternative<raftpb::Message>(one.payload)
                                     ? server::describe(one.payload)
                                     : "call";
        const std::string name =
            text("{}-{} {} {}", to_text(id.from), to_text(id.to), what.substr(0, what.find(' ')),
                 facts_.name_of(owner_of(id, one.payload)));
        add(std::string(trimmed(name)),
            sim::to_text(sim::MessageId{id.from, id.to, id.channel, one.number}));
      }
    }
  }

  trace::LastingFacts& facts_;       // not state
  const trace::FactRecord& record_;  // not state
  sim::World world_;
  std::map<std::string, std::string> names_;  // by value
  std::map<std::string, int> counts_;
};

// A put's record is the same one after an edit of its key.
bool find_key_of(MarkedThing& one, trace::LastingFacts& facts, std::size_t position) {
  if (one.kind == "revision" && one.is_selected) {
    const trace::FactRecord& record = facts.record_until(position);
    const trace::RequestNumber writer = record.writer_of(leading_number<std::int64_t>(one.number));
    const auto* put =
        writer == 0 ? nullptr : get_if<rpc::PutRequest>(&record.requests().at(writer).request);
    if (put != nullptr && !one.text.empty()) one.text = put->key.view();
    if (put != nullptr) return true;
  } else if (one.kind != "key") {
    return true;
  }
  return one.text.empty() ||
         narration::is_stored_key(facts.timeline().world_at(position), one.text);
}

}  // namespace

void name_things(script::MarkScreen& screen, trace::LastingFacts& facts, std::size_t position) {
  change_things(screen, [&](MarkedThing& one) {
    for (const auto& [field, kind] : moving_fields(one)) {
      const ThingNames all(facts, position, kind, leading_number<std::uint32_t>(one.member));
      *field = all.name_of(*field).value_or(*field);
    }
    return true;
  });
}

void find_things(script::MarkScreen& screen, trace::LastingFacts& facts, std::size_t position) {
  change_things(screen, [&](MarkedThing& one) {
    for (const auto& [field, kind] : moving_fields(one)) {
      if (!field->starts_with('@')) continue;
      const auto value =
          ThingNames(facts, position, kind, leading_number<std::uint32_t>(one.member))
              .value_of(*field);
      if (!value) return false;
      *field = *value;
    }
    return find_key_of(one, facts, position);
  });
}

void forget_unnamed_things(script::MarkScreen& screen) {
  change_things(screen, [](MarkedThing& one) {
    return std::ranges::all_of(moving_fields(one),
                               [](const MovingField& any) { return any.first->starts_with('@'); });
  });
}

void relabel_things(script::MarkScreen& screen,
                    const std::function<std::string(std::string_view)>& label_for) {
  change_things(screen, [&](MarkedThing& one) {
    for (const auto& [field, kind] : moving_fields(one)) {
      if (field->starts_with('@')) *field = trace::with_line_labels(*field, label_for);
    }
    return true;
  });
}

}  // namespace orrery::scenario
