# What Orrery needs, from conda-forge: for Linux systems without Debian's packages, and for users without root.
# labs/start and tests/run create it in build/env. By hand: micromamba create --prefix build/env --file core/cmake/setup/environment.yml
name: orrery
channels:
  - conda-forge
  - nodefaults
dependencies:
  # Programs that are built against this sysroot run on glibc 2.28 and later.
  - sysroot_linux-64=2.28
  - gxx=16
  - binutils
  - cmake>=4.4
  - ninja
  - ccache
  - lld
  # The core.
  - fmt
  - cli11
  - mimalloc
  - nlohmann_json
  - libprotobuf
  - libgrpc
  - libnghttp2
  - libboost-headers
  - openssl
  - libedit
  - yaml
  - zlib
  - libarchive=*=lgpl*
  - libseccomp
  # The debugger.
  - qt6-main
  - libgl-devel
  - font-ttf-dejavu
  - font-ttf-ubuntu
  # The class server, and the labs in Python.
  - python>=3.15
  - aiohttp
  # The tests and the bundle.
  - gtest
  - gmock
  - benchmark
  - libxcrypt
  - pytest
  - git
  - curl
  - parallel
  - patchelf
  - pyyaml
  - xz
