// Implements `reconcile`, one pass of a controller that reads an informer's cache and writes to etcd.
//
// Under the informer's prefix, the key `set` holds "replicas=2,pods=1": the number of pods that the user wants, and the
// number that the controller last saw. The pods are the keys that begin with `pod-`. A pass keeps no state. Its writes
// are ordinary transactions of the informer's client, each recorded as its own line, so a saved run replays without it.
//   from: Kubernetes pkg/controller/replicaset (syncReplicaSet); apiserver pkg/storage/etcd3 (Create, GuaranteedUpdate)
//   differs: Orrery's Kubernetes controller has no API server or work queue. The user decides when it runs.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/digest.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/switches/corrections.h"
#include "base/text.h"
#include "compat/correction_table.h"
#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/scanner.h"
#include "script/requests/password_hashing.h"
#include "sim/world_lookups.h"

namespace orrery::script {
namespace {

constexpr std::size_t kMaxReplicas = 100;

// What one pass believes about the set and its pods.
struct ObservedSet {
  mvccpb::KeyValue object;
  std::size_t replicas = 0;
  std::size_t reported_pods = 0;
  std::vector<mvccpb::KeyValue> pods = {};  // the oldest first
};

std::optional<std::size_t> number_after(std::string_view label, std::string_view field) {
  if (!field.starts_with(label)) return std::nullopt;
  return whole_number<std::size_t>(field.substr(label.size()));
}

Result<ObservedSet> observe_set(const std::string& prefix,
                                const std::vector<mvccpb::KeyValue>& objects) {
  const std::string key = prefix + "set";
  const auto set = std::ranges::find(objects, Blob(key), &mvccpb::KeyValue::key);
  if (set == objects.end()) {
    return fail(Errc::NotFound,
                text("the controller sees no key {0}; create it with `put {0} replicas=2`, and let "
                     "the informer receive it",
                     word_text(key)));
  }
  const std::string_view value = set->value.view();
  const std::size_t comma = value.find(',');
  const auto replicas = number_after("replicas=", value.substr(0, comma));
  const auto reported = comma == std::string_view::npos
                            ? std::optional<std::size_t>(0)
                            : number_after("pods=", value.substr(comma + 1));
  if (!replicas || !reported || *replicas > kMaxReplicas) {
    return fail(Errc::InvalidArgument,
                text("{}: expected replicas=N or replicas=N,pods=M, with N up to {}, found {}",
                     word_text(key), kMaxReplicas, excerpt(value)));
  }
  ObservedSet out{.object = *set, .replicas = *replicas, .reported_pods = *reported};
  const std::string pod_prefix = prefix + "pod-";
  for (const mvccpb::KeyValue& one : objects) {
    if (one.key.view().starts_with(pod_prefix)) out.pods.push_back(one);
  }
  std::ranges::stable_sort(out.pods, {}, &mvccpb::KeyValue::create_revision);
  return out;
}

// The revision at which the call's transaction changed a key under the prefix, or 0. Any other revision may never
// reach the cache, so a pass must not wait for it.
std::int64_t revision_written_under(std::string_view prefix, const client::Call& call) {
  const auto* txn = get_if<rpc::TxnRequest>(&call.request);
  if (txn == nullptr || txn->success.empty() || !call.answer || call.answer->error) return 0;
  const auto& response = get<rpc::TxnResponse>(call.answer->response);
  if (!response.succeeded) return 0;
  const auto* put = get_if<rpc::PutRequest>(&txn->success.front().request);
  const auto* erase = get_if<rpc::DeleteRangeRequest>(&txn->success.front().request);
  const bool has_put = put != nullptr && put->key.view().starts_with(prefix);
  const bool has_deleted =
      erase != nullptr && erase->key.view().starts_with(prefix) &&
      get<rpc::DeleteRangeResponse>(response.responses.front().response).deleted > 0;
  return has_put || has_deleted ? response.header.revision : 0;
}

// A transaction on one key.
struct GuardedWrite {
  std::string_view verb;
  std::string key;
  std::optional<std::int64_t> mod_revision;  // what the key must have; 0 = it must not exist
  std::optional<std::string> value;          // none = delete the key
};

class ReconcilePass {
 public:
  ReconcilePass(Interpreter& on, const Arguments& arguments, const FoundProgram& informer)
      : on_(on),
        arguments_(arguments),
        client_id_(informer.client),
        cache_(get<client::ListWatch>(informer.program->work)),
        prefix_(cache_.prefix.view()),
        flags_(text("--client=c{}", informer.client)) {
    if (informer.program->via != 0) flags_ += text(" --via=n{}", informer.program->via);
    const client::Login& login = informer.program->login;
    if (login.name.empty()) return;
    flags_ +=
        " --user=" + word_text(login.name + ":" + with_hash_label(login.password, on.world()));
  }

