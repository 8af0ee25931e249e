"""Writes the licenses of the conda packages whose files are in the bundle, and where their sources are."""

import json
import shutil
import sys
from dataclasses import dataclass
from pathlib import Path

import yaml

INTRODUCTION = """\
Orrery is under the Apache License 2.0. This bundle also has files of the packages below. The folders beside this file
have their licenses. Each library is a separate file in lib/, which you may replace. They are conda-forge's builds, with
debugging symbols and unused ICU data removed and search paths changed.
Qt and several others are under the GNU LGPL. For each package under a GNU license, the list gives the source archive and
the commit of the build recipe, and the package's folder has a copy of that recipe with its patches.
Portions of this software are copyright The FreeType Project.

"""


@dataclass
class Package:
    name: str
    version: str
    build: str
    sha256: str
    license: str
    files: set[Path]
    unpacked: Path

    def license_texts(self) -> dict[Path, Path]:
        """Maps the name in the bundle to the file."""
        folder = self.unpacked / "info/licenses"
        texts = {file.relative_to(folder): file for file in folder.rglob("*") if file.is_file()}
        return texts | {Path(file.name): file for file in self.files if "/share/licenses/" in str(file)}

    def needs_source(self) -> bool:
        return "GPL" in self.license

    def source_archives(self) -> list[str]:
        """rattler-build writes the first of these recipes, and conda-build the second."""
        recipes = [self.unpacked / "info/recipe" / name for name in ("rendered_recipe.yaml", "meta.yaml")]
        found = [archive for recipe in recipes if recipe.is_file() for archive in archives_in(yaml.safe_load(recipe.read_text()))]
        if not found:
            sys.exit(f"make_bundle: the recipe in {self.unpacked}/info names no source, which {self.license} requires")
        return list(dict.fromkeys(found))

    def notice(self) -> str:
        lines = [f"{self.name} {self.version}, build {self.build}: {self.license}"]
        if self.needs_source():
            recipe = json.loads((self.unpacked / "info/about.json").read_text())["extra"]
            lines += [f"  package: sha256 {self.sha256}", f"  recipe:  {recipe['remote_url']} at {recipe['sha']}"]
            lines += [f"  source:  {archive}" for archive in self.source_archives()]
        return "\n".join(lines) + "\n"


def archives_in(node: object, is_source: bool = False) -> list[str]:
    """Returns the address and checksum of each download. A recipe with several outputs lists them at any depth."""
    if isinstance(node, list):
        return [archive for item in node for archive in archives_in(item, is_source)]
    if not isinstance(node, dict):
        return []
    if is_source and "url" in node:
        address = node["url"] if isinstance(node["url"], str) else node["url"][0]
        return [address + "".join(f" ({kind} {node[kind]})" for kind in ("sha256", "md5") if kind in node)]
    return [archive for key, value in node.items() for archive in archives_in(value, str(key).endswith(("source", "sources")))]


def installed_packages(environment: Path) -> dict[str, Package]:
    packages = {}
    for record in sorted((environment / "conda-meta").glob("*.json")):
        one = json.loads(record.read_text())
        files = {environment / name for name in one["files"]}
        unpacked = Path(one["extracted_package_dir"])
        packages[one["name"]] = Package(one["name"], one["version"], one["build"], one["sha256"], one["license"], files, unpacked)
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
        if package.needs_source():
            shutil.copytree(package.unpacked / "info/recipe", folder / package.name / "recipe")
    (folder / "inter").mkdir()
    shutil.copyfile("/usr/share/doc/fonts-inter/copyright", folder / "inter/copyright")
    shutil.copyfile("/usr/share/common-licenses/GPL-3", folder / "GPL-3")
    shutil.copyfile(Path(__file__).parents[3] / "LICENSE", folder / "LICENSE")
    rows = [package.notice() for package in used]
    (folder / "README").write_text(INTRODUCTION + "".join(rows) + "inter (Debian's fonts-inter): OFL-1.1\n")
