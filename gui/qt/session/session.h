// Session adapts the toolkit-free Controller to Qt. It turns notifications into signals, converts strings, keeps the
// console's scrollback and history, and runs the API server from Qt's event loop. The actions and queries that need no
// conversion are inherited: see gui/session/controller.h.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QStringList>

#include "gui/qt/paint/theme.h"
#include "gui/qt/session/input_queue.h"
#include "gui/qt/session/open_lab.h"
#include "gui/qt/session/world_server.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/session/controller.h"

namespace orrery::gui {

struct ConsoleLine {
  using Kind = LineKind;
  Kind kind = Kind::Output;
  QString text;
};

// The last step with the conditions that decided it, for the Inspector.
struct Why {
  QString action;  // empty at step 0
  QString exact;   // the action in etcd's terms: "MsgAppResp from n1"
  std::vector<GuardRecord> guards;
  std::vector<std::string> notes;
  int deciding = -1;  // an index into guards
};

class Session : public QObject, public Controller {
  Q_OBJECT

 public:
  explicit Session(QObject* parent = nullptr);
  ~Session() override;

  // -- Controller's functions of the same names, with Qt strings
  bool execute(const QString& line) { return Controller::execute(line.toStdString()); }
  bool execute_quietly(const QString& line) {
    return Controller::execute_quietly(line.toStdString());
  }
  bool attempt(const QString& line) { return Controller::attempt({line.toStdString()}); }
  Result<void> open(const QString& path, Stepping stepping = Stepping::Script) {
    return open(QStringList{path}, stepping);
  }
  Result<void> open(const QStringList& paths, Stepping stepping = Stepping::Script);
  Result<void> open_lab(const QString& path, Stepping stepping = Stepping::Script) {
    return files().open_lab(path.toStdString(), stepping);
  }
  void answer_lab_with_text(const QString& answer) {
    lab_player().answer_lab_with_text(answer.toStdString());
  }
  LeftLab left_lab() const;
  Result<void> return_to(const LeftLab& left);
  void work(const QString& answer,
            const std::function<void(ProgressCallback progress_callback)>& act) {
    Controller::work(answer.toStdString(), act);
  }
  // These hide the Controller's accessors on purpose, to return Qt's types.
  // NOLINTBEGIN(bugprone-derived-method-shadowing-base-method)
  QString work_description() const {
    return QString::fromStdString(Controller::work_description());
  }
  QString error_message() const { return QString::fromStdString(Controller::error_message()); }
  QString findings() const { return QString::fromStdString(Controller::findings()); }
  const OpenLab& lab() const;
  // NOLINTEND(bugprone-derived-method-shadowing-base-method)

  // -- Only in the Qt application
  InputQueue& input() { return input_; }
  // Carries out an entry of a context menu.
  bool take(const scene::Choice& choice);
  // `look_up` is called every few dozen milliseconds during long work, so that the window can process events.
  void set_look_up(std::function<void()> look_up) { look_up_ = std::move(look_up); }
  // `prompt` asks the user whether an opened file may start this program. Without one, the answer is no.
  void set_program_prompt(std::function<bool(const QString& program)> prompt) {
    program_prompt_ = std::move(prompt);
  }
  const std::vector<ConsoleLine>& console() const { return console_; }
  const QStringList& typed() const { return typed_; }
  const Why& why() const;
  // The API server's endpoints, n1 first; empty if it is not listening.
  QStringList api_endpoints() const { return server_.endpoints(); }

 Q_SIGNALS:
  void cursor_moved();
  void history_changed();
  void console_changed();
  void selection_changed();
  void lab_changed();
  // The explainer has something else to show.
  void explanation_changed();
  void api_changed();
  // The list of open runs, a name or an edited mark has changed.
  void runs_changed();
  // The beginning of a long script has become the current run, and stands in for it while it opens.
  void preview_opened();
  // A command or other long work has ended. Its results follow, so a receiver may only schedule its reaction.
  void rested();
  // Other input waits in input().
  void input_changed();
  // The user should get to edit this command before it runs.
  void drafted(const QString& line);
  // The named panel should show the selection.
  void panel_focus_requested(const QString& panel);
  void run_saved(const QString& file);

 private:
  void print(LineKind kind, const std::string& text) override;
  void notify(Change change) override;
  void defer(std::function<void()> task) override;
  void report_progress(std::uint64_t done, std::uint64_t all) override;
  void add_to_history(const std::string& line) override;
  void saved_to(const std::string& file) override;
  course::Capabilities capabilities() override;
  Result<std::string> listen(const script::Listen& command, script::Interpreter& run) override {
    return server_.run_listen_command(command, run);
  }
  std::vector<std::string> poll_clients(script::Interpreter& run) override {
    return server_.poll(run);
  }
  void stop_listening(script::Interpreter& run) override { server_.close(run); }

  WorldServer server_{nullptr};
  InputQueue input_{this};
  std::vector<ConsoleLine> console_;
  QStringList typed_;
  std::function<void()> look_up_;
  std::function<bool(const QString&)> program_prompt_;
  QElapsedTimer since_look_;
  mutable std::optional<Why> why_;
  mutable LabState converted_;  // what open_lab_ was converted from
  mutable OpenLab open_lab_;
};

}  // namespace orrery::gui
