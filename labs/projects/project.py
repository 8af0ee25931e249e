"""Reads a project's stages.ini, whose format docs/teaching/projects.md describes."""

import codecs
import configparser
from dataclasses import dataclass
from pathlib import Path

FOLDER = Path(__file__).resolve().parent
ROOT = FOLDER.parents[1]
# In a working copy, this file holds the project's name.
MARKER = ".project"


class ProjectError(Exception):
    """Wrong use, or a set-up that failed. The message is for the user."""


@dataclass(frozen=True)
class Stage:
    number: int
    title: str
    page: str
    points: int
    functions: list[str]
    helpers: list[str]
    checks: list[list[str]]


@dataclass(frozen=True)
class Project:
    name: str
    edition: str
    files: list[str]
    given: list[str]
    labs: list[str]
    stages: list[Stage]


def project_names() -> list[str]:
    return sorted(path.parent.name for path in FOLDER.glob("*/stages.ini"))


def saved_text(file: Path) -> str:
    """Windows editors add a byte-order mark, or save UTF-16 with one."""
    data = file.read_bytes()
    try:
        return file.read_text("utf-16" if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = data[: error.start].count(b"\n") + 1
        raise ProjectError(f"{file}:{line}: this is not UTF-8 text; save the file as UTF-8") from error


def read_manifest(file: Path) -> list[configparser.SectionProxy]:
    manifest = configparser.ConfigParser(interpolation=None, inline_comment_prefixes=("# ", "; "))
    try:
        manifest.read_string(saved_text(file), str(file))
    except configparser.Error as error:
        raise ProjectError(str(error)) from error
    if not manifest.sections():
        raise ProjectError(f"{file} has no sections; expected one for the project and one for each stage")
    return [manifest[section] for section in manifest.sections()]


def edition_in(file: Path) -> str:
    return read_manifest(file)[0].get("edition", "")


def read_stage(project: str, number: int, section: configparser.SectionProxy) -> Stage:
    page = f"labs/projects/{project}/{section.name}.md"
    heading = saved_text(ROOT / page).partition("\n")[0]
    points = section.get("points", "10")
    if not points.isdecimal():
        raise ProjectError(f"labs/projects/{project}/stages.ini, [{section.name}]: points must be a whole number, not '{points}'")
    return Stage(
        number=number,
        title=heading.partition(": ")[2],
        page=page,
        points=int(points),
        functions=section["functions"].split(),
        helpers=section.get("helpers", "").split(),
        checks=[line.split() for line in section["checks"].splitlines() if line],
    )


def read_project(name: str) -> Project:
    if name not in project_names():
        raise ProjectError(f"there is no project '{name}'; the projects are: {', '.join(project_names())}")
    head, *stages = read_manifest(FOLDER / name / "stages.ini")
    return Project(
        name=name,
        edition=head.get("edition", ""),
        files=head["files"].split(),
        given=head["given"].split(),
        labs=head.get("labs", "").split(),
        stages=[read_stage(name, number, section) for number, section in enumerate(stages, 1)],
    )
