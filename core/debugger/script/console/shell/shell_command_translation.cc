#include "script/console/shell/shell_command_translation.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

#include "base/strings/ascii.h"
#include "base/text.h"
#include "script/console/shell/restore_flags.h"
#include "script/console/syntax/as_etcdctl.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"
#include "script/language/text/shell_commands.h"

namespace orrery::script {

namespace {

std::string_view without_folder(std::string_view program) {
  return program.substr(program.rfind('/') + 1);
}

bool is_etcdctl(std::string_view word) {
  return without_folder(word) == "etcdctl" || without_folder(word) == "etcdctl.exe";
}

// Wrappers that run another program, as in `docker exec etcd etcdctl ...`.
bool runs_others(std::string_view word) {
  return word == "sudo" || word == "docker" || word == "kubectl";
}

// `name` has its dashes. Null if it is none.
const FlagRow* find_connection_flag(std::string_view name) {
  const auto found = std::ranges::find_if(connection_flags(), [&](const FlagRow& one) {
    return name == text("--{}", one.name) || name == std::string{'-', one.letter};
  });
  return found == connection_flags().end() ? nullptr : &*found;
}

// Flags of later etcdctl releases that have no counterpart here, and the commands that take them (empty = all).
struct UnsupportedFlag {
  std::string_view name;
  bool has_value;
  std::string_view command;
};
constexpr std::array<UnsupportedFlag, 4> kUnsupportedFlags{{{"--max-request-bytes", true, ""},
                                                            {"--max-recv-bytes", true, ""},
                                                            {"--range", false, "del"},
                                                            {"--consistency", true, "member"}}};

// A word and its original spelling in the line.
struct Written {
  std::string text;
  std::string raw;
  std::size_t end = 0;  // in the line

  bool is_flag() const { return raw.size() > 1 && raw.front() == '-'; }

  // "--user=a": "--user"
  std::string_view name() const { return std::string_view(text).substr(0, text.find('=')); }
};

// etcdctl cannot see a shell's quotes, so "--prefix" is a flag to it. The command language would take it for a key.
std::optional<std::string> as_flag(const std::string& word) {
  const std::string name = word.substr(0, word.find('='));
  const bool is_flag = name.size() > 2 && name.starts_with("--") && is_letter(name[2]) &&
                       name.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == std::string::npos;
  if (!is_flag) return std::nullopt;
  return name == word ? name : name + "=" + word_text(word.substr(name.size() + 1));
}

// An unparsable remainder becomes one word, so that the parser reports the error.
std::vector<Written> tokenize(const SourceLine& line) {
  std::vector<Written> out;
  for (Scanner scanner(line); !scanner.at_end();) {
    const std::size_t begin = scanner.offset();
    auto word = scanner.word();
    if (!word) {
      out.push_back({.text = {}, .raw = line.text.substr(begin), .end = line.text.size()});
      break;
    }
    std::string raw = line.text.substr(begin, word->end - begin);
    if (word->quoted && !raw.starts_with('-')) raw = as_flag(word->text).value_or(raw);
    out.push_back({.text = std::move(word->text), .raw = std::move(raw), .end = word->end});
  }
  return out;
}

bool is_snapshot_command(const std::vector<Written>& argv, std::string_view name) {
  const auto is_pair = [&](const Written& a, const Written& b) {
    return a.text == "snapshot" && b.text == name;
  };
  return std::ranges::adjacent_find(argv, is_pair) != argv.end();
}

// Translates one etcdctl invocation, word by word.
class EtcdctlLine {
 public:
  EtcdctlLine(const Variables& environment, ExampleHosts& machines, TranslatedCommand& out)
      : environment_(environment), machines_(machines), out_(out) {}

  Result<void> take(const SourceLine& line, const std::vector<Written>& argv) {
    is_restore_ = is_snapshot_command(argv, "restore");
    for (std::size_t i = 0; i < argv.size(); ++i) {
      if (!is_over_ && argv[i].is_flag()) {
        if (!line.text.substr(0, argv[i].end).ends_with(argv[i].raw)) is_changed_ = true;
        take_flag(argv, i);
      } else if (argv[i].raw == "&" && i + 1 == argv.size()) {
        is_in_background_ = true;
      } else {
        plain_.push_back(argv[i].text);
        keep(argv[i].raw);
      }
    }
    if (auto added = add_restore_arguments(); !added)
      return fail_at(Scanner(line).place(), added.error().detail);
    add_login();
    add_environment();
    add_timeout();
    finish(line);
    return {};
  }

