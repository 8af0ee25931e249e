// Rows of the table of quirks: defects of the cluster: Raft, reads, leases, who belongs to it.
//   used by: bug_table.cc    uses: bug_switches.h
//   from: etcd's issues, as each row names them
#pragma once

#include <array>

#include "compat/bug_switches.h"
#include "compat/bug_table_storage.h"

namespace orrery::server::rows {

// The lines here that ask first whether an election could be won.
inline constexpr std::array kBeforePreVote{Releases{Version::V3_5, 0, 0},
                                           Releases{Version::V3_6, 0, 0}};
inline constexpr std::array kRaftEmitsUnstableCommitted{Releases{Version::V3_4, 0, 21},
                                                        Releases{Version::V3_5, 0, 5}};
inline constexpr std::array kReadindexReusesRequestId{
    Releases{Version::V3_4, 20, 42}, Releases{Version::V3_5, 0, 28}, Releases{Version::V3_6, 0, 9}};
inline constexpr std::array kReadindexDroppedUntilTimeout{Releases{Version::V3_4, 0, 20}};
inline constexpr std::array kRevokeWithoutLeadershipCheck{Releases{Version::V3_4, 0, 31},
                                                          Releases{Version::V3_5, 0, 13}};
inline constexpr std::array kLeaseRenewBeforeApplied{Releases{Version::V3_4, 0, 20},
                                                     Releases{Version::V3_5, 0, 3}};
inline constexpr std::array kLeaseRenewNoRecheck{
    Releases{Version::V3_4, 0, 38}, Releases{Version::V3_5, 0, 23}, Releases{Version::V3_6, 0, 5}};
inline constexpr std::array kLeaseCheckpointFirstLeaderOnly{Releases{Version::V3_4, 0, 20},
                                                            Releases{Version::V3_5, 0, 2}};
inline constexpr std::array kAuthRecoverKeepsTokenProviderOff{Releases{Version::V3_4, 0, 19},
                                                              Releases{Version::V3_5, 0, 5}};
inline constexpr std::array kMemberUpdateNotOverwritten{Releases{Version::V3_5, 1, 20}};
inline constexpr std::array kMemberUpdateClearsLearner{Releases{Version::V3_5, 0, 31},
                                                       Releases{Version::V3_6, 0, 12}};
inline constexpr std::array kAcceptMsgForOtherId{Releases{Version::V3_4, 0, 32},
                                                 Releases{Version::V3_5, 0, 14}};

inline constexpr std::array kCluster{
    BugRow{Bug::RaftEmitsUnstableCommitted,
           "raft_emits_unstable_committed",
           "B7",
           "#14370",
           "#14400",
           Severity::Critical,
           "3.4.20 and before, 3.5.4 and before",
           "AcknowledgedWriteSurvives",
           "A member alone counts an entry as committed that it has only in memory: a client is "
           "told of a write that a crash takes back.",
           kRaftEmitsUnstableCommitted,
           {},
           {}},
    BugRow{Bug::ReadindexReusesRequestId,
           "readindex_reuses_request_id",
           "B15",
           "#20418",
           "#21399",
           Severity::Critical,
           "3.4.20 to 3.4.41, 3.5.27 and before, 3.6.8 and before",
           "LinearizableReads",
           "A question for the read index is asked again under its old id: a late copy lets an "
           "old heartbeat vouch for a newer read at a leader that was replaced.",
           kReadindexReusesRequestId,
           {},
           {}},
    BugRow{Bug::ReadindexBeforeTermCommit,
           "readindex_before_term_commit",
           "B16",
           "#7331",
           "#7332",
           Severity::Critical,
           "3.1.0 to 3.1.1",
           "LinearizableReads",
           "A new leader answers reads before it has committed anything in its term, and may not "
           "know yet what its predecessor had committed.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::ReadindexDroppedUntilTimeout,
           "readindex_dropped_until_timeout",
           "B16",
           "#12680",
           "#12762",
           Severity::Medium,
           "3.4.19 and before",
           "",
           "Reads that come so early, or while nobody leads, are forgotten: the client waits "
           "until its time is over.",
           kReadindexDroppedUntilTimeout,
           {},
           {}},
    BugRow{Bug::RevokeWithoutLeadershipCheck,
           "revoke_without_leadership_check",
           "B17",
           "#15247",
           "#16822",
           Severity::Critical,
           "3.4.30 and before, 3.5.12 and before",
           "LeaseNeverEarly",
           "A leader that stood still and was replaced ends leases by its own clock, though "
           "their clients have renewed them with its successor.",
           kRevokeWithoutLeadershipCheck,
           {},
           {}},
    BugRow{Bug::LeaseRenewBeforeApplied,
           "lease_renew_before_applied",
           "B18",
           "#13690",
           "#13932",
           Severity::High,
           "3.4.19 and before, 3.5.2 and before",
           "LeaseNeverEarly",
           "A leader that has not applied a lease's grant yet says that there is no such lease, "
           "though a follower has told the client of it.",
           kLeaseRenewBeforeApplied,
           {},
           {}},
    BugRow{Bug::LeaseRenewNoRecheck,
           "lease_renew_no_recheck",
           "B18",
           "#20590",
           "#20615",
           Severity::High,
           "3.4.37 and before, 3.5.22 and before, 3.6.4 and before",
           "LeaseNeverEarly",
           "A renewal that finds the lease, and is held up until it has ended, promises its "
           "whole time all the same.",
           kLeaseRenewNoRecheck,
           {},
           {}},
    BugRow{Bug::LeaseCheckpointFirstLeaderOnly,
           "lease_checkpoint_first_leader_only",
           "B19",
           "#13491",
           "#13508",
           Severity::Medium,
           "3.4.19 and before, 3.5.1 and before",
           "LeaseEnds",
           "Only the first leader writes down how much of a lease is left: with each later one "
           "it begins again where that stood.",
           kLeaseCheckpointFirstLeaderOnly,
           {},
           {}},
    BugRow{Bug::AuthRecoverKeepsTokenProviderOff,
           "auth_recover_keeps_token_provider_off",
           "B20",
           "#13172",
           "#13205",
           Severity::Medium,
           "3.4.18 and before, 3.5.4 and before",
           "LeaseEnds",
           "A member that learns from a snapshot that users need tokens does not begin to keep "
           "any: once it leads, it cannot prove itself and no lease ends.",
           kAuthRecoverKeepsTokenProviderOff,
           {},
           {}},
    BugRow{Bug::CampaignWithUnappliedConf,
           "campaign_with_unapplied_conf",
           "B23",
           "#7280",
           "#7706",
           Severity::Critical,
           "before 3.2.0",
           "State Machine Safety",
           "A member stands for leader by a configuration that the log has replaced: two "
           "majorities that do not meet decide differently.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::PrevoteIgnoresLowerTermSilently,
           "prevote_ignores_lower_term_silently",
           "B24",
           "#8501",
           "#8525",
           Severity::Medium,
           "before 3.4.0",
           "Progress",
           "Who is asked for a pre-vote of a lower term says nothing, so that the one who could "
           "win never hears of the higher term: nobody comes to lead.",
           kBeforePreVote,
           {},
           {}},
    BugRow{Bug::LearnerRefusesVote,
           "learner_refuses_vote",
           "B25",
           "PR #10998",
           "PR #10998",
           Severity::Medium,
           "before 3.4.0",
           "Progress",
           "A learner votes for nobody, also one that was promoted and has not heard of it: the "
           "majority that needs it finds no leader.",
           kOfOlderLines,
           {},
           {}},
    BugRow{Bug::MemberUpdateNotOverwritten,
           "member_update_not_overwritten",
           "B26",
           "#19557",
           "#19563",
           Severity::High,
           "3.5.1 to 3.5.19",
           "MemberEq",
           "A learner's promotion is not written into its row. 3.5 does not look there; after an "
           "upgrade to 3.6 the voter is a learner again.",
           kMemberUpdateNotOverwritten,
           {},
           {}},
    BugRow{Bug::MemberUpdateClearsLearner,
           "member_update_clears_learner",
           "B26",
           "#21694",
           "#21736",
           Severity::High,
           "3.5.30 and before, 3.6.11 and before",
           "MemberEq",
           "New peer URLs make a learner a voter in the list of members, and not for Raft: it "
           "can be promoted no more.",
           kMemberUpdateClearsLearner,
           {},
           {}},
    BugRow{Bug::AcceptMsgForOtherId,
           "accept_msg_for_other_id",
           "B31",
           "#17078",
           "#17813",
           Severity::High,
           "3.4.31 and before, 3.5.13 and before",
           "NobodyPanics",
           "A member that came back under a new id, with an empty log, takes messages for its "
           "own that a peer still sends to the old one.",
           kAcceptMsgForOtherId,
           {},
           {}}};

}  // namespace orrery::server::rows
