// Creates a small lab in its own folder, with three tasks, an answer that the lab proves and one that the student's
// action proves.
//   used by: tests/gui
#pragma once

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

namespace orrery::gui::testing {

inline constexpr const char* kSmallLab = R"(# For tests.
cluster 3 --seed 1 --as v3.6
until leader != none within 5s
settle
say A leader is elected.
ask A client writes. How many disks have it when it hears OK?
- one
+ two or three
= A majority is two of three.

put a 1
settle
say It is written.
task Write b = 2, until every member has it.
put b 2
settle
goal all m: m.value("b") == "2"
say Every member has it.

# Part 2
ask Which revision will the next put get?
+ 4
- 5
= Each put gets one more.

task Write c = 3.
put c 3
goal any m: m.value("c") == "3"

# Part 3
task Take n2 down, and keep the others going.
crash n2
until leader != none within 5s
goal n2.status == down and leader != none
)";

inline constexpr const char* kSmallText = R"(# Lab 77: a small one

## Part 1: one put

## Part 2: the next put

## Part 3: a crash
)";

class SmallLab {
 public:
  explicit SmallLab(const char* scenario = kSmallLab) {
    QDir(root_.path()).mkpath(QStringLiteral("77-small"));
    write(QStringLiteral("scenario.crank"), scenario);
    write(QStringLiteral("lab.md"), kSmallText);
  }

  QString folder() const { return root_.filePath(QStringLiteral("77-small")); }

  void write(const QString& name, const char* text) const {
    QFile file(folder() + QLatin1Char('/') + name);
    if (file.open(QIODevice::WriteOnly)) file.write(text);
  }

 private:
  QTemporaryDir root_;
};

}  // namespace orrery::gui::testing
