#include "gui/qt/start_page/start_page.h"

#include <algorithm>
#include <array>

#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr double kBeside = 900;   // below this width, the cards go above the demo
constexpr double kHighest = 520;  // the demo's maximum height
constexpr int kNextDigit = 700;   // milliseconds to wait for a second digit

struct Way {
  const char* name;
  const char* description;
};

constexpr std::array kWays{Way{"script", "Reproduce a bug from a script"},
                           Way{"defect", "Replay a historical bug"},
                           Way{"symptoms", "Find a bug by its symptoms"},
                           Way{"door", "Connect etcdctl"},
                           Way{"console", "Console"},
                           Way{"terminal", "Command line"}};

std::size_t parts_done(const Bookmarks& record, const QString& folder) {
  const auto at = std::ranges::find(record.done, folder, &std::pair<QString, std::size_t>::first);
  return at == record.done.end() ? 0 : at->second;
}

// The election with its sentence below it.
class ShowBoard : public BackgroundWidget {
 public:
  ShowBoard(const Theme* theme, QWidget* parent) : BackgroundWidget(theme, kBoard, parent) {}

  void set_foot(const QWidget* foot) { foot_ = foot; }

 protected:
  void paintEvent(QPaintEvent* event) override {
    BackgroundWidget::paintEvent(event);
    QPainter(this).fillRect(QRect(1, foot_->y(), width() - 2, 1), theme_->color(Color::Line));
  }

 private:
  const QWidget* foot_ = nullptr;
};

}  // namespace

StartPage::StartPage(const Theme* theme, QWidget* parent)
    : ScrollPage(theme, {.widest = 1440, .top = 24, .bottom = 20}, parent),
      row_(new QBoxLayout(QBoxLayout::LeftToRight)),
      election_(new Election(theme, page_)),
      sentence_(new WrappedLabel(theme, Face::Sentence, Color::Text, page_)),
      pause_(new Button(theme, Button::Kind::Plain, Icon::Pause, phrase("Pause"), page_)),
      shelf_(new LabGrid(theme, page_)) {
  setFocusPolicy(Qt::NoFocus);
  number_ends_.setSingleShot(true);
  number_ends_.setInterval(kNextDigit);
  connect(&number_ends_, &QTimer::timeout, this, &StartPage::open_numbered);
  shelf_->setObjectName(u"labs"_s);
  build();
  show_record({});
  fit();
}

void StartPage::build() {
  column_->setSpacing(4);
  auto* title = new WrappedLabel(theme_, Face::Headline, Color::Text, page_,
                                 phrase("See how Raft and etcd work"));
  auto* below = new WrappedLabel(theme_, Face::Lead, Color::Muted, page_,
                                 phrase("A simulated etcd cluster that you step forward and "
                                        "backward. You decide what happens next."));
  column_->addWidget(title);
  column_->addWidget(below);
  column_->addSpacing(18);
  row_->setSpacing(24);
  row_->addWidget(make_show(), 21);
  row_->addWidget(make_invitations(), 10);
  column_->addLayout(row_, 1);
  column_->addSpacing(10);
  column_->addWidget(shelf_);
  column_->addSpacing(10);
  column_->addWidget(make_ways());
  column_->addStretch();
  connect(shelf_, &LabGrid::chosen, this,
          [this](const QString& lab) { Q_EMIT lab_chosen(lab, 0); });
}

QWidget* StartPage::make_show() {
  election_->setObjectName(u"election"_s);
  auto* board = new ShowBoard(theme_, page_);
  auto* column = new_column(board, 0, {1, 1, 1, 1});
  column->addWidget(election_, 1);
  auto* foot = new QWidget(board);
  auto* caption_row = new QHBoxLayout(foot);
  caption_row->setContentsMargins(28, 14, 24, 14);
  caption_row->addWidget(sentence_, 1);
  caption_row->addWidget(pause_);
  column->addWidget(foot);
  board->set_foot(foot);
  sentence_->setText(q(election_->show_of_votes().sentence()));
  connect(election_, &Election::narrated, sentence_, &QLabel::setText);
  connect(pause_, &QAbstractButton::clicked, this, [this] {
    election_->set_playing(!election_->is_playing());
    const bool plays = election_->is_playing();
    pause_->set_label(plays ? Icon::Pause : Icon::Play, plays ? phrase("Pause") : phrase("Play"));
  });
  return board;
}

