#include "cli/mirror/compare_with_etcd.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "base/strings/plural.h"
#include "base/text.h"
#include "cli/mirror/client_program_replay.h"
#include "cli/print.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/mirror/mirrorable_commands.h"
#include "real_etcd/mirror/nested_message.h"
#include "real_etcd/mirror/real_cluster_client.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/script.h"
#include "script/requests/client_submission.h"
#include "serve/etcd/serving/release_flag.h"
#include "session/file_session.h"
#include "sim/world_lookups.h"

namespace orrery::cli {

namespace {

using Clock = std::chrono::steady_clock;
using net::Lines;
using Kind = real_etcd::MirrorKind;

constexpr Nanos kLongestWait = seconds(60);
constexpr Nanos kEventTimeout = seconds(3);
constexpr Nanos kSurplusTimeout = millis(200);

// Makes the call complete before the next command, even if the script runs it in the background.
script::Command in_foreground(script::Command command) {
  if (auto* plain = get_if<script::PlainCommand>(&command.body)) {
    plain->arguments.leave_out("--background");
  }
  return command;
}

bool starts_countdown(const rpc::Request& request) {
  return real_etcd::nested_message<rpc::LeaseRequest, rpc::LeaseGrantRequest>(&request) !=
             nullptr ||
         real_etcd::nested_message<rpc::LeaseRequest, rpc::LeaseKeepAliveRequest>(&request) !=
             nullptr;
}

// A watch that exists both in the simulator and on the real cluster.
struct Pair {
  std::uint32_t line = 0;
  std::string description;
  std::unique_ptr<net::GrpcClientStream> stream;  // null = refused
  Lines received;                                 // of the cluster
};

// "created" alone says nothing.
void add_received(Lines& to, const Lines& lines) {
  constexpr std::string_view kCreated = "created: true";
  for (std::string line : lines) {
    if (line == kCreated) continue;
    if (line.starts_with("created: true, ")) line.erase(0, kCreated.size() + 2);
    to.push_back(std::move(line));
  }
}

class Mirror {
 public:
  Mirror(const MirrorOptions& options, real_etcd::MirroredCluster cluster)
      : options_(options), cluster_(std::move(cluster)) {}

  int play(const std::vector<script::Command>& commands) {
    for (const script::Command& command : commands) {
      if (!has_stopped_) perform(command);
    }
    if (!has_stopped_) finish();
    err(text("orrery: responses and watches compared: {}, different: {}, commands skipped: {}\n",
             compared_, differing_, left_out_));
    if (differing_ > 0) return kDoesNotHold;
    return compared_ == 0 || has_stopped_ ? kInconclusive : kHolds;
  }

 private:
  const sim::World& world() const { return model_.world(); }

  void perform(const script::Command& command) {
    line_ = command.place.line;
    switch (real_etcd::kind_of(command.body)) {
      case Kind::Call:
      case Kind::Watch: return send(command);
      case Kind::Cancel: return cancel(command);
      case Kind::OfTheModel: return advance_steps(command);
      case Kind::Look: return leave_out(command, "it only inspects the simulation");
      case Kind::Program: return run_program(command);
      case Kind::Unmapped: return stop("this line is not a client command");
    }
  }

  void execute_on_model(const std::string& line) {
    const auto command = script::parse_command_text("", line);
    if (command) (void)model_.execute(*command);
  }

  // -- what is no client's

  void leave_out(const script::Command& command, std::string_view why) {
    ++left_out_;
    out(text("{:>4} {}\n     left out: {}\n", command.place.line, script::to_text(command.body),
             why));
  }

  // After a line that only one side has played, equal responses would prove nothing.
  void stop(std::string_view why) {
    has_stopped_ = true;
    err(text("orrery: could not check: {}:{}: {}\n", options_.file, line_, why));
  }

  // Whether it is the real cluster's minor version. A preset names its own release and is not reported.
  bool is_as_new(const std::string& version) const {
    const auto requested_version = etcd::version_of(version);
    const auto here = etcd::version_of(cluster_.version());
    return version.empty() || (requested_version && here && *requested_version == *here);
  }