  Result<void> run() {
    if (arguments_.is_on("--live")) {
      auto done = on_.run_line(text("get {} --prefix -- {}", flags_, word_text(prefix_)));
      if (!done || !has_response("list")) return done;
      const auto list = get<rpc::RangeResponse>(last_response());
      return act_on("etcd", list.header.revision, list.kvs);
    }
    if (arguments_.is_on("--expectations") && cache_.revision < last_write()) {
      on_.print(text("skipped: the cache is at revision {}, before the controller's write at {}",
                     cache_.revision, last_write()));
      return {};
    }
    std::vector<mvccpb::KeyValue> cached;
    cached.reserve(cache_.known.size());
    for (const auto& [key, pair] : cache_.known) cached.push_back(pair);
    return act_on("the cache", cache_.revision, cached);
  }

 private:
  const client::Client& own_client() const { return *sim::find_client(on_.world(), client_id_); }

  std::int64_t last_write() const {
    std::int64_t out = 0;
    for (const auto& [number, call] : own_client().calls()) {
      out = std::max(out, revision_written_under(prefix_, call));
    }
    return out;
  }

  // Like generateName, it ends in five arbitrary characters. They follow from the call's number, so that runs repeat.
  std::string generated_name(std::size_t index) const {
    constexpr std::string_view kLetters = "bcdfghjklmnpqrstvwxz";
    Digest bits = digest_bytes(text("{} {}", client_id_, own_client().next_call() + index));
    std::string out = prefix_ + "pod-";
    for (int i = 0; i < 5; ++i, bits /= kLetters.size()) {
      out += kLetters[static_cast<std::size_t>(bits % kLetters.size())];
    }
    return out;
  }

  std::string wanted_pod(const ObservedSet& set, std::size_t index) const {
    if (arguments_.is_on("--ordinal-names")) return text("{}pod-{}", prefix_, index);
    if (index < set.pods.size()) return std::string(set.pods[index].key.view());
    return generated_name(index - set.pods.size());
  }

  std::vector<GuardedWrite> plan(const ObservedSet& set) const {
    std::vector<std::string> missing;
    missing.reserve(set.replicas);
    for (std::size_t i = 0; i < set.replicas; ++i) missing.push_back(wanted_pod(set, i));
    std::vector<GuardedWrite> out;
    for (const mvccpb::KeyValue& pod : set.pods) {
      const std::string key(pod.key.view());
      const bool is_wanted = std::erase(missing, key) > 0;
      if (!is_wanted) out.push_back({"delete", key, pod.mod_revision, std::nullopt});
    }
    for (const std::string& key : missing) out.push_back({"create", key, 0, "pod"});
    if (set.reported_pods == set.pods.size()) return out;
    // The status shares its key with `replicas`, so this also writes back the `replicas` that the pass has read.
    out.push_back({"update", std::string(set.object.key.view()), set.object.mod_revision,
                   text("replicas={},pods={}", set.replicas, set.pods.size())});
    if (arguments_.is_on("--unconditional")) out.back().mod_revision.reset();
    return out;
  }

