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

constexpr std::array kGlossaryTerms{
    KnownWord{
        "member", "members",
        "A member is one etcd server in the cluster. Every member holds a replica of the data."},
    KnownWord{"cluster", "clusters",
              "A cluster is the set of members that replicate the same data."},
    KnownWord{
        "leader", "leaders",
        "The leader orders all writes and replicates them to the followers with AppendEntries."},
    KnownWord{
        "term", "terms",
        "A term is a numbered period with at most one leader. Each election starts a new term."},
    KnownWord{"candidate", "candidates",
              "A candidate is a member that sends RequestVote to the others to become the leader."},
    KnownWord{"vote", "votes",
              "Each member has one vote per term. A candidate with a majority of the votes becomes "
              "the leader."},
    KnownWord{"majority", "majorities",
              "A majority (quorum) is more than half of the voting members: two of three."},
    KnownWord{"log", "logs",
              "The Raft log is the ordered list of all changes. Each member stores a copy on disk "
              "and applies its committed entries in order."},
    KnownWord{"entry", "entries", "An entry is one change in the log. It has an index and a term."},
    KnownWord{"committed", "commit",
              "Once the leader has replicated an entry of its current term to a majority, that "
              "entry and all earlier ones are committed. They can then never be lost."},
    KnownWord{
        "memory", "memory",
        "State in memory is volatile: a crash loses it. Data that was fsynced to disk survives."},
    KnownWord{"client", "clients", "A client is a program that sends requests to the cluster."},
    KnownWord{"store", "stores",
              "The store is the MVCC key-value state that results from applying the log."},
    KnownWord{"revision", "revisions",
              "A revision is the store's logical clock: every change increments it."},
    KnownWord{"watch", "watches", "A watch sends a client an event whenever a key changes."},
    KnownWord{"synced", "synced",
              "A synced watcher has caught up with the current revision and gets new events as "
              "they happen."},
    KnownWord{
        "unsynced", "unsynced",
        "An unsynced watcher is behind the current revision and catches up from the history."},
    KnownWord{"lease", "leases",
              "A lease has a time to live (TTL). When it expires, its keys are deleted."},
    KnownWord{"transaction", "transactions",
              "A transaction evaluates comparisons and then runs its success or failure operations "
              "atomically."},
};

struct KnownThing {
  scene::Ref::Kind kind;
  const char* meaning;
};

constexpr std::array kThings{
    KnownThing{scene::Ref::Kind::Member,
               "A member of the cluster, colored by term. The ring is its election timeout: when "
               "it fires, the member becomes a candidate."},
    KnownThing{scene::Ref::Kind::Entry,
               "An entry of the log: one change. Pale: not on disk yet. Green line: committed, so "
               "it can never be lost."},
    KnownThing{scene::Ref::Kind::Message, "A message in flight. Step delivers the next one."},
    KnownThing{scene::Ref::Kind::Link, "A network link. It can be cut and healed."},
    KnownThing{scene::Ref::Kind::Client, "A client: a program that reads and writes keys."},
};

const KnownWord* find_word(const QString& word) {
  const QString small = word.toLower();
  const auto row = std::ranges::find_if(kGlossaryTerms, [&](const KnownWord& one) {
    return small == QLatin1String(one.word) || small == QLatin1String(one.more);
  });
  return row == kGlossaryTerms.end() ? nullptr : &*row;
}

QString glossary_pattern() {
  QStringList all;
  for (const KnownWord& one : kGlossaryTerms) all << q(one.more) << q(one.word);
  // The heading "Key terms" is not about Raft's terms.
  return u"\\b(?<!key (?=terms))("_s + all.join(u'|') + u")\\b"_s;
}

// Text between two tags.
QString marked(const QString& text, const QColor& color, QSet<QString>& seen) {
  static const QRegularExpression known(glossary_pattern(),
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
    if (one.kind != scene::Shape::Kind::Text || !one.at.contains(at)) continue;
    for (const QString& word : q(one.text).split(u' ')) {
      const QString meaning = meaning_of(word);
      if (!meaning.isEmpty()) return meaning;
    }
  }
  return {};
}

QString with_glossary_terms(const QString& html, const QColor& color) {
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