  void advance_steps(script::Command command) {
    if (auto* cluster = get_if<script::Cluster>(&command.body)) {
      if (cluster->version.empty() && cluster->preset.empty()) {
        cluster->version = "v" + cluster_.version();
      } else if (!is_as_new(cluster->version)) {
        err(text("orrery: the script is for release {}, but the cluster runs {}\n",
                 cluster->version, cluster_.version()));
      }
      is_made_ = true;
    }
    const script::Outcome outcome = model_.execute(command);
    leave_out(command, outcome.error
                           ? "this command applies only to the simulator, which reports: " +
                                 outcome.error->detail
                           : std::string("this command applies only to the simulator"));
  }

  // -- before a client's command

  // A script without a `cluster` line gets the default cluster.
  void begin() {
    if (began_) return;
    if (!is_made_) {
      script::Cluster default_cluster;
      default_cluster.version = "v" + cluster_.version();
      script::Command command;
      command.body = default_cluster;
      (void)model_.execute(command);
    }
    if (sim::leader_number(world()) == 0) execute_on_model("until leader != none within 10s");
    execute_on_model("settle");
    std::vector<std::uint64_t> ids;
    for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
      ids.push_back(world().member(no).id().value());
    }
    cluster_.pair_members(ids);
    began_ = true;
    model_base_ = world().now();
    base_ = Clock::now();
  }

  // Waits as long as the simulation did, and sends the real cluster the requests that client programs made meanwhile.
  void wait_for_model() {
    follow_programs(world().now());
    wait_until(world().now());
  }

  void wait_until(Nanos moment) {
    const std::int64_t passed = moment.value() - model_base_.value();
    const auto there = std::chrono::duration_cast<std::chrono::nanoseconds>(Clock::now() - base_);
    const std::int64_t left = passed - there.count();
    if (left <= 0 || has_stopped_) return;
    if (left > kLongestWait.value()) {
      return stop(text("the script would wait {} s on the live cluster, and the limit is {} s",
                       left / 1'000'000'000, kLongestWait.value() / 1'000'000'000));
    }
    std::this_thread::sleep_for(std::chrono::nanoseconds(left));
  }

  // A wait makes up for the time that slow calls have lost. Time lost before a grant or renewal must stay lost, or the
  // real lease would be younger than the simulated one.
  void align_clocks_after(const client::Call& call) {
    if (!starts_countdown(call.request)) return;
    const std::chrono::nanoseconds passed(call.returned->value() - model_base_.value());
    base_ = std::max(base_, Clock::now() - passed);
  }

  // -- programs

  void run_program(const script::Command& command) {
    begin();
    wait_for_model();
    const script::Outcome outcome = model_.execute(command);
    if (outcome.error) return stop(outcome.error->detail);
    follow_programs(world().now());
  }

  void follow_programs(Nanos until) {
    for (const ProgramCalls::RecordedCall& recorded : programs_.take(world(), until)) {
      const client::Call& call = recorded.call;
      const rpc::Method* method = rpc::method_of(call.request);
      if (method == nullptr) continue;
      wait_until(call.invoked);
      if (has_stopped_) return;
      const bool is_good = !call.answer->error;
      const Lines there = cluster_.ask(call.via == 0 ? 1 : call.via, call.login, call.request,
                                       is_good ? &call.answer->response : nullptr);
      compare(line_, text("{}: {}", recorded.program, method->path),
              real_etcd::model_lines(call.request, call.answer), there);
      align_clocks_after(call);
    }
  }

  // -- calls

  void send(const script::Command& command) {
    begin();
    wait_for_model();
    if (has_stopped_) return;
    const auto submit = script::submission_of(in_foreground(command).body, world());
    if (!submit) return stop(submit.error().detail);
    real_etcd::kind_of(command.body) == Kind::Call ? call(command, *submit)
                                                   : watch(command, *submit);
  }

