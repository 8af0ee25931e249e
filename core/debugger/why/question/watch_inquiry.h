// WatchInquiry answers the questions about one watch of a simulated client.
//   in: about_watches.cc (its state and its end), about_events.cc (missing events), about_received_events.cc
#pragma once

#include <string>

#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {

class WatchInquiry {
 public:
  WatchInquiry(Inquiry& inquiry, const WatchTopic& topic, const client::Watch& watch);

  // The watch's state decides the question.
  void answer();
  // In these, an empty key means any.
  void answer_missed(const Blob& key);
  void answer_previous_value(const Blob& key);
  void answer_surprise(const Blob& key, EventSurprise surprise);
  // For an election's observer. Returns false, and adds nothing, unless it reported a leader that had already gone.
  bool answer_past_leader();

 private:
  // "the deletion of k1", "the put of k1 = v"
  static std::string change_text(const mvccpb::Event& event);
  LinkView view() const { return {"watchers", watch_.via}; }
  const watch::Watcher* watcher();
  // The last event of the key that the client has read, or null.
  const mvccpb::Event* last_event(const Blob& key = {}) const;
  std::size_t step_of_receipt(const mvccpb::Event& event);
  std::size_t step_of_creation();
  void add_creation();
  WriteOrigin add_write(const mvccpb::Event& event);

  // -- about_watches.cc
  trace::Obstacle state();
  std::string explain_failed_login();
  std::string explain_end(const FollowedRequest& followed);
  void answer_canceled();
  void answer_silent();

  // -- about_events.cc
  std::string explain_unblocked(const mvccpb::Event& event, const std::string& state_text);
  bool is_passed_over(const mvccpb::Event& event);
  void answer_missing(const mvccpb::Event& event);
  bool is_coming(const mvccpb::Event& event);
  void answer_coming(const mvccpb::Event& event);
  // `more` continues the short answer.
  void answer_received(const mvccpb::Event& event, const std::string& more = {});
  // These return false, and add nothing, if the run has no such change or write.
  void answer_nothing_missed(const Blob& key, const mvccpb::Event* last);
  std::string delivery_text(const mvccpb::Event& event, Nanos took) const;
  bool answer_late(const mvccpb::Event& event);
  bool answer_unwritten(const Blob& key);
  bool answer_unwanted(const Blob& key);
  std::string explain_unwanted(const mvccpb::Event& event);
  std::string explain_no_previous_value(const mvccpb::Event& event, std::size_t received);

  // -- about_received_events.cc. The lists of events are not empty.
  std::string explain_permission(const mvccpb::Event& event);
  bool is_from_history(const mvccpb::Event& event);
  std::string explain_history(const mvccpb::Event& event);
  void answer_unexpected(const std::vector<mvccpb::Event>& events);
  std::string explain_repetition(const mvccpb::Event& first, const mvccpb::Event& second);
  void answer_repeated(const std::vector<mvccpb::Event>& events);
  void answer_late_expiry(const mvccpb::Event& event, LeaseId lease);
  std::int64_t delay_of(const mvccpb::Event& event);
  void answer_delayed(const std::vector<mvccpb::Event>& events);

  Inquiry& inquiry_;  // not state
  const WatchTopic topic_;
  const client::Watch& watch_;  // not state
  const std::string name_;
  const std::string about_;
};

}  // namespace orrery::explain
