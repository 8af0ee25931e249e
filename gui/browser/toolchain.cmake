# Debian's clang makes WebAssembly, for any browser of the last three years.
#   used by: the preset "page"
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
foreach(language C CXX)
  set(CMAKE_${language}_COMPILER_TARGET wasm32-wasi)
  # Debian 12 has the C library only under this target's deprecated name.
  set(CMAKE_${language}_FLAGS_INIT "-fwasm-exceptions -mbulk-memory -mnontrapping-fptoint -Wno-deprecated")
endforeach()
set(CMAKE_C_COMPILER clang-22)
set(CMAKE_CXX_COMPILER clang++-22)
# No program can be tried here.
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
