// Implements the client commands for watches, and for the long polls that etcd v2 used instead.
#include <array>

#include "script/console/commands/client.h"
#include "script/console/interpreter.h"
#include "script/requests/client_submission.h"

namespace orrery::script {

namespace {

Result<client::ClientCommand> begin_watch(const Arguments& arguments) {
  // Only an interpreter can follow the watch with a pause, and it removes the flag first.
  if (arguments.is_on("--slow")) {
    return fail(Errc::Unsupported,
                "--slow works only in a script or at the console of a simulated cluster, not in a "
                "command that is sent to real etcd or stored as a step of a saved run");
  }
  const auto keys = keys_of(arguments);
  if (!keys) return fail(keys.error());
  client::BeginWatch out;
  out.name = arguments.text("--name");
  out.request.key = keys->key;
  out.request.range_end = keys->range_end;
  out.request.start_revision = arguments.integer("--rev", 0);
  out.request.progress_notify = arguments.is_on("--progress-notify");
  out.request.prev_kv = arguments.is_on("--prev-kv");
  if (arguments.is_on("--no-put")) out.request.filters.push_back(rpc::WatchFilter::NoPut);
  if (arguments.is_on("--no-delete")) out.request.filters.push_back(rpc::WatchFilter::NoDelete);
  out.request.watch_id = arguments.integer("--id", 0);
  out.window = static_cast<std::uint32_t>(arguments.integer("--window", 0));
  out.frame = static_cast<std::uint32_t>(arguments.integer("--frame", 0));
  out.needs_leader = arguments.is_on("--require-leader");
  out.shares = arguments.text("--with");
  out.small_buffers = arguments.is_on("--small-buffers");
  return out;
}

Result<void> check_watch(const Arguments& arguments) {
  if (arguments.is_on("--small-buffers") && arguments.has("--with")) {
    return fail(Errc::InvalidArgument,
                "--small-buffers cannot be combined with --with, because the buffers belong to the "
                "stream. Give it to the watch that opens the stream");
  }
  const auto keys = keys_of(arguments);
  return keys ? Result<void>() : fail(keys.error());
}

Result<void> start_watch(Interpreter& on, const Arguments& arguments) {
  PlainCommand command{.row = find_command("watch"), .arguments = arguments};
  if (!arguments.is_on("--slow")) return on.begin(command);
  command.arguments.leave_out("--slow");
  const auto submit = submission_of(command, on.world());
  if (!submit) return fail(submit.error());
  auto begun = on.run_command(command, to_text(command));
  if (!begun) return begun;
  return on.run_line("pause " + *client::new_watch_name(submit->command));
}

Result<client::ClientCommand> begin_cancel(const Arguments& arguments) {
  return client::CancelWatch{
      .line = {}, .name = arguments.text("WATCH"), .kills = arguments.is_on("--kill")};
}

Result<client::ClientCommand> begin_progress(const Arguments& arguments) {
  return client::AskProgress{.line = {}, .name = arguments.text("WATCH")};
}

Result<client::ClientCommand> begin_pause(const Arguments& arguments) {
  return client::PauseWatch{.line = {},
                            .name = arguments.text("WATCH"),
                            .paused = true,
                            .app_only = arguments.is_on("--app")};
}

Result<client::ClientCommand> begin_resume(const Arguments& arguments) {
  return client::PauseWatch{.line = {}, .name = arguments.text("WATCH"), .paused = false};
}

Result<client::ClientCommand> begin_poll(const Arguments& arguments) {
  return client::BeginPoll{.line = {},
                           .via = 0,
                           .name = arguments.text("--name"),
                           .key = Blob(arguments.text("KEY")),
                           .recursive = arguments.is_on("--recursive"),
                           .after = arguments.integer("--after", 0)};
}

constexpr std::array kWatchFlags{
    FlagRow{"prefix", '\0', "", "", "watch every key that begins with KEY"},
    FlagRow{"from-key", '\0', "", "", "watch every key at or after KEY"},
    FlagRow{"rev", '\0', "REVISION", "", "start at this revision, replaying history first", "0"},
    FlagRow{"prev-kv", '\0', "", "", "include the previous key-value pair in each event"},
    FlagRow{"progress-notify", '\0', "", "", "request periodic progress notifications while idle"},
    FlagRow{"no-put", '\0', "", "", "leave out puts (the watch API's filter NOPUT)"},
    FlagRow{"no-delete", '\0', "", "", "leave out deletions (the watch API's filter NODELETE)"},
    FlagRow{"require-leader", '\0', "", "",
            "with =false, keep the watch open while its member has no leader, as clientv3 does by "
            "default. etcdctl's watch is canceled",
            "", "", 0, "", true},
    FlagRow{"name", '\0', "NAME", "", "name of the watch (default: w1, w2, ...)", "", "", 1},
    FlagRow{"id", '\0', "COUNT", "",
            "ask for this watch ID, as a raw gRPC client can. It must be unique on its stream "
            "(default: the member chooses)",
            "0", "", 1},
    FlagRow{"window", '\0', "COUNT", "",
            "HTTP/2 flow-control window per stream in bytes; only a client's first watch on each "
            "member sets it",
            "0"},
    FlagRow{"frame", '\0', "COUNT", "",
            "maximum HTTP/2 frame size in bytes; first watch only, like --window", "0"},
    FlagRow{"slow", '\0', "", "",
            "stop reading from the watch as soon as it is created, to simulate a slow client"},
    FlagRow{"small-buffers", '\0', "", "",
            "give this watch's stream a channel of 4 responses and a flow-control window of 64 "
            "bytes, so that a slow reader becomes a victim within ten puts. etcd's sizes are 128 "
            "responses and 64 KiB"},
    FlagRow{"with", '\0', "WATCH", "",
            "create the watch on the same gRPC stream as the named watch", "", "", 1},
};

constexpr std::array kCancelFlags{
    FlagRow{"kill", '\0', "", "",
            "kill the client's process, so that it cleans nothing up: its streams close, and its "
            "lock stays until its lease expires"},
};

constexpr std::array kPauseFlags{
    FlagRow{"app", '\0', "", "",
            "stop only the application. As etcd's Go client does, the client library keeps reading "
            "into an unbounded buffer, so the watcher does not become slow"},
};

constexpr std::array kPollFlags{
    FlagRow{"recursive", '\0', "", "", "include all keys under KEY"},
    FlagRow{"after", '\0', "COUNT", "",
            "return the first change after this etcd v2 index (default: the next change)", "0"},
    FlagRow{"name", '\0', "NAME", "", "name of this long poll (default: p1, p2, ...)"},
};

constexpr std::array kWatchCommands{
    CommandRow{.name = "watch",
               .traits = {Trait::OnlyReads},
               .usage = "KEY [RANGE_END]",
               .flags = kWatchFlags,
               .help = "watches a key or a range of keys for changes",
               .example = "watch hello --rev=1 -w json --name w1",
               .act = start_watch,
               .begin = begin_watch,
               .check = check_watch,
               .is_call = true},
    CommandRow{.name = "cancel",
               .traits = {Trait::OnlyReads},
               .usage = "WATCH",
               .flags = kCancelFlags,
               .help = "cancels a watch, a `poll`, or a long-running client command such as `lock`",
               .example = "cancel w1",
               .begin = begin_cancel},
    CommandRow{.name = "progress",
               .traits = {Trait::OnlyReads},
               .usage = "[WATCH]",
               .help = "requests a progress notification for a watch (default: the latest watch)",
               .example = "progress w1",
               .begin = begin_progress},
    CommandRow{.name = "pause",
               .traits = {Trait::Disturbs},
               .usage = "WATCH [for PERIOD]",
               .flags = kPauseFlags,
               .help = "makes a client stop reading from its watch, as a stalled process or raw "
                       "gRPC client does, so that events back up on the "
                       "server. It can also suspend a long-running client command such as `lock`",
               .example = "pause w1",
               .begin = begin_pause},
    CommandRow{.name = "resume",
               .traits = {Trait::Disturbs},
               .usage = "WATCH",
               .help = "undoes `pause`: the client reads from its watch again, or continues its "
                       "suspended command",
               .example = "resume w1",
               .begin = begin_resume},
    CommandRow{.name = "poll",
               .traits = {Trait::OnlyReads},
               .usage = "KEY",
               .flags = kPollFlags,
               .help = "watches a key as etcd v2 did, by long polling on a separate connection",
               .example = "poll hello --after=2 --name p1",
               .begin = begin_poll,
               .is_call = true},
};

}  // namespace

std::span<const CommandRow> watch_commands() {
  return kWatchCommands;
}

}  // namespace orrery::script
