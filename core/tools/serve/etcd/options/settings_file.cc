#include "serve/etcd/options/settings_file.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <optional>
#include <yaml.h>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::etcd {

namespace {

constexpr int kDeepestSetting = 8;

// libyaml's parser and the document that it has made.
struct YamlDocument {
  YamlDocument() { ::yaml_parser_initialize(&parser); }
  YamlDocument(const YamlDocument&) = delete;
  YamlDocument& operator=(const YamlDocument&) = delete;
  ~YamlDocument() {
    if (is_loaded) ::yaml_document_delete(&document);
    ::yaml_parser_delete(&parser);
  }

  yaml_parser_t parser{};
  yaml_document_t document{};
  bool is_loaded = false;
};

std::string scalar_of(const yaml_node_t& node) {
  const auto& scalar = node.data.scalar;
  return {reinterpret_cast<const char*>(scalar.value), scalar.length};
}

bool is_plain(const yaml_node_t& node) {
  return node.data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
}

bool is_nothing(const yaml_node_t& node) {
  const std::string scalar = scalar_of(node);
  return is_plain(node) && (scalar.empty() || scalar == "~" || scalar == "null" ||
                            scalar == "Null" || scalar == "NULL");
}

// YAML 1.1 has more words for it than JSON.
std::optional<bool> bool_of(std::string_view word) {
  constexpr std::array<std::string_view, 11> kTrue{"y",    "Y",    "yes", "Yes", "YES", "true",
                                                   "True", "TRUE", "on",  "On",  "ON"};
  constexpr std::array<std::string_view, 11> kFalse{"n",     "N",     "no",  "No",  "NO", "false",
                                                    "False", "FALSE", "off", "Off", "OFF"};
  if (std::ranges::find(kTrue, word) != kTrue.end()) return true;
  if (std::ranges::find(kFalse, word) != kFalse.end()) return false;
  return std::nullopt;
}

// Converts a number to its JSON form, such as "0x10" to 16. Returns nothing if it is not a number.
std::optional<std::string> number_of(std::string word) {
  std::erase(word, '_');
  const bool is_negative = word.starts_with('-');
  const std::string digits = word.substr(is_negative || word.starts_with('+') ? 1 : 0);
  if (digits.empty() || digits.front() < '0' || digits.front() > '9') return std::nullopt;
  int base = 10;
  std::size_t skipped = 0;
  if (digits.starts_with("0x")) {
    base = 16, skipped = 2;
  } else if (digits.starts_with("0b")) {
    base = 2, skipped = 2;
  } else if (digits.size() > 1 && digits.front() == '0' &&
             digits.find_first_not_of("01234567") == std::string::npos) {
    base = 8, skipped = 1;
  }
  if (const auto whole = whole_number(digits.substr(skipped), base)) {
    return text("{}{}", is_negative ? "-" : "", *whole);
  }
  // libc++ has no from_chars() for double. strtod() would also take hexadecimal, a second sign and leading spaces.
  if (digits.empty() || digits.starts_with('+') ||
      digits.find_first_of("xX \t\r\n") != std::string::npos) {
    return std::nullopt;
  }
  char* end = nullptr;
  errno = 0;
  const double value = std::strtod(digits.c_str(), &end);
  if (errno != 0 || end != digits.c_str() + digits.size()) return std::nullopt;
  // etcd converts its YAML to JSON, where 8e6 and 100.0 are written as integers.
  const bool is_whole = value < 1e19 && value == std::floor(value);
  return (is_negative ? "-" : "") +
         (is_whole ? std::to_string(static_cast<std::uint64_t>(value)) : digits);
}

FileSetting scalar_setting(const std::string& name, const yaml_node_t& node) {
  FileSetting out{.name = name, .value = scalar_of(node)};
  if (!is_plain(node)) return out;
  if (const auto is_on = bool_of(out.value)) {
    return {.name = name, .value = *is_on ? "true" : "false", .kind = SettingKind::Bool};
  }
  if (auto number = number_of(out.value)) {
    return {.name = name, .value = std::move(*number), .kind = SettingKind::Number};
  }
  return out;
}

FileSetting list_setting(yaml_document_t& document, const std::string& name,
                         const yaml_node_t& node) {
  FileSetting out{.name = name, .value = {}, .kind = SettingKind::List};
  for (const auto* item = node.data.sequence.items.start; item != node.data.sequence.items.top;
       ++item) {
    const yaml_node_t* part = ::yaml_document_get_node(&document, *item);
    if (part == nullptr || part->type != YAML_SCALAR_NODE) continue;
    out.value += (out.value.empty() ? "" : ",") + scalar_of(*part);
  }
  return out;
}

void add_settings(yaml_document_t& document, const yaml_node_t& node, const std::string& name,
                  int depth, std::vector<FileSetting>& out) {
  if (depth > kDeepestSetting) return;  // an alias of its own parent
  if (node.type == YAML_SCALAR_NODE) {
    if (!is_nothing(node)) out.push_back(scalar_setting(name, node));
  } else if (node.type == YAML_SEQUENCE_NODE) {
    out.push_back(list_setting(document, name, node));
  } else if (node.type == YAML_MAPPING_NODE) {
    if (!name.empty()) out.push_back({.name = name, .value = {}, .kind = SettingKind::Map});
    for (const auto* pair = node.data.mapping.pairs.start; pair != node.data.mapping.pairs.top;
         ++pair) {
      const yaml_node_t* key = ::yaml_document_get_node(&document, pair->key);
      const yaml_node_t* value = ::yaml_document_get_node(&document, pair->value);
      if (key == nullptr || value == nullptr || key->type != YAML_SCALAR_NODE) continue;
      const std::string inner =
          name.empty() ? scalar_of(*key) : text("{}.{}", name, scalar_of(*key));
      add_settings(document, *value, inner, depth + 1, out);
    }
  }
}

// from: gopkg.in/yaml.v2 decode.go (parser.fail)
std::string parser_error(const yaml_parser_t& parser) {
  const std::size_t line =
      parser.context_mark.line != 0 ? parser.context_mark.line : parser.problem_mark.line;
  const std::size_t shown = line + (parser.error == YAML_SCANNER_ERROR ? 1 : 0);
  const char* problem =
      parser.problem == nullptr ? "unknown problem parsing YAML content" : parser.problem;
  return text("error converting YAML to JSON: yaml: {}{}",
              line == 0 ? std::string() : text("line {}: ", shown), problem);
}

}  // namespace

Result<std::vector<FileSetting>> parse_settings(std::string_view bytes) {
  YamlDocument yaml;
  ::yaml_parser_set_input_string(&yaml.parser, reinterpret_cast<const unsigned char*>(bytes.data()),
                                 bytes.size());
  if (::yaml_parser_load(&yaml.parser, &yaml.document) == 0) {
    return fail(Errc::Syntax, parser_error(yaml.parser));
  }
  yaml.is_loaded = true;
  std::vector<FileSetting> out;
  const yaml_node_t* root = ::yaml_document_get_root_node(&yaml.document);
  if (root == nullptr) return out;
  if (root->type != YAML_MAPPING_NODE) {
    return fail(Errc::Syntax,
                text("error unmarshaling JSON: while decoding JSON: json: cannot unmarshal {} into "
                     "Go value of type embed.configYAML",
                     root->type == YAML_SEQUENCE_NODE ? "array" : "string"));
  }
  add_settings(yaml.document, *root, "", 0, out);
  return out;
}

}  // namespace orrery::etcd