 private:
  void keep(const std::string& raw) { text_ += " " + raw; }

  void change(const std::string& flag) {
    is_changed_ = true;
    keep(flag);
  }

  // Advances to the flag's value if it is a separate word.
  static std::string value_of(const std::vector<Written>& argv, std::size_t& at) {
    const std::size_t equals = argv[at].text.find('=');
    if (equals != std::string::npos) return argv[at].text.substr(equals + 1);
    return at + 1 < argv.size() ? argv[++at].text : "";
  }

  void take_flag(const std::vector<Written>& argv, std::size_t& at) {
    const std::string_view name = argv[at].name();
    given_flags_.insert(std::string(name));
    if (name == "--") is_over_ = true;
    if (name == "--help" || name == "-h") {
      wants_help_ = true;
    } else if (name == "--password") {
      password_ = value_of(argv, at);
      is_changed_ = true;
    } else if (name == "--cert") {
      certificate_ = value_of(argv, at);
      is_changed_ = true;
    } else if (const FlagRow* left_out = find_connection_flag(name)) {
      if (!left_out->is_switch()) (void)value_of(argv, at);
      is_changed_ = true;
    } else if (is_restore_ && is_restore_flag(name)) {
      restore_flags_[std::string(name)] = value_of(argv, at);
    } else if (const UnsupportedFlag* unsupported = unsupported_flag(name)) {
      out_.notes.push_back(text("ignored {}, which the simulator's etcdctl does not have", name));
      if (unsupported->has_value) (void)value_of(argv, at);
      is_changed_ = true;
    } else if (name == "--command-timeout") {
      timeout_ = value_of(argv, at);
      is_changed_ = true;
    } else if (name == "--user") {
      const std::string raw = argv[at].raw;
      user_ = value_of(argv, at);
      user_raw_ = raw.contains('=') ? raw : raw + " " + argv[at].raw;
    } else if (name == "--endpoints") {
      take_endpoints(argv, at);
    } else {
      keep(argv[at].raw);
    }
  }

  const UnsupportedFlag* unsupported_flag(std::string_view name) const {
    const auto found = std::ranges::find(kUnsupportedFlags, name, &UnsupportedFlag::name);
    if (found == kUnsupportedFlags.end()) return nullptr;
    const bool applies = found->command.empty() || (!plain_.empty() && plain_[0] == found->command);
    return applies ? &*found : nullptr;
  }

  Result<void> add_restore_arguments() {
    if (restore_flags_.empty()) return {};
    const auto arguments = restore_arguments(restore_flags_, out_.notes);
    if (!arguments) return fail(arguments.error());
    text_ += *arguments;
    is_changed_ = true;
    return {};
  }

  void take_endpoints(const std::vector<Written>& argv, std::size_t& at) {
    const std::size_t begin = at;
    const std::string endpoints = value_of(argv, at);
    const std::string here = machines_.here(endpoints, out_.notes);
    if (here != endpoints) return change("--endpoints=" + word_text(here));
    for (std::size_t i = begin; i <= at; ++i) keep(argv[i].raw);
  }

  std::string variable(std::string_view name) const {
    const auto found = environment_.find(name);
    return found == environment_.end() ? "" : found->second;
  }

  void add_login() {
    const bool has_user = !user_.empty();
    const std::string user = has_user ? user_ : variable("ETCDCTL_USER");
    const std::string password = password_.empty() ? variable("ETCDCTL_PASSWORD") : password_;
    if (user.empty()) return add_certificate();
    const bool is_whole = user.contains(':') || password.empty();
    if (has_user && is_whole) return keep(user_raw_);
    change("--user=" + word_text(is_whole ? user : user + ":" + password));
  }

  // Without a user, the certificate says who sends the request.
  void add_certificate() {
    const std::string file = certificate_.empty() ? variable("ETCDCTL_CERT") : certificate_;
    const CommandRow* row = row_of({.file = "", .number = 1, .text = "etcdctl" + text_});
    if (file.empty() || row == nullptr || !row->is_call) return;
    text_.insert(0, " --cert=" + word_text(file));
    is_changed_ = true;
  }

