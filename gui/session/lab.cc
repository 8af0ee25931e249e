#include "gui/session/lab.h"

#include <algorithm>

#include <QRegularExpression>

#include "gui/qt/paint/qt_strings.h"
#include "platform/files.h"
#include "script/language/text/encoding.h"

namespace orrery::gui {
namespace {

constexpr qsizetype kLongestTitle = 80;

std::string without_slash(std::string path) {
  while (path.size() > 1 && path.back() == '/') path.pop_back();
  return path;
}

// Its first line, where that is a comment and short enough for a title; else its file.
QString title_of_script(const std::string& path) {
  static const QRegularExpression title(QStringLiteral("^\\s*#+\\s*([^.:;\\n]+)"));
  const auto bytes = platform::read_file(path);
  const QString own =
      bytes ? title.match(q(lang::utf8_text(*bytes))).captured(1).trimmed() : QString();
  return own.isEmpty() || own.size() > kLongestTitle ? q(path).section(QLatin1Char('/'), -1) : own;
}

}  // namespace

std::string OpenLab::record_name() const {
  const auto found = lab::find_lab(source, {});
  return found ? found->record_name() : title.toStdString();
}

std::optional<std::size_t> OpenLab::next_part() const {
  if (missing.empty()) {
    const bool has_next = static_cast<qsizetype>(at) + 1 < parts.size();
    return has_next ? std::optional(at + 1) : std::nullopt;
  }
  const auto next = std::ranges::upper_bound(missing, at);
  return next == missing.end() ? std::nullopt : std::optional(*next);
}

OpenLab lab_head(const QString& title, const QString& text) {
  static const QRegularExpression head(QStringLiteral("^# \\S+ (\\d+): (.+)$"),
                                       QRegularExpression::MultilineOption);
  static const QRegularExpression part(QStringLiteral("^## \\S+ \\d+: (.+)$"),
                                       QRegularExpression::MultilineOption);
  OpenLab lab;
  lab.title = title;
  lab.text = text;
  const auto found = head.match(text);
  lab.number = found.captured(1).toInt();
  lab.name = found.captured(2).trimmed();
  for (auto at = part.globalMatch(text); at.hasNext();) {
    lab.parts << at.next().captured(1).trimmed();
  }
  if (lab.parts.empty()) lab.parts << lab.name;
  return lab;
}

std::optional<OpenLab> lab_after(const OpenLab& lab) {
  const std::string shelf = platform::folder_of(without_slash(lab.source));
  for (const lab::Lab& one : lab::labs_in(shelf.empty() ? "." : without_slash(shelf))) {
    if (one.number <= lab.number) continue;
    const auto next = find_lab(one.folder);
    if (next) return *next;
  }
  return std::nullopt;
}

Result<OpenLab> find_lab(const std::string& given) {
  const std::string path = without_slash(given);
  if (path.ends_with(".crank")) {
    OpenLab script = lab_head(title_of_script(path), {});
    script.source = path;
    return script;
  }
  const auto found = lab::find_lab(path, lab::all_labs());
  if (!found) return fail(found.error());
  const QString text = q(platform::read_file(found->text()).value_or(""));
  OpenLab lab = lab_head(q(found->folder).section(QLatin1Char('/'), -1), text);
  lab.source = found->folder;
  return lab;
}

}  // namespace orrery::gui
