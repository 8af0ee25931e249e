"""Shortens a report of AddressSanitizer to the student's own lines."""

import re

from call_trace import statement_at

ERRORS = {
    "heap-use-after-free": "uses memory that was freed",
    "stack-use-after": "uses a variable that no longer exists",
    "heap-buffer-overflow": "reaches outside a container",
    "stack-buffer-overflow": "reaches outside an array",
    "stack-overflow": "recurses without end",
    "SEGV": "follows a null or invalid pointer",
    "ABRT": "fails an assertion",
}
MAX_FRAMES = 4


def own_frames(stack: str, files: list[str]) -> list[str]:
    """Those of the first stack in the text, from the innermost one on."""
    places = re.findall(rf"({'|'.join(map(re.escape, files))}):(\d+)", stack.partition("\n\n")[0])
    return [f"  {file}:{line}: {statement_at(file, int(line))}" for file, line in list(dict.fromkeys(places))[:MAX_FRAMES]]


def describe_memory_error(output: str, files: list[str]) -> str:
    """Empty if the sanitizer found nothing."""
    report = output.partition("ERROR: AddressSanitizer: ")[2]
    if not report:
        return ""
    what = next((words for name, words in ERRORS.items() if report.startswith(name)), "misuses memory")
    used = own_frames(report, files)
    lines = [f"AddressSanitizer found that your code {what}:", *used]
    if not used:
        lines = [f"AddressSanitizer found that a caller of your code {what}. Look at what your functions return and store."]
    if freed := own_frames(report.partition("\nfreed by ")[2], files):
        lines += ["It was freed here:", *freed, "Any change to a container invalidates the references into it. Copy first."]
    return "\n".join(lines)
