# shellcheck shell=bash
# The stages that tests/run adds after `format`, `build` and `tests`, in the order in which they run. Its help, --only and the workflows
# read them too, so a row's second word decides when it runs.
: "${root:?}"
stage_names=()
declare -A stage_option stage_need stage_summary stage_command

# row NAME ci|nightly|weekly|full NEED SUMMARY COMMAND...: NEED is one of the cases in unmet_need, or "-".
# shellcheck disable=SC2034
row() {
  stage_names+=("$1")
  stage_option[$1]=$2 stage_need[$1]=$3 stage_summary[$1]=$4
  printf -v "stage_command[$1]" '%q ' "${@:5}"
}

# Prints why a stage with this need cannot run here, or nothing.
unmet_need() {
  case $1 in
    Go) command -v go >/dev/null || echo "Go is not installed" ;;
    debootstrap) can_make_roots || echo "it needs root and debootstrap" ;;
    conda) find_conda >/dev/null || echo "it needs micromamba, mamba, conda or pixi" ;;
  esac
}

test_one_meaning() { ORRERY_SCENARIOS=300 test_release -R '^OneMeaning\.'; }

test_comparisons() { ORRERY_SCENARIOS=500 test_release -R '^Comparisons\.'; }

test_drawn_numbers() { ORRERY_SCENARIOS=500 test_release -R '^DrawnNumbersAgree\.'; }

test_marked_sessions() { ORRERY_SCENARIOS=300 test_release -R '^MarkedSessions\.'; }

test_read_sessions() { ORRERY_SCENARIOS=200 test_release -R '^ReadSessions\.'; }

orrery=$root/build/bin/orrery stock=$root/tests/stock

row sanitized ci - "the tests of the member and its libraries, under AddressSanitizer and UndefinedBehaviorSanitizer" test_sanitized
row lint ci - "clang-tidy on the changed C++; ruff, mypy, ESLint, tsc and ShellCheck on new scripts" lint

row sweeps nightly - "every case of the wide sweeps (tests/sweeps/sweeps.cmake)" test_release -L '^sweep$'
row merged nightly - "the member, the simulator and the fuzzer compile as one unit each, as in a first build on few cores" check_merged_units
row benchmarks nightly - "the benchmark programs compile" build "$root/build" orrery-bench gui_bench session_bench \
  orrery-window-driver orrery-api-driver
row clang nightly - "the tests, Qt's too, in a clang build with the same sanitizers" test_clang
row digests nightly - "the clang build replays the release build's runs of all labs and museum scripts, digest for digest" same_digests
row alone nightly - "each changed source file compiles alone, without merged units or precompiled headers" lint --alone --hours 25
row window nightly - "without the add-ons and gRPC, the window builds, plays lab 1 and passes its tests" test_window_alone
row truth nightly - "answers of Why? about random runs have no operand that the recorded states contradict" \
  sample --runs "$root/tests/debugger/why/truth/check.py" "$orrery"
row verdicts nightly - "what Why? says about another run is true of the edited script, when a new process plays it" \
  "$root/tests/debugger/why/experiments_test.py" "$orrery"
row margins nightly - "the two lines of each margin end as Why? says, when a new process plays them" \
  "$root/tests/debugger/why/margins_test.py" "$orrery"
row transcripts nightly - "300 pasted transcripts of a real bash run the commands that bash ran, or are marked" \
  "$root/tests/tools/cli/transcript_oracle.py" "$orrery" 300 "$(date +%y%j)000"
row search nightly - "finds of the search have their symptom and lack it in a control" \
  sample --count "$root/tests/tools/search/outcomes/search_check.py" "$orrery" controls
row meaning nightly - "300 generated scenarios give the same results in a script, a lab, the prompt, the C++ API and --control" \
  test_one_meaning
row compared nightly - "in 500 generated runs, each comparison that a headline states agrees with the run, and its view draws it" \
  test_comparisons
