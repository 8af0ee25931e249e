// Implements the key-value commands: put, get, del and txn.
//   from: etcd clientv3/op.go (WithPrefix, WithFromKey, WithSort), etcdctl/ctlv3/command
#include <array>
#include <utility>

#include "script/console/commands/client.h"
#include "script/console/syntax/txn_text.h"

namespace orrery::script {

namespace {

Result<client::ClientCommand> begin_put(const Arguments& arguments) {
  const bool keeps_value = arguments.is_on("--ignore-value");
  if (!arguments.has("VALUE") && !keeps_value) {
    return fail_at(
        arguments.place(),
        "expected put KEY VALUE, found no value (--ignore-value keeps the key's current value)");
  }
  if (arguments.has("VALUE") && keeps_value) {
    return fail_at(arguments.find("VALUE")->place,
                   "a value cannot be combined with --ignore-value");
  }
  return asks(rpc::PutRequest{.key = Blob(arguments.text("KEY")),
                              .value = Blob(arguments.text("VALUE")),
                              .lease = lease_in(arguments, "--lease"),
                              .prev_kv = arguments.is_on("--prev-kv"),
                              .ignore_value = keeps_value,
                              .ignore_lease = arguments.is_on("--ignore-lease")});
}

rpc::SortTarget sort_target(const std::string& word) {
  if (word == "CREATE") return rpc::SortTarget::Create;
  if (word == "MODIFY") return rpc::SortTarget::Mod;
  if (word == "VALUE") return rpc::SortTarget::Value;
  if (word == "VERSION") return rpc::SortTarget::Version;
  return rpc::SortTarget::Key;
}

// Ascending key order is the default, so it is not requested.
rpc::SortOrder sort_order(const std::string& word, rpc::SortTarget target) {
  if (word == "DESCEND") return rpc::SortOrder::Descend;
  const bool is_explicit = word == "ASCEND" && target != rpc::SortTarget::Key;
  return is_explicit ? rpc::SortOrder::Ascend : rpc::SortOrder::None;
}

Result<void> check_get(const Arguments& arguments) {
  const bool only_counts = arguments.is_on("--count-only");
  const bool only_values = arguments.is_on("--print-value-only");
  const bool is_simple = !arguments.has("--write-out") || arguments.text("--write-out") == "simple";
  if (only_counts && is_simple) {
    return fail_at(arguments.find("--count-only")->place,
                   "--count-only requires -w fields or -w json");
  }
  if (only_values && !is_simple) {
    return fail_at(arguments.find("--print-value-only")->place,
                   "--print-value-only requires -w simple");
  }
  if (arguments.is_on("--keys-only") && only_counts) {
    return fail_at(arguments.place(), "expected --keys-only or --count-only, found both");
  }
  return {};
}

Result<client::ClientCommand> begin_get(const Arguments& arguments) {
  const auto keys = keys_of(arguments);
  if (!keys) return fail(keys.error());
  if (const auto checked = check_get(arguments); !checked) return fail(checked.error());
  rpc::RangeRequest request;
  request.key = keys->key;
  request.range_end = keys->range_end;
  request.limit = arguments.integer("--limit", 0);
  request.revision = arguments.integer("--rev", 0);
  request.sort_target = sort_target(arguments.text("--sort-by"));
  request.sort_order = sort_order(arguments.text("--order"), request.sort_target);
  request.serializable = arguments.text("--consistency") == "s";
  request.keys_only = arguments.is_on("--keys-only");
  request.count_only = arguments.is_on("--count-only");
  request.min_mod_revision = arguments.integer("--min-mod-rev", 0);
  request.max_mod_revision = arguments.integer("--max-mod-rev", 0);
  request.min_create_revision = arguments.integer("--min-create-rev", 0);
  request.max_create_revision = arguments.integer("--max-create-rev", 0);
  return asks(std::move(request));
}

Result<client::ClientCommand> begin_del(const Arguments& arguments) {
  const auto keys = keys_of(arguments);
  if (!keys) return fail(keys.error());
  return asks(rpc::DeleteRangeRequest{
      .key = keys->key, .range_end = keys->range_end, .prev_kv = arguments.is_on("--prev-kv")});
}

Result<std::vector<rpc::RequestOp>> requests_of(const std::vector<PlainCommand>& commands) {
  std::vector<rpc::RequestOp> out;
  for (PlainCommand command : commands) {
    // The output format is the transaction's, so it must not keep a request from counting.
    if (command.arguments.is_on("--count-only")) command.arguments.set("--write-out", "fields");
    const auto begun = command.row->begin(command.arguments);
    if (!begun) return fail(begun.error());
    visit(
        Overloaded{[&](const rpc::PutRequest& one) { out.push_back(rpc::RequestOp{one}); },
                   [&](const rpc::RangeRequest& one) { out.push_back(rpc::RequestOp{one}); },
                   [&](const rpc::DeleteRangeRequest& one) { out.push_back(rpc::RequestOp{one}); },
                   [&](const rpc::TxnRequest& one) { out.push_back(rpc::RequestOp{one}); },
                   [](const auto& /*not in a transaction*/) {}},
        get<client::BeginCall>(*begun).request);
  }
  return out;
}

Result<client::ClientCommand> begin_txn(const Arguments& arguments) {
  const auto parts = parse_txn(arguments);
  if (!parts) return fail(parts.error());
  auto success = requests_of(parts->success);
  auto failure = requests_of(parts->failure);
  if (!success || !failure) return fail((success ? failure : success).error());
  rpc::TxnRequest request;
  request.compare = parts->compares;
  request.success = std::move(*success);
  request.failure = std::move(*failure);
  return asks(std::move(request));
}

constexpr FlagRow kResultNameFlag{
    "name", '\0', "NAME", "", "name of the result, for references such as --rev={NAME.rev}",
    "",     "",   1};

constexpr FlagRow placed_first(FlagRow flag) {
  flag.place = -1;
  return flag;
}

constexpr std::array kPutFlags{
    FlagRow{"lease", '\0', "LEASE", "", "attach the key to this lease", "0"},
    FlagRow{"prev-kv", '\0', "", "", "also return the previous key-value pair"},
    FlagRow{"ignore-value", '\0', "", "", "keep the key's current value and change only its lease"},
    FlagRow{"ignore-lease", '\0', "", "", "keep the key's current lease and change only its value"},
    kResultNameFlag,
};

constexpr std::array kGetFlags{
    FlagRow{"prefix", '\0', "", "", "match all keys with the prefix KEY"},
    FlagRow{"from-key", '\0', "", "", "match all keys greater than or equal to KEY"},
    FlagRow{"rev", '\0', "REVISION", "", "read the keys as they were at this revision", "0"},
    FlagRow{"limit", '\0', "LIMIT", "", "return at most this many keys", "0"},
    FlagRow{"sort-by", '\0', "", "CREATE KEY MODIFY VALUE VERSION",
            "the field by which the returned keys are sorted"},
    FlagRow{"order", '\0', "", "ASCEND DESCEND", "the order in which the returned keys are sorted"},
    FlagRow{"keys-only", '\0', "", "", "return keys without values", "", "", 1},
    FlagRow{"count-only", '\0', "", "", "return only the number of keys", "", "", 1},
    FlagRow{"consistency", '\0', "", "l s",
            "consistency of the read: l is linearizable, s is serializable (may be stale)", "l"},
    FlagRow{"print-value-only", '\0', "", "", "print values without their keys", "", "", 1},
    FlagRow{"min-mod-rev", '\0', "REVISION", "", "omit keys last modified before this revision",
            "0"},
    FlagRow{"max-mod-rev", '\0', "REVISION", "", "omit keys last modified after this revision",
            "0"},
    FlagRow{"min-create-rev", '\0', "REVISION", "", "omit keys created before this revision", "0"},
    FlagRow{"max-create-rev", '\0', "REVISION", "", "omit keys created after this revision", "0"},
    kResultNameFlag,
};

constexpr std::array kDelFlags{
    FlagRow{"prefix", '\0', "", "", "match all keys with the prefix KEY"},
    FlagRow{"from-key", '\0', "", "", "match all keys greater than or equal to KEY"},
    FlagRow{"prev-kv", '\0', "", "", "also return the deleted key-value pairs"},
    kResultNameFlag,
};

constexpr std::array kTxnFlags{
    FlagRow{"interactive", 'i', "", "",
            "read the transaction from the following lines, as etcdctl does"},
    placed_first(kResultNameFlag),
    FlagRow{"with-deadline", '\0', "", "",
            "give up after --command-timeout, as a program that uses clientv3 would. etcdctl's own "
            "transactions have no deadline",
            "", "", -1},
};

constexpr std::array kKeyCommands{
    CommandRow{.name = "put",
               .usage = "KEY [VALUE]",
               .flags = kPutFlags,
               .help = "sets a key",
               .example = "put hello world1",
               .begin = begin_put,
               .is_call = true},
    CommandRow{.name = "get",
               .traits = {Trait::OnlyReads},
               .usage = "KEY [RANGE_END]",
               .flags = kGetFlags,
               .help = "reads a key or a range of keys",
               .example = "get /task/ --prefix --rev=3 -w json",
               .begin = begin_get,
               .is_call = true},
    CommandRow{.name = "del",
               .usage = "KEY [RANGE_END]",
               .flags = kDelFlags,
               .help = "deletes a key or a range of keys",
               .example = "del hello --prev-kv",
               .begin = begin_del,
               .is_call = true},
    CommandRow{
        .name = "txn",
        .usage = "[if TXN]",
        .flags = kTxnFlags,
        .block = Block::Txn,
        .help = "runs a transaction: evaluates the comparisons, then runs the success or the "
                "failure requests",
        .example =
            R"(txn if mod("hello") > "0" then put hello again; get hello else put hello first)",
        .begin = begin_txn,
        .is_call = true},
};

}  // namespace

std::span<const CommandRow> key_commands() {
  return kKeyCommands;
}

}  // namespace orrery::script
