#include "serve/etcd/log_flag_validation.h"

#include <algorithm>
#include <cerrno>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/text.h"
#include "platform/appended_file.h"
#include "serve/api/go_formatting.h"
#include "serve/etcd/etcd_log.h"

namespace orrery::etcd {

namespace {

using server::Version;

bool is_file(std::string_view output) {
  return output != "default" && output != "stderr" && output != "stdout" &&
         output != "systemd/journal";
}

Result<void> check_plain_log(const EtcdOptions& options) {
  const std::vector<std::string> outputs = split_list(options.log_outputs);
  if (outputs.size() != 1) {
    return etcd_says(text("--logger=capnslog supports only 1 value in '--log-outputs', got {}",
                          net::quoted_list(outputs, " ")));
  }
  const std::string& output = outputs.front();
  if (output == "default" || output == "stderr" || output == "stdout") return {};
  return etcd_says(text(R"(unknown log-output {} (only supports "default", "stderr", "stdout"))",
                        quoted(output)));
}

// Returns the error that Go's JSON parser would give, as far as its wording is known. Empty if the input is valid.
std::string fault_of_json(const std::string& input) {
  constexpr std::string_view kBlank = " \t\r\n";
  constexpr std::string_view kBegins = "{[\"-0123456789tfn";
  const std::size_t begin = input.find_first_not_of(kBlank);
  if (begin == std::string::npos) return "unexpected end of JSON input";
  if (!kBegins.contains(input[begin])) {
    return text("invalid character '{}' looking for beginning of value", input[begin]);
  }
  try {
    const auto read = nlohmann::json::parse(input);
    return read.is_discarded() ? "unexpected end of JSON input" : "";
  } catch (const nlohmann::json::parse_error& error) {
    const std::size_t at = std::max<std::size_t>(error.byte, 1) - 1;
    if (at >= input.size()) return "unexpected end of JSON input";
    return text("invalid character '{}' at byte {}", input[at], at + 1);
  }
}

std::string go_json_kind(const nlohmann::json& value) {
  if (value.is_boolean()) return "bool";
  if (value.is_number()) return "number " + value.dump();
  return value.type_name();
}

// "maxsize" must be a number, "compress" true or false.
std::string type_error_in(const nlohmann::json& config) {
  if (!config.is_object()) {
    return text("json: cannot unmarshal {} into Go value of type embed.logRotationConfig",
                config.type_name());
  }
  for (const auto& [name, value] : config.items()) {
    const bool is_number = name == "maxsize" || name == "maxage" || name == "maxbackups";
    const bool is_switch = name == "localtime" || name == "compress";
    const bool is_right = value.is_null() || (is_number && value.is_number_integer()) ||
                          (is_switch && value.is_boolean()) || (!is_number && !is_switch);
    if (is_right) continue;
    const std::string kind = go_json_kind(value);
    return text(
        "json: cannot unmarshal {} into Go struct field logRotationConfig.Logger.{} of type {}",
        kind, name, is_number ? "int" : "bool");
  }
  return {};
}

// People give it a file's name; etcd wants the JSON itself.
Result<void> check_rotation(const EtcdOptions& options, const std::vector<std::string>& outputs) {
  const auto files = std::ranges::count_if(outputs, is_file);
  if (files > 1 || (files == 0 && outputs.size() == 1)) {
    return etcd_says(
        "--log-outputs requires a single file path when --log-rotate-config-json is defined");
  }
  const std::string text = given_to("log-rotation-config-json", options);
  if (text.empty()) return {};
  if (const std::string fault = fault_of_json(text); !fault.empty()) {
    return etcd_says("improperly formatted log rotation config: " + fault);
  }
  const std::string error = type_error_in(nlohmann::json::parse(text));
  return error.empty() ? Result<void>() : etcd_says("invalid log rotation config: " + error);
}

// Checks that the log files are writable, since their lines would otherwise be lost silently.
Result<void> check_files(const std::vector<std::string>& outputs, Version version) {
  for (const std::string& output : outputs) {
    if (!is_file(output)) continue;
    const auto file = platform::AppendedFile::open(output);
    if (file) continue;
    const std::string why = net::go_error(errno);
    const std::string_view cannot = version == Version::V3_5 ? "couldn't open" : "open";
    return etcd_says(text("{} sink {}: open {}: {}", cannot, quoted(output), output, why));
  }
  return {};
}

}  // namespace

Result<void> check_log(const EtcdOptions& options, Version version) {
  const bool is_plain =
      options.logger == "capnslog" || (options.logger.empty() && version == Version::V3_4);
  if (!is_plain && !options.logger.empty() && options.logger != "zap") {
    return etcd_says(text("unknown logger option {}", quoted(options.logger)));
  }
  if (is_plain && version != Version::V3_4) {
    return etcd_says("--logger=capnslog is removed in v3.5");
  }
  if (!is_log_level(options.log_level, version)) {
    return etcd_says(text("unrecognized level: {}", quoted(options.log_level)));
  }
  if (is_plain) return check_plain_log(options);
  const std::vector<std::string> outputs = split_list(options.log_outputs);
  if (outputs.size() > 1 && std::ranges::find(outputs, "default") != outputs.end()) {
    return etcd_says(R"(multi logoutput for "default" is not supported yet)");
  }
  if (given_to("enable-log-rotation", options) == "true") {
    if (const auto rotation = check_rotation(options, outputs); !rotation) return rotation;
  }
  if (options.log_format != "json" && options.log_format != "console") {
    return etcd_says(
        text("unknown log format: {}, supported values json, console", options.log_format));
  }
  return check_files(outputs, version);
}

}  // namespace orrery::etcd
