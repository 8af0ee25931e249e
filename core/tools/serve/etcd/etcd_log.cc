#include "serve/etcd/etcd_log.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <optional>

#include "base/strings/ascii.h"
#include "base/text.h"
#include "platform/appended_file.h"
#include "platform/print.h"

namespace orrery::etcd {

namespace {

struct LevelRow {
  std::string_view name;
  ZapLevel level;
  char letter;  // capnslog's
};

constexpr std::array kLevels{
    LevelRow{"debug", ZapLevel::Debug, 'D'}, LevelRow{"info", ZapLevel::Info, 'I'},
    LevelRow{"warn", ZapLevel::Warn, 'W'},   LevelRow{"error", ZapLevel::Error, 'E'},
    LevelRow{"panic", ZapLevel::Panic, 'C'}, LevelRow{"fatal", ZapLevel::Fatal, 'C'},
    LevelRow{"dpanic", ZapLevel::Panic, 'C'}};

// zap ignores letter case, and takes an empty level for "info".
std::optional<ZapLevel> level_of(std::string_view word) {
  if (word.empty()) return ZapLevel::Info;
  for (const LevelRow& row : kLevels) {
    if (std::ranges::equal(row.name, word, {}, {}, lower_case)) return row.level;
  }
  return std::nullopt;
}

const LevelRow& row_of(ZapLevel level) {
  return kLevels.at(static_cast<std::size_t>(level));
}

// "serve/etcd/etcd.cc:104": as zap cuts it, the file's name and its folder's.
std::string place_of(const std::source_location& caller) {
  std::string_view file = caller.file_name();
  const std::size_t last = file.rfind('/');
  const std::size_t before =
      last == 0 || last == std::string_view::npos ? last : file.rfind('/', last - 1);
  if (before != std::string_view::npos) file.remove_prefix(before + 1);
  return text("{}:{}", file, caller.line());
}

void write_to(const std::string& output, const std::string& line) {
  if (output == "stdout") return platform::out(line);
  const bool is_standard = output == "default" || output == "stderr" || output == "systemd/journal";
  if (is_standard) return platform::err(line);
  if (auto file = platform::AppendedFile::open(output)) (void)file->append(line);
}

}  // namespace

bool is_log_level(std::string_view word, server::Version version) {
  // 3.4 compares the word itself instead of leaving that to zap.
  if (version == server::Version::V3_4) {
    return std::ranges::find(kLevels, word, &LevelRow::name) != kLevels.end();
  }
  return level_of(word).has_value();
}

EtcdLog::EtcdLog(const EtcdOptions& options, server::Version version)
    : zap_(options.logger == "zap" ||
           (options.logger != "capnslog" && version != server::Version::V3_4)),
      console_(options.log_format == "console"),
      version_(version),
      least_(options.debug ? ZapLevel::Debug
                           : level_of(options.log_level).value_or(ZapLevel::Info)),
      outputs_(options.log_output.empty() ? options.log_outputs : options.log_output) {}

// "2026-12-18 14:57:22.770459"; with zap "2026-12-18T14:57:23.907Z", from 3.6 on to the microsecond.
std::string EtcdLog::stamp() const {
  std::timespec now{};
  std::timespec_get(&now, TIME_UTC);
  const std::string second =
      net::utc_text(now.tv_sec, zap_ ? "%Y-%m-%dT%H:%M:%S" : "%Y-%m-%d %H:%M:%S");
  if (!zap_) return text("{}.{:06}", second, now.tv_nsec / 1'000);
  if (version_ >= server::Version::V3_6) return text("{}.{:06}Z", second, now.tv_nsec / 1'000);
  return text("{}.{:03}Z", second, now.tv_nsec / 1'000'000);
}

void EtcdLog::say(ZapLevel level, std::string_view package,  // NOLINT(readability-function-size)
                  const std::string& plain, std::string_view message, const std::string& fields,
                  const std::source_location& caller) const {
  if (level < least_) return;
  std::string line;
  if (!zap_) {
    line = text("{} {} | {}: {}\n", stamp(), row_of(level).letter, package, plain);
  } else if (console_) {
    const std::string rest = fields.empty() ? "" : text("\t{{{}}}", fields.substr(1));
    line = text("{}\t{}\t{}\t{}{}\n", stamp(), row_of(level).name, place_of(caller), message, rest);
  } else {
    line = text(R"({{"level":"{}","ts":"{}","caller":"{}","msg":{}{}}})"
                "\n",
                row_of(level).name, stamp(), place_of(caller), quoted(message), fields);
  }
  for (const std::string& output : split_list(outputs_)) write_to(output, line);
}

}  // namespace orrery::etcd