  void add_environment() {
    const std::string endpoints = variable("ETCDCTL_ENDPOINTS");
    if (!given_flags_.contains("--endpoints") && !endpoints.empty()) {
      change("--endpoints=" + word_text(machines_.here(endpoints, out_.notes)));
    }
    const std::string format = variable("ETCDCTL_WRITE_OUT");
    const bool says_format = std::ranges::any_of(given_flags_, [](const std::string& name) {
      return name == "--write-out" || name.starts_with("-w");
    });
    if (!says_format && !format.empty()) change("--write-out=" + word_text(format));
    if (!given_flags_.contains("--hex") && variable("ETCDCTL_HEX") == "true") change("--hex");
  }

  // etcdctl also accepts the flag for the commands that send no request.
  void add_timeout() {
    const std::string timeout = timeout_.empty() ? variable("ETCDCTL_COMMAND_TIMEOUT") : timeout_;
    if (timeout.empty()) return;
    const CommandRow* row = row_of({.file = "", .number = 1, .text = "etcdctl" + text_});
    if (row == nullptr || !row->is_call) return;
    text_.insert(0, " --command-timeout=" + word_text(timeout));
    is_changed_ = true;
  }

  void finish(const SourceLine& line) {
    const std::string name = plain_.empty() ? "" : plain_.front();
    const bool is_interactive =
        given_flags_.contains("-i") || given_flags_.contains("--interactive");
    if (name == "watch" && is_interactive && plain_.size() == 1) {
      out_.notes.emplace_back(
          "`watch KEY` starts a watch, and `progress` requests a progress notification for the "
          "latest one");
      return;
    }
    if (wants_help_ || name.empty()) {
      text_ = name.empty() ? "help" : "help " + word_text(name);
      is_changed_ = true;
    } else {
      text_ = "etcdctl" + text_ + (is_in_background_ ? " &" : "");
    }
    out_.lines.push_back(is_changed_ ? SourceLine{line.file, line.number, text_} : line);
  }

