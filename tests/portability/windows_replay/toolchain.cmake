# Compiles for Windows with clang and MinGW's runtime. MinGW's own compiler and archiver take many times as long.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_CXX_COMPILER clang++-22)
set(CMAKE_CXX_COMPILER_TARGET x86_64-w64-windows-gnu)
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
file(GLOB runtime /usr/lib/gcc/x86_64-w64-mingw32/*-posix)
list(GET runtime -1 runtime)
set(CMAKE_CXX_FLAGS_INIT "-O0 -w -femulated-tls -nostdinc++ --sysroot=/usr/x86_64-w64-mingw32 \
-isystem ${runtime}/include/c++ -isystem ${runtime}/include/c++/x86_64-w64-mingw32")
set(CMAKE_EXE_LINKER_FLAGS_INIT "-fuse-ld=lld-22 -L${runtime} -B${runtime} -static -pthread")
