#include "gui/qt/paint/glossary.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>
#include <QSet>
#include <QStringList>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct KnownWord {
  const char* word;
  const char* more;  // another form of it
  const char* meaning;
};

constexpr std::array kKnownWords{
    KnownWord{"member", "members", "A member is one of the computers that hold the same data."},
    KnownWord{"cluster", "clusters", "A cluster is all the computers that hold the same data."},
    KnownWord{"leader", "leaders",
              "The leader decides in which order changes happen. The others do as it says."},
    KnownWord{"term", "terms",
              "A term is the time of one leader at most. Each election begins a new one, with the "
              "next number."},
    KnownWord{"candidate", "candidates",
              "A candidate asks the others for their votes, to become the leader."},
    KnownWord{"vote", "votes",
              "Each member has one vote in a term. Whoever gets more than half of them leads."},
    KnownWord{"majority", "majorities", "A majority is more than half: two of three."},
    KnownWord{"log", "logs",
              "The log is the list of all changes. Each member has one on its disk, and does what "
              "stands in it, in the same order."},
    KnownWord{"entry", "entries", "An entry is one change in the log. It has a number."},
    KnownWord{"committed", "commit",
              "Committed: more than half of the disks have the entry, so that it can't be lost any "
              "more."},
    KnownWord{"memory", "memory",
              "What is only in a computer's memory is gone when it crashes. What is on its disk "
              "stays."},
    KnownWord{"client", "clients", "A client is a program that asks the cluster."},
    KnownWord{"store", "stores", "The store is the keys with their values, as they are by now."},
    KnownWord{"revision", "revisions",
              "Each change of the store gets the next number: its revision."},
    KnownWord{"watch", "watches", "A watch tells a client whenever a key changes."},
    KnownWord{"synced", "synced", "Synced, or up to date: the watch has heard everything."},
    KnownWord{"unsynced", "unsynced",
              "Unsynced, or behind: the watch has missed something, and is told of it next."},
    KnownWord{"crank", "cranks",
              "Nothing here happens by itself. You turn the crank: Step does the next thing, Play "
              "goes on by itself, Back takes a step back."},
    KnownWord{"lease", "leases", "A lease is a time limit: when it is over, its keys are deleted."},
    KnownWord{"transaction", "transactions",
              "A transaction compares first, and writes only if the comparison holds, in one go."},
};

struct KnownThing {
  scene::Ref::Kind kind;
  const char* meaning;
};

constexpr std::array kThings{
    KnownThing{scene::Ref::Kind::Member,
               "A member of the cluster. The ring around it is its patience: when it runs out, it "
               "asks for votes. Its colour is its term."},
    KnownThing{scene::Ref::Kind::Entry,
               "An entry of the log: one change. Pale: not on disk yet. Green line: committed, so "
               "that it can't be lost any more."},
    KnownThing{scene::Ref::Kind::Message, "A message on its way. Step lets the next one arrive."},
    KnownThing{scene::Ref::Kind::Link, "The connection between two. It can be cut, and mended."},
    KnownThing{scene::Ref::Kind::Client, "A client: a program that reads and writes keys."},
};

const KnownWord* find_word(const QString& word) {
  const QString small = word.toLower();
  const auto row = std::ranges::find_if(kKnownWords, [&](const KnownWord& one) {
    return small == QLatin1String(one.word) || small == QLatin1String(one.more);
  });
  return row == kKnownWords.end() ? nullptr : &*row;
}

QString pattern_of_words() {
  QStringList all;
  for (const KnownWord& one : kKnownWords) all << q(one.more) << q(one.word);
  return u"\\b("_s + all.join(u'|') + u")\\b"_s;
}

// Text between two tags.
QString marked(const QString& text, const QColor& color, QSet<QString>& seen) {
  static const QRegularExpression known(pattern_of_words(),
                                        QRegularExpression::CaseInsensitiveOption);
  QString out;
  qsizetype from = 0;
  for (auto at = known.globalMatch(text); at.hasNext();) {
    const auto found = at.next();
    const QString word = q(find_word(found.captured())->word);
    if (seen.contains(word)) continue;
    seen << word;
    out += text.mid(from, found.capturedStart() - from);
    out += u"<a href=\"%1%2\" style=\"color:%3\">%4</a>"_s.arg(QString(QChar(kWordMark)), word,
                                                               color.name(), found.captured());
    from = found.capturedEnd();
  }
  return out + text.mid(from);
}

}  // namespace

QString meaning_of(const QString& word) {
  const KnownWord* known = find_word(word);
  return known == nullptr ? QString() : phrase(known->meaning);
}

QString meaning_of(const scene::Ref& ref) {
  const auto row = std::ranges::find(kThings, ref.kind, &KnownThing::kind);
  return row == kThings.end() ? QString() : phrase(row->meaning);
}

QString meaning_of_written(const scene::Picture& picture, scene::Point at) {
  for (const scene::Shape& one : picture.shapes) {
    if (one.kind != scene::Shape::Kind::Words || !one.at.contains(at)) continue;
    for (const QString& word : q(one.words).split(u' ')) {
      const QString meaning = meaning_of(word);
      if (!meaning.isEmpty()) return meaning;
    }
  }
  return {};
}

QString with_known_words(const QString& html, const QColor& color) {
  static const QRegularExpression tag(u"<[^>]*>"_s);
  QSet<QString> seen;
  QString out;
  qsizetype from = 0;
  bool is_link = false;
  const auto add_text = [&](qsizetype to) {
    const QString text = html.mid(from, to - from);
    out += is_link ? text : marked(text, color, seen);
  };
  for (auto at = tag.globalMatch(html); at.hasNext();) {
    const auto found = at.next();
    add_text(found.capturedStart());
    const QString name = found.captured();
    if (name.startsWith(u"<a "_s) || name == u"<code>"_s) is_link = true;
    if (name == u"</a>"_s || name == u"</code>"_s) is_link = false;
    out += name;
    from = found.capturedEnd();
  }
  add_text(html.size());
  return out;
}

}  // namespace orrery::gui
