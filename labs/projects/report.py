"""Keeps the results of a run of `check`, and rewrites their JUnit file after each, so that an interrupted run leaves one too."""

import re
from pathlib import Path
from xml.etree import ElementTree

from output_file import OutputFile
from project import Project, Stage
from stage_checks import Result, cases_of


class Report:
    def __init__(self, project: Project, stages: list[Stage], file: Path | None) -> None:
        self.project, self.stages = project, stages
        self.file = OutputFile(file, ".xml") if file else None
        self.results = {
            stage.number: {case.name: Result(case.name, "It did not run.") for case in cases_of(stage)} for stage in stages
        }
        self.save()

    def add(self, stage: Stage, result: Result) -> None:
        self.results[stage.number][result.name] = result
        self.save()

    def failed(self, stage: Stage) -> list[Result]:
        return [result for result in self.results[stage.number].values() if result.failure]

    def points(self, stage: Stage) -> int:
        return 0 if self.failed(stage) else stage.points

    def suite(self, stage: Stage) -> ElementTree.Element:
        name, results = f"stage {stage.number}: {stage.title}", self.results[stage.number].values()
        failures = str(len(self.failed(stage)))
        suite = ElementTree.Element("testsuite", name=name, tests=str(len(results)), failures=failures, errors="0")
        properties = ElementTree.SubElement(suite, "properties")
        ElementTree.SubElement(properties, "property", name="points", value=str(self.points(stage)))
        ElementTree.SubElement(properties, "property", name="max_points", value=str(stage.points))
        for result in results:
            case = ElementTree.SubElement(suite, "testcase", classname=name, name=result.name)
            if result.failure:
                # XML cannot hold control characters, which keys and a student's own output may have.
                ElementTree.SubElement(case, "failure").text = re.sub(r"[\x00-\x08\x0b-\x1f\ufffe\uffff]", "?", result.failure)
        return suite

    def write(self, file: OutputFile) -> None:
        suites = ElementTree.Element("testsuites", name=self.project.name)
        suites.extend([self.suite(stage) for stage in self.stages])
        for count in ("tests", "failures", "errors"):
            suites.set(count, str(sum(int(suite.attrib[count]) for suite in suites)))
        ElementTree.indent(suites)
        file.write(ElementTree.tostring(suites, encoding="utf-8", xml_declaration=True))

    def save(self, is_final: bool = False) -> None:
        """A pipe or a terminal gets only the final report."""
        if self.file and (is_final or not self.file.is_stream):
            self.write(self.file)
