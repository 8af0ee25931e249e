#include "serve/etcd/options/go_flags.h"

#include <algorithm>
#include <array>
#include <limits>

#include "base/strings/go_duration.h"
#include "base/text.h"

namespace orrery::etcd {

namespace {

char variable_letter(char letter) {
  if (letter == '-') return '_';
  const bool is_small = letter >= 'a' && letter <= 'z';
  return is_small ? static_cast<char>(letter - 'a' + 'A') : letter;
}

std::string variable_name(std::string_view prefix, std::string_view flag) {
  std::string out = text("{}_", prefix);
  for (const char letter : flag) {
    out += variable_letter(letter);
  }
  return out;
}

}  // namespace

void GoFlags::add(Flag flag) {
  const std::string name = flag.name;
  flags_.insert_or_assign(name, std::move(flag));
}

// One flag without its dashes: "name", "name=value".
Result<void> GoFlags::take(std::string word, const std::vector<std::string>& args,
                           std::size_t& at) {
  std::optional<std::string> value;
  if (const std::size_t equals = word.find('='); equals != std::string::npos) {
    value = word.substr(equals + 1);
    word.resize(equals);
  }
  const auto found = flags_.find(word);
  if (found == flags_.end()) {
    return fail(Errc::InvalidArgument, text("flag provided but not defined: -{}", word));
  }
  const Flag& flag = found->second;
  if (!value && flag.is_switch) value = "true";
  if (!value && at == args.size()) {
    return fail(Errc::InvalidArgument, text("flag needs an argument: -{}", word));
  }
  if (!value) value = args[at++];
  if (const auto read = flag.read(*value); !read) {
    return fail(Errc::InvalidArgument, flag.is_switch
                                           ? text("invalid boolean value {} for -{}: {}",
                                                  quoted(*value), word, read.error().detail)
                                           : text("invalid value {} for flag -{}: {}",
                                                  quoted(*value), word, read.error().detail));
  }
  set_.insert(word);
  return {};
}

Result<GoFlags::ParsedArguments> GoFlags::parse(const std::vector<std::string>& args) {
  std::size_t at = 0;
  while (at < args.size()) {
    const std::string& word = args[at];
    if (word.size() < 2 || word.front() != '-') break;
    ++at;
    if (word == "--") break;
    const std::string bare = word.substr(word[1] == '-' ? 2 : 1);
    if (bare.starts_with('-') || bare.starts_with('=')) {
      return fail(Errc::InvalidArgument, text("bad flag syntax: {}", word));
    }
    if ((bare == "h" || bare == "help") && !flags_.contains(bare)) {
      return ParsedArguments{.rest = {}, .wants_help = true};
    }
    if (const auto taken = take(bare, args, at); !taken) return fail(taken.error());
  }
  return ParsedArguments{.rest = {args.begin() + static_cast<std::ptrdiff_t>(at), args.end()}};
}

Result<GoFlags::Surroundings> GoFlags::read_variables(std::string_view prefix,
                                                      const Variables& variables) {
  std::map<std::string, std::string> flag_of;
  for (const auto& [name, flag] : flags_) flag_of[variable_name(prefix, name)] = name;
  Surroundings out;
  for (const auto& [variable, value] : variables) {
    if (!variable.starts_with(text("{}_", prefix))) continue;
    const auto found = flag_of.find(variable);
    if (found != flag_of.end() && is_set(found->second)) {
      if (out.conflicting.empty()) out.conflicting = variable;
    } else if (found == flag_of.end() || value.empty()) {
      out.unknown.push_back(text("{}={}", variable, value));
    } else if (const auto read = flags_.at(found->second).read(value); !read) {
      return fail(Errc::InvalidArgument, text("invalid value {} for {}: {}", quoted(value),
                                              variable, read.error().detail));
    }
  }
  // The flags are marked as set only now, or each variable would be reported as conflicting with its own flag.
  for (const auto& [variable, value] : variables) {
    const auto found = flag_of.find(variable);
    if (found != flag_of.end() && !value.empty()) set_.insert(found->second);
  }
  return out;
}

Result<bool> GoFlags::set(const std::string& name, const std::string& value) {
  const auto found = flags_.find(name);
  if (found == flags_.end()) return false;
  if (const auto read = found->second.read(value); !read) return fail(read.error());
  set_.insert(name);
  return true;
}

std::optional<bool> parse_go_bool(std::string_view text) {
  constexpr std::array<std::string_view, 6> kTrue{"1", "t", "T", "true", "TRUE", "True"};
  constexpr std::array<std::string_view, 6> kFalse{"0", "f", "F", "false", "FALSE", "False"};
  if (std::ranges::find(kTrue, text) != kTrue.end()) return true;
  if (std::ranges::find(kFalse, text) != kFalse.end()) return false;
  return std::nullopt;
}

GoFlags::Read into(std::string& field) {
  return [&field](const std::string& value) -> Result<void> {
    field = value;
    return {};
  };
}

GoFlags::Read uint32_into(std::uint32_t& field) {
  return [&field](const std::string& value) -> Result<void> {
    const auto number = parse_go_number<std::uint64_t>(value);
    const bool fits = number && *number <= std::numeric_limits<std::uint32_t>::max();
    if (!fits) {
      return fail(Errc::InvalidArgument, text("strconv.ParseUint: parsing {}: {}", quoted(value),
                                              number ? "value out of range" : "invalid syntax"));
    }
    field = static_cast<std::uint32_t>(*number);
    return {};
  };
}

GoFlags::Read into(bool& field) {
  return [&field](const std::string& value) -> Result<void> {
    const auto is_on = parse_go_bool(value);
    if (!is_on) return parse_error();
    field = *is_on;
    return {};
  };
}

GoFlags::Read into(std::optional<bool>& field) {
  return [&field](const std::string& value) -> Result<void> {
    field = parse_go_bool(value);
    return field ? Result<void>() : parse_error();
  };
}

GoFlags::Read count_into(std::uint64_t& field) {
  return [&field](const std::string& value) -> Result<void> {
    const auto number = parse_go_number<std::int64_t>(value);
    if (!number) return parse_error();
    field = static_cast<std::uint64_t>(std::max<std::int64_t>(*number, 0));
    return {};
  };
}

GoFlags::Read into(Nanos& field) {
  return [&field](const std::string& value) -> Result<void> {
    const auto time = parse_go_duration(value);
    if (!time) return parse_error();
    field = *time;
    return {};
  };
}

GoFlags::Read go_time_into(std::string& field) {
  return [&field](const std::string& value) -> Result<void> {
    if (!parse_go_duration(value)) return parse_error();
    field = value;
    return {};
  };
}

GoFlags::Read one_of(std::initializer_list<std::string_view> choices, std::string& field) {
  return [&field, known = std::vector<std::string>(choices.begin(), choices.end())](
             const std::string& value) -> Result<void> {
    if (std::ranges::find(known, value) == known.end()) {
      return fail(Errc::InvalidArgument, "invalid value");
    }
    field = value;
    return {};
  };
}

}  // namespace orrery::etcd
