# For a tag such as v0.2.0: builds the Debian packages, the web app, and the Linux tarball and wheel, tries each in a new
# root, and attaches them to the tag's release. tests/release/workflow.py runs these jobs locally.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  package:
    strategy:
      matrix:
        debian: ['12', '13']
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:${{ matrix.debian }}
      # tests/release/run mounts /dev and /proc in the new root.
      options: --privileged
    env:
      DEBIAN: ${{ matrix.debian }}
    steps:
      - run: >-
          apt-get update && apt-get install -y --no-install-recommends
          bzip2 ca-certificates git debootstrap xvfb xdotool netpbm chromium
      - uses: mamba-org/setup-micromamba@v3 # for g++, CMake and Python, which are newer than Debian's
        with:
          init-shell: none
      - name: Install Node.js 26
        run: |
          micromamba create --yes --quiet --override-channels --channel conda-forge --prefix /opt/node nodejs=26
          ln -s /opt/node/bin/node /opt/node/bin/npm /usr/local/bin
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that the tag is the project's version
        run: |
          grep -F "project(orrery VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt ||
            { echo "::error::CMakeLists.txt does not have the version of the tag $GITHUB_REF_NAME"; exit 1; }
      - name: Build the package and try it
        run: tests/release/run --dir /tmp/orrery-fresh
      - name: Collect the files
        run: |
          mkdir release
          cp /tmp/orrery-fresh/results/orrery_*.deb \
            "release/orrery_${GITHUB_REF_NAME#v}_debian${DEBIAN}_$(dpkg --print-architecture).deb"
          if [ "$DEBIAN" = 12 ]; then cp build/site/orrery.html release; fi
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.debian }}
          path: release
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.debian }}
          path: /tmp/orrery-fresh/results/**/*.png

  bundle:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12
      options: --privileged
    steps:
      # The bundle has no compiler or interpreter, and the check grades labs with the system's.
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates debootstrap git g++ python3
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: core/cmake/packaging/bundle release
      - run: tests/release/check-bundle release
      - uses: actions/upload-artifact@v7
        with:
          name: release-bundle
          path: |
            release/*.tar.gz
            release/*.whl
            release/orrery-site.zip
          if-no-files-found: error

  publish:
    needs: [package, bundle]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
      # An immutable release takes no files once it is published.
      - name: Attach the files to a draft, and publish it
        run: |
          sha256sum -- *.deb *.tar.gz *.whl orrery.html orrery-site.zip > SHA256SUMS
          gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" --clobber ./*.deb ./*.tar.gz ./*.whl orrery.html orrery-site.zip SHA256SUMS
          gh release edit "$GITHUB_REF_NAME" --draft=false
