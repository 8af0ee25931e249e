// Sentences for what people and clients do to the world, and for messages that made nothing true by themselves.
#include <array>

#include "story/finders.h"

namespace orrery::story {
namespace {

constexpr Rank kFault = Rank::Landmark;
constexpr Rank kTold = Rank::Story;
constexpr Rank kBeside = Rank::Detail;
constexpr Rank kHidden = Rank::Quiet;
constexpr Tone kPlain = Tone::Neutral;
constexpr Tone kGood = Tone::Safe;
constexpr Tone kBad = Tone::Lost;

constexpr auto kActs = std::to_array<Row>({
    {"asks-in-vain", kTold, kBad, asks_in_vain,
     "{c} asks {m}: {what}. The link is cut, and the request is lost."},
    {"asks", kTold, kPlain, asks, "{c} asks {m}: {what}."},
    {"asks-to-watch", kTold, kPlain, asks_to_watch, "{c} asks {m} to watch {keys}."},
    {"ends-watch", kTold, kPlain, ends_watch, "{c} wants {name} no longer."},
    {"stops-reading", kTold, kPlain, stops_reading, "{c} stops reading {name}.",
     "What comes now has to wait."},
    {"reads-on", kTold, kPlain, reads_on, "{c} reads {name} again."},
    {"asks-progress", kTold, kPlain, asks_progress, "{c} asks how far {name} has come."},
    {"asks-old-way", kTold, kPlain, asks_old_way, "{c} asks {m} the old way to watch {key}.",
     "One question for each event."},
    {"starts-program", kTold, kPlain, starts_program, "{c} starts its program {name}."},
    {"hangs-up", kBeside, kPlain, hangs_up, "{c} has closed its connection, and is gone."},
    {"submits", kBeside, kPlain, submits, "{c} goes on with what it has begun."},
    {"cannot-start", kFault, kBad, cannot_start, "{n} can't start: {text}.", "", "{n} can't start"},
    {"crash-loses", kFault, kBad, crash_loses,
     "{n} crashes and forgets {e}: {they} not yet on disk.",
     "What is in memory only dies with the process.", "{n} crashes"},
    {"crash-keeps-log", kFault, kBad, crash_keeps_log, "{n} crashes. Its whole log is on disk.", "",
     "{n} crashes"},
    {"crashes", kFault, kBad, crashes, "{n} crashes. What was not yet on disk may be gone.", "",
     "{n} crashes"},
    {"starts-with-defects", kFault, kPlain, starts_with_defects,
     "{n} starts again, with a defect of etcd's past.", "", "{n} starts"},
    {"starts-as", kFault, kGood, starts_as, "{n} starts again as etcd {release}.", "",
     "{n} is {release}"},
    {"starts-again", kFault, kGood, starts_again,
     "{n} starts again: its disk has all up to entry {last}.", "", "{n} starts"},
    {"joins", kFault, kPlain, joins, "{n} starts with an empty disk.", "The leader fills its log.",
     "{n} starts"},
    {"gets-disk", kFault, kBad, gets_disk, "{n} gets another disk, and is down.", "",
     "{n}: new disk"},
    {"cut-off", kFault, kBad, parts_network, "{who} cut off from the others.", "",
     "{parted} cut off"},
    {"cut", kFault, kBad, cut_both_ways, "{a} and {b} can't reach each other.", "", "{a} x {b}"},
    {"cut-one-way", kFault, kBad, cut_one_way, "{a} can't send to {b}.", "", "{a} x {b}"},
    {"mended-all", kFault, kGood, mends_last,
     "{a} and {b} reach each other again: the network is whole.", "", "network whole"},
    {"mended", kFault, kGood, mended, "{a} and {b} reach each other again.", "", "{a} - {b}"},
    {"mended-one-way", kFault, kGood, mended_one_way, "{a} can send to {b} again.", "",
     "{a} - {b}"},
    {"drops", kTold, kBad, drops, "The network loses {a}'s \"{what}\" to {b}."},
    {"duplicates", kTold, kPlain, duplicates, "{a}'s \"{what}\" is on its way to {b} twice."},
    {"delays", kTold, kPlain, delays, "{a}'s \"{what}\" to {b} takes {time} longer."},
    {"holds-link", kTold, kPlain, holds_link,
     "Messages from {a} to {b} wait until you let them go."},
    {"holds-lane", kTold, kPlain, holds_lane, "A part of {n} waits until you let it go on."},
    {"releases-link", kTold, kPlain, releases_link, "Messages from {a} to {b} go on."},
    {"releases-lane", kTold, kPlain, releases_lane, "A part of {n} goes on again."},
    {"clock-stands", kTold, kBad, clock_stands, "{n}'s clock stands still."},
    {"clock-right", kTold, kGood, clock_right, "{n}'s clock goes right."},
    {"clock-runs", kTold, kPlain, clock_runs, "{n}'s clock runs at {pace} percent."},
    {"waits", kHidden, kPlain, waits, "{time} pass. Nothing else happens."},
    {"arrives-from-outside", kHidden, kPlain, arrives_from_outside,
     "Something is on its way to {n} from another process."},
    {"tries-again", kTold, kPlain, tries_again, "{c} tries again, now at {m}."},
    {"watches-again", kTold, kPlain, watches_again, "{c} asks {m} to go on with its watch."},
    {"program-goes-on", kTold, kPlain, program_goes_on, "{c}'s program {name} goes on."},
});

// Of a member in another process.
bool hears_loss(const StepScene& s, Values& v) {
  if (s.member == 0 || s.arrived<server::ConnectionReset>() == nullptr) return false;
  v.set_member("m", s.message->from.no);
  return true;
}

constexpr auto kArrivals = std::to_array<Row>({
    {"nobody-there", kTold, kBad, nobody_there, "{n} is down: what {m} sent is lost."},
    {"gets-request", kTold, kPlain, gets_request, "{n} gets {m}'s request."},
    {"gets-peer-request", kBeside, kPlain, gets_peer_request, "{n} is asked by {m}: {what}."},
    {"hears-peer", kBeside, kPlain, hears_peer, "{n} hears {m}'s answer."},
    {"hears-loss", kBeside, kBad, hears_loss, "{n} hears that something to {m} is lost."},
    // Raft's messages
    {"passes-on", kTold, kPlain, passes_on, "{n} passes a request of {m}'s on to {leader}."},
    {"cannot-take", kTold, kBad, cannot_take_proposal, "{n} can't take what {m} passed on.",
     "Only a leader can."},
    {"ignores-old-leader", kBeside, kPlain, ignores_old_leader,
     "{n} ignores {m}, which led term {term}."},
    {"has-already", kBeside, kPlain, has_entries_already, "{n} has {e} already."},
    {"tells-how-far", kBeside, kPlain, tells_how_far,
     "{n} tells {m} that it has all up to entry {last}."},
    {"hears-nothing-new", kBeside, kPlain, hears_nothing_new, "{n} hears nothing new from {m}."},
    {"knows-of-entries", kTold, kPlain, knows_of_entries,
     "{n} hears that {m} has all up to entry {last}."},
    {"goes-back", kTold, kPlain, goes_back, "{n} goes back: it tries {m} from entry {next} on."},
    {"hears-again", kBeside, kPlain, hears_again, "{n} hears from {m} what it knew."},
    {"would-vote", kTold, kPlain, would_vote, "{n} would vote for {m}."},
    {"ignores-old", kBeside, kPlain, ignores_old_candidate,
     "{n} ignores {m}: term {term} is over."},
    {"ignores-candidate", kTold, kBad, ignores_candidate, "{n} ignores {m}: {reason}.",
     "So nobody topples a leader that works."},
    {"votes-again", kBeside, kPlain, votes_again, "{n} is asked once more by {m}."},
    {"counts-promise", kTold, kPlain, counts_promise,
     "{n} could count on {votes} of the {needed} votes it needs."},
    {"counts-vote", kTold, kPlain, counts_vote, "{n} has {votes} of the {needed} votes it needs."},
    {"needs-no-vote", kBeside, kPlain, needs_no_vote, "{n} needs no answer from {m} any more."},
    {"heartbeat", kHidden, kPlain, hears_heartbeat, "{n} hears that {m} still leads."},
    {"old-heartbeat", kHidden, kPlain, hears_old_heartbeat, "{n} doesn't follow {m} any more."},
    {"heartbeat-answer", kHidden, kPlain, hears_heartbeat_answer, "{n} hears that {m} is there."},
    {"asked-for-read", kTold, kPlain, asked_for_read, "{n} is asked how far a read must see."},
    {"hears-read-index", kTold, kPlain, hears_read_index,
     "{n} hears that a read must see entry {last}."},
    {"told-to-take-over", kTold, kPlain, told_to_take_over, "{n} is told to take over."},
    {"gets-store", kTold, kPlain, gets_store, "{n} gets {m}'s whole store, up to entry {last}."},
    {"store-arrived", kTold, kGood, store_arrived, "{n} hears that {m} has the store."},
    {"store-refused", kTold, kBad, store_refused, "{n} hears that {m} couldn't keep the store."},
    // about watches
    {"asked-for-watch", kTold, kPlain, asked_for_watch, "{n} is asked to watch {keys}."},
    {"asked-to-end-watch", kBeside, kPlain, asked_to_end_watch,
     "{n} is asked to end a watcher of {m}'s."},
    {"asked-for-progress", kBeside, kPlain, asked_for_progress,
     "{n} is asked how far {m}'s watch has come."},
    {"hears-end", kBeside, kPlain, hears_end, "{n} hears that {m} waits no longer."},
    {"asked-old-way", kTold, kPlain, asked_old_way, "{m} asks {n} the old way for {key}."},
    {"watch-over", kTold, kPlain, watch_over, "{c}'s watch is over."},
    {"watch-goes-on", kTold, kGood, watch_goes_on, "{c}'s watch goes on at {m}."},
    {"watch-begun", kTold, kPlain, watch_begun, "{c}'s watch has begun."},
    {"hears-progress", kTold, kPlain, hears_progress,
     "{c} hears: nothing new up to revision {rev}."},
    {"old-watch-all", kTold, kPlain, old_watch_all, "{c} reads everything anew: {count}."},
    // the rest of what clients get, and tell
    {"answer-for-nobody", kBeside, kPlain, answer_for_nobody,
     "{c} waits for {m}'s answer no longer."},
    {"asks-on", kTold, kPlain, asks_on, "{c} hears from {m}, and asks on."},
    {"watch-answer-for-nobody", kBeside, kPlain, watch_answer_for_nobody,
     "{c} wants {m}'s news no longer."},
    {"loses-connection", kTold, kBad, loses_connection, "{c} loses its connection to {m}."},
    {"gets-part", kBeside, kPlain, gets_part, "{c} gets a part of an answer."},
    {"hears-credit", kBeside, kPlain, hears_credit, "{n} hears that {m} can take more."},
    {"hears-of-removal", kTold, kBad, hears_of_removal, "{n} hears that it was removed."},
});

}  // namespace

std::span<const Row> acts() {
  return kActs;
}

std::span<const Row> arrivals() {
  return kArrivals;
}

}  // namespace orrery::story
