// EtcdLog writes the server log in the format of the selected etcd release, because test suites wait for particular
// lines. That is capnslog up to 3.4 and zap's JSON from 3.5, unless `--logger` overrides it. `--log-level`,
// `--log-outputs` and `--log-format` work as in etcd, and "caller" refers to Orrery's source.
//   from: etcd server/embed/config_logging.go
#pragma once

#include <cstdint>
#include <source_location>
#include <string>
#include <string_view>

#include "compat/version.h"
#include "serve/api/go_formatting.h"
#include "serve/etcd/options/etcd_options.h"

namespace orrery::etcd {

using net::log_field;

enum class ZapLevel : std::uint8_t { Debug, Info, Warn, Error, Panic, Fatal };

class EtcdLog {
 public:
  // requires: is_log_level(options.log_level, version)
  EtcdLog(const EtcdOptions& options, server::Version version);

  // Logs one message: `plain` in capnslog format, or else `message` with zap's `fields` (JSON, each after a comma).
  void say(ZapLevel level, std::string_view package, const std::string& plain,
           std::string_view message, const std::string& fields,
           const std::source_location& caller = std::source_location::current()) const;
  // Returns a log with the same format that writes to the terminal.
  EtcdLog at_terminal() const {
    EtcdLog out = *this;
    out.outputs_ = "default";
    return out;
  }
  // Reports whether the log uses capnslog's format.
  bool is_plain() const { return !zap_; }

 private:
  std::string stamp() const;

  bool zap_;
  bool console_;  // zap's console format instead of JSON
  server::Version version_;
  ZapLevel least_;
  std::string outputs_;
};

bool is_log_level(std::string_view word, server::Version version);

}  // namespace orrery::etcd