  void call(const script::Command& command, const sim::Submit& submit) {
    const auto* begin = get_if<client::BeginCall>(&submit.command);
    if (begin == nullptr || rpc::method_of(begin->request) == nullptr) {
      return stop("this request cannot be sent to a real cluster");
    }
    const client::Client* known = sim::find_client(world(), submit.client);
    const std::uint64_t number = known == nullptr ? 1 : known->next_call();
    const script::Outcome outcome = model_.execute(in_foreground(command));
    const client::Client* client = sim::find_client(world(), submit.client);
    const client::Call* done = client == nullptr ? nullptr : client->calls().find(number);
    if (done == nullptr) {
      return stop(outcome.error ? outcome.error->detail
                                : "this command sent no request in the simulator, so there is no "
                                  "response to compare");
    }
    follow_programs(*done->returned);
    compare_call(command, *begin, *done);
    align_clocks_after(*done);
  }

  void compare_call(const script::Command& command, const client::BeginCall& begin,
                    const client::Call& done) {
    const auto compare_one = [&](std::uint32_t via,
                                 const std::optional<server::CallAnswer>& answer) {
      const bool is_good = answer && !answer->error;
      const Lines there =
          cluster_.ask(via, begin.login, begin.request, is_good ? &answer->response : nullptr);
      compare(command.place.line, script::to_text(command.body),
              real_etcd::model_lines(done.request, answer), there);
    };
    if (!begin.each) return compare_one(begin.via != 0 ? begin.via : 1, done.answer);
    for (const client::CallPart& part : done.parts) compare_one(part.via, part.answer);
  }

  void compare(std::uint32_t line, const std::string& description, const Lines& model,
               const Lines& there) {
    ++compared_;
    const bool is_same = net::are_same(model, there);
    if (!is_same) ++differing_;
    if (is_same && options_.quiet) return;
    out(text("{:>4} {}\n     {}\n", line, description, is_same ? "same" : "DIFFERS"));
    if (!is_same) out(net::side_by_side(model, there));
  }

  // -- watches

  void watch(const script::Command& command, const sim::Submit& submit) {
    const auto& begin = get<client::BeginWatch>(submit.command);
    const script::Outcome outcome = model_.execute(in_foreground(command));
    if (outcome.error) return stop(outcome.error->detail);
    auto opened = cluster_.watch(begin.via == 0 ? 1 : begin.via, begin.login, begin.request);
    Pair pair{.line = command.place.line,
              .description = script::to_text(command.body),
              .stream = std::move(opened.stream),
              .received = {}};
    add_received(pair.received, opened.refusal);
    pairs_.insert_or_assign(begin.name, std::move(pair));
  }

  Lines model_received(const std::string& name) const {
    Lines out;
    const client::Watch* found = script::find_watch(world(), name).watch;
    if (found == nullptr) return out;
    for (const auto* responses : {&found->responses, &found->buffered, &found->unread}) {
      for (const rpc::WatchResponse& response : *responses) {
        add_received(out, net::watch_lines(rpc::encode(response)));
      }
    }
    return out;
  }

  // Reads until `expected_count` events have arrived or the time limit passes.
  static void listen(Pair& pair, std::size_t expected_count, Nanos time_limit) {
    if (pair.stream == nullptr) return;
    while (pair.received.size() < expected_count) {
      const auto response = pair.stream->read(time_limit);
      if (!response) return;
      add_received(pair.received, net::watch_lines(*response));
    }
  }

  // Waits for as many events as the simulated watch received, and briefly for any extra ones.
  void end_watches(const std::vector<std::string>& names) {
    if (has_stopped_) return;
    for (const std::string& name : names) {
      listen(pairs_.at(name), model_received(name).size(), kEventTimeout);
    }
    std::this_thread::sleep_for(std::chrono::nanoseconds(kSurplusTimeout.value()));
    for (const std::string& name : names) {
      Pair& pair = pairs_.at(name);
      const Lines model = model_received(name);
      listen(pair, std::numeric_limits<std::size_t>::max(), Nanos(0));
      compare(pair.line, text("{} ({} line(s) received)", pair.description, model.size()), model,
              pair.received);
      pairs_.erase(name);
    }
  }