  const Variables& environment_;
  ExampleHosts& machines_;
  TranslatedCommand& out_;
  std::string text_;
  std::vector<std::string> plain_;     // the words that are no flags
  std::set<std::string> given_flags_;  // the flags
  std::string user_;
  std::string user_raw_;
  std::string password_;
  std::string timeout_;
  std::string certificate_;
  Variables restore_flags_;
  bool is_restore_ = false;
  bool is_in_background_ = false;  // the "&" must stay behind the flags that are added
  bool is_over_ = false;           // "--" stood there
  bool is_changed_ = false;        // if false, the line and its error columns are kept as typed
  bool wants_help_ = false;
};

// The member that a line such as `goreman run stop etcd2` names, or 0.
std::uint32_t member_run(const std::vector<Written>& argv) {
  constexpr std::string_view kStem = "etcd";
  if (argv.size() != 4 || argv[1].text != "run" || !argv[3].text.starts_with(kStem)) return 0;
  const std::string name = "n" + argv[3].text.substr(kStem.size());
  return is_member_name(name) ? static_cast<std::uint32_t>(std::stoul(name.substr(1))) : 0;
}

// `etcd grpc-proxy start --listen-addr=127.0.0.1:23790`
bool take_proxy(const std::vector<Written>& argv, ExampleHosts& machines, TranslatedCommand& out) {
  constexpr std::string_view kListen = "--listen-addr";
  const bool is_proxy =
      argv.size() > 1 && (argv[1].text == "grpc-proxy" || argv[1].text == "gateway");
  for (std::size_t i = 2; is_proxy && i < argv.size(); ++i) {
    if (argv[i].name() != kListen) continue;
    const bool is_joined = argv[i].text.size() > kListen.size();
    const std::string at = is_joined ? argv[i].text.substr(kListen.size() + 1)
                                     : argv[std::min(i + 1, argv.size() - 1)].text;
    machines.add_proxy(at);
    out.notes.push_back(text("no proxy is started; requests to {} go directly to n1", at));
    return true;
  }
  return false;
}

void take_members(const SourceLine& line, const std::vector<Written>& argv,
                  TranslatedCommand& out) {
  const std::uint32_t member = member_run(argv);
  if (member == 0) {
    out.notes.emplace_back(kAlreadyRunning);
    return;
  }
  const std::string_view act = argv[2].text == "stop" ? "crash" : "restart";
  out.lines.push_back({line.file, line.number, text("{} n{}", act, member)});
}

// `sudo systemctl stop etcd` and `docker restart etcd1` do not say which of the simulated members they mean.
std::optional<std::string> instead_of_member_control(const std::vector<Written>& argv) {
  if (argv.size() < 2) return std::nullopt;
  if (argv[0].text == "sudo" && !runs_others(argv[1].text))
    return instead_of_shell_command(argv[1].text);
  const bool controls = std::ranges::any_of(argv, [](const Written& one) {
    return one.text == "stop" || one.text == "kill" || one.text == "start" || one.text == "restart";
  });
  if (!controls) return std::nullopt;
  return text("the members are no containers; {}", kInsteadOfKill);
}

constexpr std::string_view kLocalhost = "localhost";

// A local address must belong to a member. Any other host is an example from the documentation.
bool is_of_a_page(std::string_view host) {
  constexpr std::array<std::string_view, 5> kHere{":", "127.", "localhost", "[", "0.0.0.0"};
  return !host.empty() &&
         std::ranges::none_of(kHere, [&](std::string_view one) { return host.starts_with(one); });
}

}  // namespace

std::string ExampleHosts::here(const std::string& endpoints, std::vector<std::string>& notes) {
  std::vector<std::string> all = split_list(endpoints);
  std::set<std::uint32_t> taken;
  for (const std::string& one : all) {
    const auto known = known_.find(host_of(one));
    if (known != known_.end()) taken.insert(known->second);
  }
  for (std::string& one : all) {
    std::string host(host_of(one));
    if (host.starts_with(kLocalhost)) host.replace(0, kLocalhost.size(), "127.0.0.1");
    // $HOST_1:2379 expands to "n1:2379".
    const std::string name = host.substr(0, host.find(':'));
    if (is_member_name(name)) one = name;
    if (is_member_name(name) || !(is_of_a_page(host) || known_.contains(host))) continue;
    if (!known_.contains(host)) {
      std::uint32_t next = 1;
      while (taken.contains(next)) ++next;
      if (next > members_) continue;
      taken.insert(next);
      known_[host] = next;
      notes.push_back(text("{} is treated as n{}", host, next));
    }
    one = text("n{}", known_[host]);
  }
  return all.empty() ? endpoints : joined(all, ",");
}

void ExampleHosts::add_proxy(const std::string& address) {
  known_[std::string(host_of(address))] = 1;
}

std::string_view host_of(std::string_view endpoint) {
  const std::size_t scheme = endpoint.find("://");
  if (scheme != std::string_view::npos) endpoint.remove_prefix(scheme + 3);
  return endpoint.substr(0, endpoint.find('/'));
}

bool is_program(std::string_view word) {
  const std::string_view name = without_folder(word);
  return is_etcdctl(word) || name == "etcdutl" || name == "etcd" || name == "goreman" ||
         runs_others(word);
}

bool starts_etcd(const SourceLine& line) {
  Scanner scanner(line);
  if (without_folder(scanner.skip()) != "etcd") return false;
  return scanner.peek() != "grpc-proxy" && scanner.peek() != "gateway";
}

Result<void> take_program(const SourceLine& line, const Variables& environment,
                          ExampleHosts& machines, TranslatedCommand& out) {
  std::vector<Written> argv = tokenize(line);
  const std::string program(without_folder(argv.front().text));
  if (program == "etcd" || program == "goreman") {
    if (!take_proxy(argv, machines, out)) take_members(line, argv, out);
    return {};
  }
  const auto name = std::ranges::find_if(argv, [&](const Written& one) {
    return is_etcdctl(one.text) || (program == "etcdutl" && &one == &argv.front());
  });
  if (name == argv.end()) {
    if (const auto instead = instead_of_member_control(argv))
      return fail_at(line.place(0), *instead);
    return fail_at(line.place(0), text("a line that starts with `{}` must run etcdctl, but etcdctl "
                                       "does not appear in this line",
                                       program));
  }
  // The command's name goes at the program's position, so that errors report the right column.
  constexpr std::string_view kName = "etcdctl";
  SourceLine own = line;
  own.text.replace(0, name->end, std::string(name->end - kName.size(), ' ') + std::string(kName));
  argv.erase(argv.begin(), name + 1);
  const bool is_status =
      std::ranges::any_of(argv, [](const Written& one) { return one.text == "status"; });
  if (program == "etcdutl" && !is_status && !is_snapshot_command(argv, "restore")) {
    return fail_at(line.place(0),
                   "etcdutl works on data directories, which a simulated cluster does not have. "
                   "`open FILE` starts a cluster from a snapshot or from data directories, and "
                   "`snapshot restore FILE` restores the current cluster from a snapshot");
  }
  return EtcdctlLine(environment, machines, out).take(own, argv);
}

}  // namespace orrery::script