QWidget* StartPage::make_invitations() {
  auto* place = new QWidget(page_);
  place->setObjectName(u"invitations"_s);
  auto* column = new_column(place, 16);
  const std::array icons{Icon::Play, Icon::Hand, Icon::Folder};
  for (std::size_t i = 0; i < icons.size(); ++i) {
    invitations_.push_back(new StartCard(theme_, icons[i], i == 0, place));
    column->addWidget(invitations_.back(), 1);
  }
  recent_ = new RecentCard(theme_, place);
  column->insertWidget(2, recent_, 1);
  invitations_[1]->set_text(phrase("Explore a cluster"),
                            phrase("Three members with keys and watchers"));
  invitations_[2]->set_text(phrase("Open a run or a data directory"),
                            phrase("Or drop it on this window"));
  connect(invitations_[0], &QAbstractButton::clicked, this,
          [this] { Q_EMIT lab_chosen(goal_.lab, goal_.part); });
  connect(invitations_[1], &QAbstractButton::clicked, this, &StartPage::cluster_chosen);
  connect(invitations_[2], &QAbstractButton::clicked, this, &StartPage::opening_chosen);
  connect(recent_, &RecentCard::chosen, this, &StartPage::file_chosen);
  connect(recent_, &RecentCard::cluster_chosen, this, &StartPage::cluster_chosen);
  return place;
}

QWidget* StartPage::make_ways() {
  auto* place = new QWidget(page_);
  place->setObjectName(u"ways"_s);
  auto* row = new Flow(place, 14, 4);
  auto* heading = new Label(theme_, Face::BodyMedium, Color::Muted, place, phrase("For engineers"));
  row->addWidget(heading);
  for (const Way& way : kWays) {
    auto* link = new Button(theme_, Button::Kind::Link, Icon::None, phrase(way.description), place);
    connect(link, &QAbstractButton::clicked, this,
            [this, name = QString::fromLatin1(way.name)] { Q_EMIT way_chosen(name); });
    row->addWidget(link);
    ways_.push_back(link);
  }
  return place;
}

void StartPage::show_record(const Bookmarks& record) {
  invite(record);
  recent_->show_files(record.files);
  recent_->setVisible(!record.files.isEmpty());
  invitations_[1]->setVisible(record.files.isEmpty());
  shelf_->show_done(record.done);
}

std::vector<QWidget*> StartPage::parts() const {
  return {invitations_[0]->parentWidget(), election_, shelf_, ways_.front()->parentWidget()};
}

// Offers to continue the last lab, or to start the next one if it is done.
void StartPage::invite(const Bookmarks& record) {
  const std::vector<LabSummary>& labs = shelf_labs();
  auto at = std::ranges::find(labs, record.lab, &LabSummary::folder);
  if (labs.empty() || at == labs.end()) {
    goal_ = {.lab = labs.empty() ? u"1"_s : labs.front().path};
    const QString duration = labs.empty() ? QString() : labs.front().duration;
    invitations_[0]->set_text(
        phrase("Start the first lab"),
        duration.isEmpty() ? phrase("No code") : phrase("%1, no code").arg(duration));
    return;
  }
  std::size_t part = std::max(record.part, parts_done(record, at->folder));
  if (part >= at->parts) {
    part = 0;
    at = std::ranges::find_if(at, labs.end(), [&](const LabSummary& lab) {
      return parts_done(record, lab.folder) < lab.parts;
    });
    if (at == labs.end()) at = labs.begin();
  }
  goal_ = {.lab = at->path, .part = part};
  invitations_[0]->set_text(phrase("Continue: lab %1, part %2").arg(at->number).arg(part + 1),
                            at->name);
}

// "1" could become "17".
bool StartPage::on_key(int key) {
  if (key < Qt::Key_0 || key > Qt::Key_9) return false;
  number_ = number_ * 10 + (key - Qt::Key_0);
  const bool could_go_on = std::ranges::any_of(
      labs(), [this](const LabCard* card) { return card->content().number / 10 == number_; });
  if (!could_go_on) {
    open_numbered();
  } else {
    number_ends_.start();
  }
  return true;
}

void StartPage::open_numbered() {
  number_ends_.stop();
  LabCard* card = shelf_->card(number_);
  number_ = 0;
  if (card != nullptr && isVisible()) card->click();
}

// -- sizes

void StartPage::fit() {
  if (recent_ == nullptr) return;  // the page is still under construction
  ScrollPage::fit();
  row_->setDirection(fits_width(kBeside) ? QBoxLayout::LeftToRight : QBoxLayout::BottomToTop);
  election_->parentWidget()->setMaximumHeight(whole(*theme_, kHighest));
  invitations_[0]->parentWidget()->setMaximumHeight(whole(*theme_, kHighest));
}

}  // namespace orrery::gui
