#include "cli/course/submission_file.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/course/raft_submission.h"
#include "cli/course/submission_grader.h"
#include "course/authoring/zip_writer.h"
#include "course/record_combining.h"
#include "platform/archive/unpack.h"
#include "platform/destination.h"
#include "platform/files.h"

namespace orrery::cli {

namespace {

constexpr std::size_t kMaxSubmittedBytes = 16'000'000;

// The JSON files at the top of the folder that have attempts. A program may have a package.json too.
std::vector<std::string> records_in_folder(const std::string& folder) {
  std::vector<std::string> out;
  for (const std::string& name : platform::names_in(folder)) {
    const std::string file = text("{}/{}", folder, name);
    if (!name.ends_with(".json")) continue;
    const auto record = course::read_record(file, platform::read_file(file).value_or(""));
    if (record && !record->labs.empty()) out.push_back(file);
  }
  return out;
}

// Hidden files and the folders that compilers fill are no source code.
bool is_left_out_of_submission(const std::filesystem::directory_entry& entry) {
  const std::string name = entry.path().filename().string();
  return name.starts_with('.') || name.ends_with(".zip") || name == "__pycache__" ||
         name == "target" || entry.is_symlink();
}

Result<course::NamedFiles> program_files(const std::string& folder) {
  if (!is_hand_in(folder)) {
    return fail(
        Errc::InvalidArgument,
        text("--code {}: expected your program's directory, with its file `start`", folder));
  }
  course::NamedFiles out;
  std::size_t size = 0;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (is_left_out_of_submission(*at)) at.disable_recursion_pending();
    if (is_left_out_of_submission(*at) || !at->is_regular_file()) continue;
    auto bytes = platform::read_file(at->path().string(), kMaxSubmittedBytes);
    if (!bytes) return fail(bytes.error());
    size += bytes->size();
    if (size > kMaxSubmittedBytes) {
      return fail(
          Errc::LimitExceeded,
          text("--code {}: the directory has more than 16 MB; remove what the build has made",
               folder));
    }
    out.emplace_back(at->path().lexically_relative(folder).generic_string(), std::move(*bytes));
  }
  if (error) return fail(Errc::Io, text("--code {}: {}", folder, error.message()));
  std::ranges::sort(out);
  return out;
}

Result<course::NamedFiles> submitted_code(const course::Lab& lab, const std::string& code) {
  const course::ExpectedWork expected = expected_work(lab);
  if (code_of(lab).empty() && code.empty()) return course::NamedFiles();
  if (code_of(lab).empty()) {
    return fail(Errc::InvalidArgument,
                text("--code: `orrery grade` counts no code in lab {}", lab.name));
  }
  if (code.empty())
    return fail(Errc::InvalidArgument, text("name your code too, with --code {}", code_of(lab)));
  if (expected.has_program) return program_files(code);
  return platform::read_file(code, kMaxSubmittedBytes).transform([&](std::string bytes) {
    return course::NamedFiles{{expected.function, std::move(bytes)}};
  });
}

// The student's record, together with that in the archive which it is to replace.
Result<course::RecordText> with_earlier_submission(const course::Lab& lab,
                                                   const course::LabRecord& record,
                                                   const std::string& to) {
  const platform::TempDirectory scratch;
  std::vector<std::string> files{scratch.folder() + "/own.json"};
  if (const auto copied = record.copy_to(files.front()); !copied) return fail(copied.error());
  const bool exists = platform::file_exists(to);
  const auto earlier = exists ? platform::unpack(to).value_or(nullptr) : nullptr;
  const std::string own = earlier ? text("{}/{}.json", earlier->folder(), lab.record_name()) : "";
  if (exists && !platform::file_exists(own)) {
    return fail(Errc::InvalidArgument, text("{} exists and is not a submission of this lab, so it "
                                            "was left as it is. Name a new file.",
                                            to));
  }
  if (exists) files.push_back(own);
  std::vector<course::StoredRecord> all;
  for (const std::string& file : files) {
    auto bytes = platform::read_file(file);
    if (!bytes) return fail(bytes.error());
    all.push_back({.name = to, .bytes = std::move(*bytes)});
  }
  return course::combine_stored(all);
}

}  // namespace

std::string code_of(const course::Lab& lab) {
  const course::ExpectedWork expected = expected_work(lab);
  return expected.has_program ? "DIRECTORY" : expected.function;
}

std::string hand_in_command(const course::Lab& lab, const std::string& what) {
  const std::string code = code_of(lab);
  return text("orrery lab {} --hand-in {}{}", shell_word(what),
              shell_word(lab.record_name() + (code.empty() ? ".json" : ".zip")),
              code.empty() ? "" : " --code " + code);
}

Result<void> write_submission(const course::Lab& lab, const course::LabRecord& record,
                              const std::string& code, const std::string& to) {
  if (!to.ends_with(".zip")) {
    if (code.empty()) return record.copy_to(to);
    return fail(Errc::InvalidArgument,
                text("--hand-in {}: with --code, expected a name that ends in .zip", to));
  }
  auto files = submitted_code(lab, code);
  if (!files) return fail(files.error());
  const auto all = with_earlier_submission(lab, record, to);
  if (!all) return fail(all.error());
  const std::string name = lab.record_name() + ".json";
  std::erase_if(*files, [&](const auto& one) { return one.first == name; });
  files->emplace_back(name, course::to_json(*all));
  return course::FolderOrZip::named(to).and_then(
      [&](const auto& zip) { return zip.write(*files); });
}

bool has_record(const std::string& folder, const course::Lab& lab) {
  return std::ranges::any_of(records_in_folder(folder), [&](const std::string& file) {
    const auto record = course::record_of(lab, file);
    return record && !record->is_empty();
  });
}

Result<RecordFiles> record_files(const std::vector<std::string>& paths) {
  RecordFiles out;
  for (const std::string& path : paths) {
    if (!path.ends_with(".zip")) {
      out.files.push_back(path);
      continue;
    }
    const auto unpacked = platform::unpack(path);
    if (!unpacked) return fail(unpacked.error());
    const std::vector<std::string> inside = records_in_folder((*unpacked)->folder());
    if (inside.empty()) return fail(Errc::NotFound, path + ": this archive has no lab record");
    out.files.insert(out.files.end(), inside.begin(), inside.end());
    out.scratch.push_back(*unpacked);
  }
  return out;
}

}  // namespace orrery::cli
