#include "course/authoring/github_workflow.h"

#include <algorithm>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/function_grader/submission.h"

namespace orrery::course {

namespace {

constexpr std::string_view kWorkflow =
    R"yaml(# Grades each push with Orrery. The score is in the run's summary.
name: grade

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: grade-${{ github.ref }}
  cancel-in-progress: true

jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      LAB: '<LAB>'
      REPOSITORY: '<REPOSITORY>'
      REF: '<REF>'
      CCACHE_DIR: ${{ github.workspace }}/ccache
    steps:
      - uses: actions/checkout@v7
        with:
          path: submission
          persist-credentials: false
      - name: Download Orrery
        id: bundle
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if gh release download ${REF:+"$REF"} --repo "$REPOSITORY" --pattern orrery-linux-x86_64.tar.gz; then
            tar -xzf orrery-linux-x86_64.tar.gz
            echo "$PWD/orrery/bin" >> "$GITHUB_PATH"
          else
            echo "missing=true" >> "$GITHUB_OUTPUT"
          fi
      # A branch, or a repository without a release, has no bundle and is built from source.
      - if: steps.bundle.outputs.missing
        uses: actions/checkout@v7
        with:
          repository: ${{ env.REPOSITORY }}
          ref: ${{ env.REF }}
          path: orrery
          persist-credentials: false
      - if: steps.bundle.outputs.missing
        id: cache
        uses: actions/cache/restore@v6
        with:
          path: ccache
          key: orrery-${{ hashFiles('orrery/core/**') }}
          restore-keys: orrery-
      - if: steps.bundle.outputs.missing
        name: Build Orrery
        run: |
          orrery/labs/start --terminal 1 > /dev/null
          echo "$PWD/orrery/build/bin" >> "$GITHUB_PATH"
      # Saved before grading, because a job that fails does not save its caches.
      - if: steps.bundle.outputs.missing && steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: ccache
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - name: Grade
        shell: bash
        run: |
          orrery grade "$LAB" <FILES> --junit grade.xml | tee grade.txt
      - if: ${{ !cancelled() && hashFiles('grade.txt') != '' }}
        run: sed 's/^/    /' grade.txt >> "$GITHUB_STEP_SUMMARY"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: grade
          path: grade.xml
)yaml";

constexpr std::string_view kGradingPage = R"(# Grading

Each push is graded by `.github/workflows/grade.yml`. The score and the reason for each lost point are in the run's
summary, under Actions.

)";

// The words go into YAML and a shell command, so only harmless characters pass.
bool is_plain_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](char c) {
    return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.' || c == '/';
  });
}

void fill_in(std::string& page, std::string_view mark, std::string_view replacement) {
  page.replace(page.find(mark), mark.size(), replacement);
}

}  // namespace

Result<NamedFiles> github_files(const Lab& lab, const std::string& source, bool has_program) {
  const std::size_t at = source.find('@');
  const std::string repository = source.substr(0, at);
  const std::string ref = at == std::string::npos ? "" : source.substr(at + 1);
  if (!is_plain_name(repository) || split_fields(repository, "/").size() != 2 ||
      std::ranges::count(repository, '/') != 1 ||
      (at != std::string::npos && !is_plain_name(ref))) {
    return fail(Errc::InvalidArgument,
                text("--github {}: expected the public GitHub repository with "
                     "Orrery's source, as OWNER/NAME or OWNER/NAME@TAG",
                     source));
  }
  if (!is_plain_name(lab.name)) {
    return fail(Errc::InvalidArgument,
                text("{}: to generate a GitHub Actions workflow, the lab's name "
                     "must contain only letters, digits and dashes",
                     lab.name));
  }
  std::string files = has_program ? "submission --count code" : "submission/course.json";
  std::string page(kGradingPage);
  page += has_program
              ? "To move on to another lab, change `LAB` in the workflow.\n"
              : "Do the lab with `orrery lab . --record course.json`, and commit `course.json`.\n";
  for (const function_grader::Task* task : function_grader::tasks_in(lab.folder)) {
    files += " submission/hand-out/" + task->file();
    page += text("Write your function in `hand-out/{}`.\n", task->file());
  }
  std::string workflow(kWorkflow);
  fill_in(workflow, "<LAB>", lab.name);
  fill_in(workflow, "<REPOSITORY>", repository);
  fill_in(workflow, "<REF>", ref);
  fill_in(workflow, "<FILES>", files);
  NamedFiles out{{".github/workflows/grade.yml", workflow}, {"GRADING.md", page}};
  if (!has_program) out.emplace_back("course.json", "{}\n");
  return out;
}

}  // namespace orrery::course
