# The wide sweeps. `tests/run --all` and `--ci` run the cases after KEEP and a seeded sample, and `--nightly` runs the rest.
# label.cmake explains a row.
# Sweeps that are Python scripts get their label in tests/tools/course/CMakeLists.txt.

# Every lab.
sweep(course "^Labs/BuiltInLab\\." KEEP "/1$")
sweep(course "^Labs/EachLab\\.|^Labs\\.EachPlaysToItsEnd" KEEP "/01_")
sweep(course "^Labs/LabText\\.EveryPartHasAValidInitialView" KEEP "/1$")
sweep(lab_record "^Labs/(OldRecords|FirstEditionRecords|SecondEditionRecords)\\." KEEP "/1$")
sweep(lab_record "^Labs/BeforeWholeStateRecords\\." KEEP "/18$")
sweep(course "^Labs/LazyAttempts\\." KEEP "/12$")
sweep(course "^Labs/HintsOfLab\\." KEEP "/15$")
sweep(course "^Labs/StudentCopy\\." KEEP "/5$")
sweep(course "^Pages/TeachersPage\\." KEEP "/agent$")
sweep(lab_record "^Grade\\.(OnlyWaitingEarnsNoPointsInAnyLab|AnUnsolvedTaskGetsNoPoints)" KEEP "AnUnsolvedTask")
sweep(course "^Pool/MissingRule\\." KEEP "/one_vote_per_term$")
sweep(function_grader "^Lab/Functions\\." KEEP "TheSolutionGetsEveryPoint.*/vote$")
sweep(function_grader "^Lab/TrivialFunctions\\." KEEP "/save_index$")
sweep(course "^Labs/(RulesOfLab|GoalFactsOfLab)\\." KEEP "/18$")
sweep(gui "^Labs/EveryLab\\." KEEP "/0$")
sweep(window "^Labs/(LabTest|AnyLabTest)\\." KEEP "/0$")
sweep(window "^Labs/OneSitting\\." KEEP "/1$")
sweep(window "^Museum/LabPlaythrough\\." KEEP "/0$")

# Every mistake in a student's code.
sweep(function_grader "^Submission/BadOperation\\." KEEP "/WritesAFile$")
sweep(window "^Planted/CppFailure\\." KEEP "/(survivors_tombstone|vote_equal_logs)$")
sweep(raft_grader "^ProgramFuzzer\\." KEEP "FindsNothing")
sweep(controller "^PlantedMistake\\.(.*Opens(At|Where)|Rerun)" KEEP "Figure8|RerunShowsProgress")

# Every client library.
sweep(net "^ClientsOverTls\\." KEEP "PythonsEtcd3")
sweep(net "^NodeEtcd3Client\\." KEEP "PutsGets")

# Every script. That each one prints its expected output is checked in every run.
sweep(golden "^Scripts/Golden\\.RewritingChangesNothing" KEEP "/first_watch$")
sweep(net "^Etcdctl\\.GetsEtcdsRecordedResponses" KEEP "FromThreeMembers")
sweep(net "^MirrorCommand\\.(OrrerysRealServersAnswerScripts|KvLeaseCluster)" KEEP "KvLeaseCluster")
sweep(net "^MirrorOnUpstreamEtcd\\." KEEP "ABugOfTheRealCluster")
sweep(explain "^Museum/MuseumWhy\\." KEEP "/B4_")
sweep(controller "^Museum/ClaimsAboutABug\\." KEEP "/A1_")

# Every screen of the debugger.
sweep(window "^OfTheWindow/Screens\\.|^WindowTest\\.RendersWindowAndEveryPanel" KEEP "/02_overview$")
sweep(window "^Window/EveryControl\\.|^MenuEntries\\." KEEP "MenuItems.*/Fresh$")
sweep(window "^Stands/MuseumPictures\\." KEEP "/0$")

# Many seeds.
sweep(raft "^Members/RaftStorm\\." KEEP "/0$")
sweep(watch "^WatchSimulation\\.EveryWatchGuaranteeHolds" KEEP "WithFullChannels")
sweep(trace "^(RandomTraces|RequestTrace)\\." KEEP "^RequestTrace")
sweep(explain "^(Known)?Remedies\\." KEEP "^Remedies")
sweep(sim "^Jepsen\\." KEEP "SeedsThatOnceViolated")
sweep(controller "^Seeds/ClaimsAboutARandomRun\\." KEEP "/0$")
sweep(steady_views "^Seeds/SteadyViewsInRandomRuns\\." KEEP "/0$")
sweep(window "^Seeds/FastTypist\\." KEEP "/0$")
sweep(window "^Seeds/RandomMenuActions\\." KEEP "/0$")
sweep(figure "^Bugs/BugStory\\." KEEP "/mvcc_restore_ignores_lone_tombstone$")
sweep(stepping "^Seeds/RandomStepping\\." KEEP "/[01]$")
