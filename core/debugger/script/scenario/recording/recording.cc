#include "script/scenario/recording/recording.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>

#include "auth/certificate_user.h"
#include "base/text.h"
#include "script/requests/password_hashing.h"
#include "script/requests/recorded_requests.h"
#include "script/requests/result_references.h"
#include "script/scenario/recording/fault_spelling.h"
#include "sim/world_lookups.h"

namespace orrery::scenario {
namespace {

using RecordingEventKind = RecordingEvent::Kind;

bool rejects_token(const RecordedAttempt& attempt) {
  const auto& error = attempt.result.error;
  return error && !attempt.user.empty() &&
         (error->code == Errc::InvalidAuthToken || error->code == Errc::AuthOldRevision);
}

class RecordingReader {
 public:
  explicit RecordingReader(const sim::Timeline& timeline)
      : timeline_(timeline), world_(timeline.config()), members_(world_.member_count()) {
    for (std::uint32_t no = 1; no <= members_; ++no)
      out_.ids.add(world_.member(no).id().value(), text("n{}", no));
  }

  Result<ClientRecording> read(const ProgressCallback& progress) {
    const std::size_t length = timeline_.branches()[timeline_.branch()].length();
    for (std::size_t at = 1; at <= length; ++at) {
      if (at % 256 == 0 && !progress.lasts(at, length)) return fail(Errc::Budget);
      if (const auto done = take_step(at); !done) return fail(done.error());
    }
    add({.kind = RecordingEventKind::Line});
    name_watches();
    return std::move(out_);
  }

 private:
  struct Stream {
    std::string token;
    std::deque<std::size_t> creating = {};
    std::map<std::int64_t, std::size_t> open = {};  // by watch ID

    std::optional<std::size_t> any() const {
      if (!open.empty()) return open.begin()->second;
      return creating.empty() ? std::nullopt : std::optional(creating.front());
    }
  };

  Result<void> take_step(std::size_t at) {
    const sim::Action action = timeline_.action_before(at);
    const Nanos before = world_.now();
    const bool is_default = world_.next() == action;
    if (!is_default && at > spelled_to_) take_action(action, at);
    if (auto done = world_.perform(action); !done) return done;
    has_stepped_ = has_stepped_ || is_default;
    if (is_default && world_.now() > before + script::kRecordedMoment.value())
      last_timer_ = world_.now();
    for (const client::ExternalClientResponse& one : world_.external_responses()) take(one);
    out_.stops_and_starts.resize(world_.member_count());
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
      std::vector<Nanos>& changes = out_.stops_and_starts[no - 1];
      if (world_.member(no).up() == (changes.size() % 2 == 1)) changes.push_back(world_.now());
    }
    return {};
  }

  void add(RecordingEvent event) {
    event.time = world_.now();
    event.last_timer = last_timer_;
    event.follows_steps = has_stepped_;
    if (event.kind != RecordingEventKind::Result && event.kind != RecordingEventKind::Update)
      has_stepped_ = false;
    out_.events.push_back(std::move(event));
  }

  void take_action(const sim::Action& action, std::size_t at) {
    if (holds_alternative<sim::Wait>(action)) return;
    const auto* submit = get_if<sim::Submit>(&action);
    if (const auto* command = sim::submitted<client::ExternalClientCommand>(action))
      return visit([&](const auto& one) { take(submit->client, one); }, *command);
    if (const std::string* name = submit ? client::new_watch_name(submit->command) : nullptr)
      typed_names_.insert(*name);
    SpelledActions spelled = spell_actions(timeline_, at, world_);
    spelled_to_ = at + spelled.count - 1;
    add({.kind = RecordingEventKind::Line, .line = std::move(spelled.line)});
  }

  // Kubernetes, for one, sends certificates to a cluster that has no users.
  bool checks_users() const {
    const server::VolatileState* furthest = sim::find_furthest(world_);
    return furthest != nullptr && furthest->auth.enabled();
  }

  std::size_t send(RecordedAttempt attempt, const std::string& token) {
    attempt.sent = world_.now();
    if (const auto user = users_.find(token); user != users_.end()) {
      if (attempt.user.empty()) attempt.user = user->second;
    } else if (!token.empty() && attempt.user.empty() && checks_users()) {
      attempt.left_out = auth::name_in_certificate_word(token)
                             ? "its user was named by a certificate, and a line needs a password"
                             : "the recording has no login for its token";
    }
    out_.attempts.push_back(std::move(attempt));
    add({.kind = RecordingEventKind::Send, .attempt = out_.attempts.size() - 1});
    return out_.attempts.size() - 1;
  }

  void end(std::size_t attempt) {
    out_.attempts[attempt].ended = world_.now();
    add({.kind = RecordingEventKind::Result, .attempt = attempt});
  }