  Result<void> act_on(std::string_view source, std::int64_t revision,
                      const std::vector<mvccpb::KeyValue>& objects) {
    const auto set = observe_set(prefix_, objects);
    if (!set) return fail(set.error());
    const std::vector<GuardedWrite> writes = plan(*set);
    on_.print(text("read {} at revision {}: {} of {} pods{}", source, revision, set->pods.size(),
                   set->replicas, writes.empty() ? ", nothing to do" : ""));
    for (const GuardedWrite& one : writes) {
      const std::string label = text("{} {}{}", one.verb, word_text(one.key),
                                     one.verb == "update" ? " to " + *one.value : "");
      auto done = on_.run_line(txn_line(one));
      if (!done || !has_response(label)) return done;
      on_.print(text("{}: {}", label, result_of(one, get<rpc::TxnResponse>(last_response()))));
    }
    return {};
  }

  // A controller's writes have a deadline. In older saved runs, every transaction has one.
  std::string_view deadline_flag() const {
    const std::uint32_t model = on_.world().config().settings.model();
    return server::model_has(model, server::Correction::CommandsMayWaitForever) ? " --with-deadline"
                                                                                : "";
  }

  std::string txn_line(const GuardedWrite& one) const {
    const std::string key = quoted(std::string_view(one.key));
    return text("txn {}{} if {}then {}", flags_, deadline_flag(),
                one.mod_revision ? text("mod({}) = \"{}\" ", key, *one.mod_revision) : "",
                one.value ? text("put {} {}", key, *one.value) : "del " + key);
  }

  static std::string result_of(const GuardedWrite& one, const rpc::TxnResponse& response) {
    if (response.succeeded) return text("OK, revision {}", response.header.revision);
    if (one.mod_revision == 0) return "AlreadyExists";
    return text("Conflict, the object has been {} since revision {}",
                one.value ? "modified" : "modified or deleted", one.mod_revision.value_or(0));
  }

  // A breakpoint, or a request that fails or gets no response, ends the pass. That is no error of the command,
  // because the next pass goes on.
  bool has_response(std::string_view label) {
    const client::Call* call = on_.last_request().call(on_.world());
    if (on_.break_met() || call == nullptr || !call->answer) {
      on_.note(text("{}: {}", label,
                    on_.break_met() ? "the pass stopped at a breakpoint, before its end"
                                    : "the request has no response yet, so the pass ends"));
      return false;
    }
    if (call->answer->error) on_.print(text("{}: the request failed, so the pass ends", label));
    return !call->answer->error;
  }

  const rpc::Response& last_response() const {
    return on_.last_request().call(on_.world())->answer->response;
  }

  Interpreter& on_;
  const Arguments& arguments_;
  std::uint32_t client_id_;
  client::ListWatch cache_;  // as it was when the pass began
  std::string prefix_;
  std::string flags_;  // the informer's client, endpoint and user
};

Result<void> reconcile(Interpreter& on, const Arguments& arguments) {
  const std::string name = arguments.text("WATCH");
  const FoundProgram found = find_program(on.world(), name);
  const auto* cache =
      found.program == nullptr ? nullptr : get_if<client::ListWatch>(&found.program->work);
  if (cache == nullptr || cache->kind != client::ListWatch::Kind::Informer || found.program->over) {
    return fail(Errc::NotFound,
                text("there is no running informer {}; `show clients` lists the names, and "
                     "`informer PREFIX` starts one",
                     name));
  }
  return ReconcilePass(on, arguments, found).run();
}

constexpr std::array kReconcileFlags{
    FlagRow{"ordinal-names", '\0', "", "",
            "name the pods pod-0, pod-1, ..., as a StatefulSet does, instead of generating names"},
    FlagRow{"expectations", '\0', "", "",
            "skip the pass if the cache lacks this controller's last acknowledged write"},
    FlagRow{"live", '\0', "", "", "read from etcd instead of from the cache"},
    FlagRow{"unconditional", '\0', "", "", "update the set without comparing its mod revision"},
};

constexpr std::array kReconcileCommands{
    CommandRow{.name = "reconcile",
               .usage = "WATCH",
               .flags = kReconcileFlags,
               .help = "runs one pass of a controller on an informer's cache. If the key `set` "
                       "under its prefix holds `replicas=2`, the pass creates or deletes `pod-` "
                       "keys to get two, and records in `set` how many it saw",
               .example = "reconcile informer1",
               .act = reconcile},
};

}  // namespace

std::span<const CommandRow> reconcile_commands() {
  return kReconcileCommands;
}

}  // namespace orrery::script
