"""Writes the licenses of the conda packages whose files are in the bundle."""

import json
import shutil
import sys
from dataclasses import dataclass
from pathlib import Path

INTRODUCTION = """\
Orrery is under the Apache License 2.0. This bundle also has files of the packages below. The folders beside this file
have their licenses. Each library is a separate file in lib/, which you may replace. They are conda-forge's builds, with
debugging symbols and unused ICU data removed and search paths changed. conda-forge's recipe of each names its source.
Portions of this software are copyright The FreeType Project.

"""


@dataclass
class Package:
    name: str
    version: str
    license: str
    files: set[Path]
    unpacked: Path

    def license_texts(self) -> dict[Path, Path]:
        """Maps the name in the bundle to the file."""
        folder = self.unpacked / "info/licenses"
        texts = {file.relative_to(folder): file for file in folder.rglob("*") if file.is_file()}
        return texts | {Path(file.name): file for file in self.files if "/share/licenses/" in str(file)}


def installed_packages(environment: Path) -> dict[str, Package]:
    packages = {}
    for record in sorted((environment / "conda-meta").glob("*.json")):
        one = json.loads(record.read_text())
        files = {environment / name for name in one["files"]}
        packages[one["name"]] = Package(one["name"], one["version"], one["license"], files, Path(one["extracted_package_dir"]))
    return packages


def add_licenses(prefix: Path, environment: Path, copied: list[Path]) -> None:
    folder = prefix / "share/doc/orrery/licenses"
    packages = installed_packages(environment)
    used = [package for package in packages.values() if package.files.intersection(copied)]
    if unowned := set(copied).difference(*(package.files for package in used)):
        sys.exit(f"make_bundle: no package owns {', '.join(map(str, unowned))}")
    for package in used:
        texts = package.license_texts()
        if not texts and package.name == "libfreetype6":
            # conda-forge's package lacks the text.
            texts = {Path("copyright"): Path("/usr/share/doc/libfreetype6/copyright")}
        if not texts:
            sys.exit(f"make_bundle: {package.unpacked} has no license; if the cache was cleaned, delete {environment}")
        for name, file in texts.items():
            (folder / package.name / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, folder / package.name / name)
    (folder / "inter").mkdir()
    shutil.copyfile("/usr/share/doc/fonts-inter/copyright", folder / "inter/copyright")
    shutil.copyfile("/usr/share/common-licenses/GPL-3", folder / "GPL-3")
    shutil.copyfile(Path(__file__).parents[2] / "LICENSE", folder / "LICENSE")
    rows = [f"{package.name} {package.version}: {package.license}\n" for package in used]
    (folder / "README").write_text(INTRODUCTION + "".join(rows) + "inter (Debian's fonts-inter): OFL-1.1\n")