  void take(std::uint32_t client, const client::ExternalClientRequest& ask) {
    RecordedAttempt attempt{.client = client, .via = ask.via, .request = ask.request};
    if (const auto* login =
            get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&ask.request)))
      attempt.user = login->name + ":" + script::with_hash_label(login->password, world_);
    const auto earlier = std::ranges::find_if(
        rejected_, [&](std::size_t one) { return out_.attempts[one].request == ask.request; });
    if (earlier != rejected_.end()) {
      out_.attempts[*earlier].is_repeated = true;
      rejected_.erase(earlier);
    }
    calls_[ask.ticket] = send(std::move(attempt), ask.token);
  }

  void take(std::uint32_t client, const client::ExternalClientWatch& ask) {
    Stream& stream = streams_.try_emplace(ask.ticket, Stream{ask.token}).first->second;
    if (const auto* create = get_if<rpc::WatchCreateRequest>(&ask.request)) {
      stream.creating.push_back(
          send({.client = client, .via = ask.via, .watch = *create, .shares = stream.any()},
               stream.token));
    } else if (const auto* cancel = get_if<rpc::WatchCancelRequest>(&ask.request)) {
      if (const auto found = stream.open.find(cancel->watch_id); found != stream.open.end())
        add({.kind = RecordingEventKind::OfWatch, .attempt = found->second, .line = "cancel {}"});
    } else if (const auto watch = stream.any()) {
      add({.kind = RecordingEventKind::OfWatch, .attempt = *watch, .line = "progress {}"});
    }
  }

  void take(std::uint32_t /*client*/, const client::ExternalClientEnd& ended) {
    if (const auto call = calls_.extract(ended.ticket)) end(call.mapped());
    const auto stream = streams_.extract(ended.ticket);
    if (const auto watch = stream ? stream.mapped().any() : std::nullopt)
      add({.kind = RecordingEventKind::OfWatch, .attempt = *watch, .line = "cancel {} --kill"});
  }

  void take(std::uint32_t /*client*/, const client::ExternalClientRead& /*read*/) {}
  void take(std::uint32_t /*client*/, const client::ExternalClientLeft& /*left*/) {}

  void take(const client::ExternalClientResponse& told) {
    if (const auto stream = streams_.find(told.ticket); stream != streams_.end()) {
      if (!told.error) return take_update(stream->second, get<rpc::WatchResponse>(told.what));
      streams_.erase(stream);
      return;
    }
    if (!told.is_last || !calls_.contains(told.ticket)) return;
    const std::size_t index = calls_.extract(told.ticket).mapped();
    RecordedAttempt& attempt = out_.attempts[index];
    attempt.result.error = told.error;
    if (!told.error) take_response(attempt, get<rpc::Response>(told.what));
    if (rejects_token(attempt)) rejected_.push_back(index);
    end(index);
  }

  void take_response(RecordedAttempt& attempt, const rpc::Response& response) {
    attempt.result.response = response;
    if (const auto* login = get_if<rpc::AuthenticateResponse>(get_if<rpc::AuthResponse>(&response)))
      users_[login->token] = attempt.user;
    const auto* grant = get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(&attempt.request));
    const std::uint64_t id = script::new_id_in(response);
    // An ID that the client has chosen is the same in every run.
    if (id == 0 || (grant != nullptr && grant->id != LeaseId(0))) return;
    attempt.name = grant != nullptr ? text("lease{}", ++leases_) : text("n{}", ++members_);
    attempt.is_referred_to = grant != nullptr;
    out_.ids.add(id, attempt.name);
  }

  void take_update(Stream& stream, const rpc::WatchResponse& update) {
    if (update.created && !stream.creating.empty()) {
      stream.open[update.watch_id] = stream.creating.front();
      end(stream.creating.front());
      stream.creating.pop_front();
    }
    const auto found = stream.open.find(update.watch_id);
    if (found == stream.open.end()) return;
    out_.attempts[found->second].updates.push_back(update);
    add({.kind = RecordingEventKind::Update, .attempt = found->second});
    if (update.canceled) stream.open.erase(found);
  }

  void name_watches() {
    std::size_t count = 0;
    for (RecordedAttempt& attempt : out_.attempts) {
      while (attempt.watch && (attempt.name.empty() || typed_names_.contains(attempt.name)))
        attempt.name = text("w{}", ++count);
      if (attempt.watch) attempt.is_referred_to = true;
    }
  }

  const sim::Timeline& timeline_;  // not state
  sim::World world_;
  ClientRecording out_;
  std::map<client::CallId, std::size_t> calls_;
  std::map<client::CallId, Stream> streams_;
  std::map<std::string, std::string> users_;  // by token
  std::vector<std::size_t> rejected_;         // for their tokens, and not sent again so far
  std::set<std::string> typed_names_;
  std::uint32_t members_;
  std::size_t leases_ = 0;
  std::size_t spelled_to_ = 0;  // the last step that has its line
  Nanos last_timer_;
  bool has_stepped_ = false;
};

}  // namespace

bool ClientRecording::is_down(std::uint32_t member, Nanos time) const {
  const std::vector<Nanos>& changes = stops_and_starts.at(member - 1);
  return (std::ranges::upper_bound(changes, time) - changes.begin()) % 2 == 1;
}

bool is_recording(const sim::Timeline& timeline) {
  const sim::WorldConfig& config = timeline.config();
  if (!config.program.empty() || config.function != nullptr || !config.worlds.empty() ||
      config.settings.members.others_outside)
    return false;
  bool has_clients = false;
  for (std::size_t at = 1; at <= timeline.branches()[timeline.branch()].length(); ++at) {
    const sim::Action action = timeline.action_before(at);
    if (holds_alternative<sim::Install>(action) || holds_alternative<sim::Arrive>(action))
      return false;
    has_clients = has_clients || sim::submitted<client::ExternalClientCommand>(action) != nullptr;
  }
  return has_clients;
}

Result<ClientRecording> read_recording(const sim::Timeline& timeline,
                                       const ProgressCallback& progress) {
  return RecordingReader(timeline).read(progress);
}

const rpc::LeaseKeepAliveRequest* renewal_in(const rpc::Request& request) {
  return get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&request));
}

}  // namespace orrery::scenario