row numbers nightly - "in every lab and in 500 generated runs, each number that a view draws equals the state that it names" \
  test_drawn_numbers
row marked nightly - "in 300 generated sessions with edits and branches, each mark keeps its fact, caption and selection, or says that it is gone" \
  test_marked_sessions
row indexed nightly - "in 200 generated sessions with edits and branches, the index has the violations, events and traces of a fresh replay" \
  test_read_sessions
row model nightly Go "generated scripts get the same responses from the simulator and from real etcd" \
  sample --count "$stock/model_oracle.py" "$orrery"
row bands nightly Go "faults end as real etcdctl and etcd were recorded to end them, and twenty of those runs are played again" \
  "$stock/etcdctl_oracle/bands.py" "$orrery" --sample 20
row page nightly - "every script gives the same digests in the web app's core" "$root/tests/page/run" --full

row e2e weekly - "etcd 3.4.23's end-to-end tests pass with Orrery in etcd's place" "$stock/e2e" --program "$orrery"
row e2e_new weekly Go "so do those of etcd 3.6.4" "$stock/e2e" --program "$orrery" --release 3.6.4
row threads weekly - "the tests of the code that starts threads, under ThreadSanitizer" test_threads
row projects weekly - "each stage of labs/projects fails while it is empty, passes with its solution, and notices planted mistakes" \
  "$root/tests/projects/solve.py"
row tutorial weekly - "docs/contributing/change-orrery.md works word for word in a fresh clone" "$root/tests/projects/follow_tutorial.py"
row hidden weekly - "the search shows the mechanism of a hidden fault in 80 of 100 scenarios" \
  "$root/tests/tools/search/outcomes/search_check.py" "$orrery" hidden
row lines weekly - "the calls, lines and values that the debugger records are those that gcov and gdb find without probes" test_lines
row posix weekly - "the servers and the platform's tests pass with POSIX calls alone" test_posix
row mutants weekly - "the graders of the Raft labs and the C++ exercises catch mutations of correct solutions" test_graders
row confirm weekly Go "the museum's bugs reproduce on real etcd releases, which it builds" "$stock/confirm_museum.py" "$orrery"
row open weekly Go "what \`orrery open\` says about damaged clusters is what real etcd does" "$stock/open_oracle/run.py" "$orrery"
row etcdctl weekly Go "generated sessions with faults print the same in the console and with real etcdctl" \
  "$stock/etcdctl_oracle/run.py" "$orrery"
row tokens weekly Go "a real clientv3 program that keeps its token sees what a script expects" "$stock/etcdctl_oracle/kept_token.py"
row recorded weekly Go "30 recorded programs of three client libraries become lines that give their results" "$stock/recorded/run.py" "$orrery"
row remedies weekly Go "real etcd 3.4, 3.5 and 3.6 start with every flag that Why? prints as a remedy for them" test_remedy_flags
row exported weekly Go "exported Go tests fail on the affected etcd release and pass on the fixed one" "$stock/exported_go_tests.py" "$orrery"
row robustness weekly Go "reports that etcd's robustness tests produce open with the same verdict" "$stock/robustness_reports.py" "$orrery"
row go weekly Go "the Go example of docs/guides/testing.md" env ORRERY="$orrery" go -C "$root/docs/examples/testing/go" test -count=1 .
row consumer weekly - "a project outside the checkout uses the installed library, and builds it through FetchContent" test_consumers

row stage_mutants full - "a mutant of a project's solution fails the stage that states the rule it breaks" "$root/tests/projects/mutants.py"
row slurm full - "the Slurm recipe for fuzzing runs on a private one-node cluster" "$root/tests/tools/cli/fuzz_recipes.py" "$orrery" slurm
row debian13 full debootstrap "a new Debian 13 builds without warnings, and replays the release build's runs digest for digest" test_debian13
row bundle full conda "so does the Linux bundle; with root, debootstrap and micromamba, the release workflow makes it" test_bundle