  void cancel(const script::Command& command) {
    const std::string name = script::arguments_of(command.body, "cancel")->text("WATCH");
    if (script::find_program(world(), name).program != nullptr) return run_program(command);
    if (!pairs_.contains(name))
      return stop("the script has no open watch with this name on the live cluster");
    execute_on_model("settle");
    wait_for_model();
    end_watches({name});
    (void)model_.execute(command);
  }

  void finish() {
    if (began_) follow_programs(world().now());
    if (pairs_.empty()) return;
    execute_on_model("settle");
    wait_for_model();
    std::vector<std::string> names;
    names.reserve(pairs_.size());
    for (const auto& [name, pair] : pairs_) names.push_back(name);
    end_watches(names);
  }

  const MirrorOptions& options_;
  real_etcd::MirroredCluster cluster_;
  script::Interpreter model_;
  bool is_made_ = false;  // the script has created its cluster
  bool has_stopped_ = false;
  bool began_ = false;  // a client has asked something
  Nanos model_base_;    // the simulated time at `base_`
  Clock::time_point base_;
  std::map<std::string, Pair> pairs_;  // by the watch's name
  ProgramCalls programs_;
  std::uint32_t line_ = 0;  // of the command under way
  std::size_t compared_ = 0;
  std::size_t differing_ = 0;
  std::size_t left_out_ = 0;
};

client::Login login_of(const std::string& user) {
  const std::size_t colon = user.find(':');
  if (colon == std::string::npos) return {.name = user, .password = {}};
  return {.name = user.substr(0, colon), .password = user.substr(colon + 1)};
}

// The script's requests would overwrite and delete whatever is there. The endpoints might be of different clusters.
Result<void> check_empty(real_etcd::MirroredCluster& cluster, const MirrorOptions& options) {
  rpc::RangeRequest all;
  all.key = all.range_end = Blob(BytesView("\0", 1));
  all.count_only = true;
  all.serializable = true;  // a learner serves no other read
  for (std::uint32_t via = 1; via <= options.endpoints.size(); ++via) {
    const std::string& endpoint = options.endpoints[via - 1];
    const auto found =
        cluster.inspect(via, login_of(options.user), all).and_then([](const Bytes& bytes) {
          return rpc::decode<rpc::RangeResponse>(bytes);
        });
    if (!found) {
      return fail(
          Errc::InvalidArgument,
          text("--endpoints {}: cannot tell whether the cluster has keys ({}), so the script "
               "was not sent. With authentication, --user must be able to read all keys",
               endpoint, found.error().detail));
    }
    if (found->count == 0) continue;
    return fail(
        Errc::InvalidArgument,
        text("--endpoints {}: the cluster already has {}, which the script could change, so "
             "it was not sent. Start an empty cluster for it",
             endpoint, count_text(static_cast<std::size_t>(found->count), "key")));
  }
  return {};
}

}  // namespace

int mirror_script(const MirrorOptions& options) {
  const auto script = course::script_in(options.file);
  if (!script) return stopped(script.error());
  const auto commands = real_etcd::unrolled_commands(*script);
  if (!commands) return stopped(commands.error());
  if (const script::Command* command = real_etcd::first_unmapped(*commands)) {
    err(
        text("orrery: could not check: {}:{}: `{}` cannot be run on a live cluster, so nothing was "
             "sent. To inject faults into real etcd, use `orrery confirm`\n",
             options.file, command->place.line, script::to_text(command->body)));
    return kInconclusive;
  }
  auto cluster = real_etcd::MirroredCluster::reach(options.endpoints, login_of(options.user));
  if (!cluster) return stopped(cluster.error());
  if (const auto empty = check_empty(*cluster, options); !empty) return stopped(empty.error());
  return Mirror(options, std::move(*cluster)).play(*commands);
}

}  // namespace orrery::cli
