#include "script/scenario/player.h"

#include "script/console/syntax/parser.h"

namespace orrery::scenario {
namespace {

sim::Timeline timeline_for(const sim::WorldConfig& config, LinePlayer::Use use) {
  sim::Timeline out(config);
  if (use == LinePlayer::Use::Trial) out.keep_few_checkpoints();
  return out;
}

}  // namespace

Result<sim::WorldConfig> config_of(const std::string& cluster_line, std::uint32_t model) {
  const auto command = script::parse_command_text("line", cluster_line);
  const auto* cluster = command ? get_if<script::Cluster>(&command->body) : nullptr;
  if (cluster == nullptr)
    return fail(Errc::InvalidArgument, "line 1 must start the cluster, as `cluster 3` does");
  if (!cluster->program.empty())
    return fail(Errc::Unsupported, "a scenario cannot run your own program");
  script::Interpreter run;
  run.use_model(model);
  if (const auto error = run.execute(*command).error) return fail(error->code, message_of(*error));
  return run.timeline().config();
}

LinePlayer::LinePlayer(const sim::WorldConfig& config, Use use) : run_(timeline_for(config, use)) {}

bool LinePlayer::play(UserLine& line, const ProgressCallback& progress) {
  line.begin = line.end = position();
  const auto command = script::parse_command_text("line", line.text);
  if (!command) {
    line.error = message_of(command.error());
    return true;
  }
  // They are set for each line, because a copy of the player has another address.
  run_.set_observer({.before =
                         [](void* witness, const sim::World& world, const sim::Action& action) {
                           static_cast<result::RunWitness*>(witness)->before_step(world, action);
                         },
                     .after =
                         [](void* witness, const sim::World& world, const sim::Action& action) {
                           static_cast<result::RunWitness*>(witness)->after_step(world, action);
                         },
                     .whose = &witness_});
  run_.set_look_up(
      [](void* player) {
        auto& self = *static_cast<LinePlayer*>(player);
        self.is_stopped_ =
            self.position() > self.last_position_ || !self.progress_.lasts(self.position(), 0);
        return !self.is_stopped_;
      },
      this);
  progress_ = progress;
  is_stopped_ = false;
  note_outcome(line, command->body, run_, run_.execute(*command));
  return !is_stopped_;
}

bool LinePlayer::play_all(UserLines& lines, const ProgressCallback& progress) {
  for (std::size_t i = 1; i < lines.size(); ++i) {
    if (!play(lines[i], progress)) return false;
  }
  return true;
}

}  // namespace orrery::scenario
