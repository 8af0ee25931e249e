// What clang's code for WebAssembly expects and Debian's libraries lack: the guard of stacks, and the tag of exceptions.
#include <stdint.h>

uintptr_t __stack_chk_guard = 0x6f727265;

_Noreturn void __stack_chk_fail(void) {
  __builtin_trap();
}

// The tag with which every C++ exception is thrown. clang expects it in its own runtime, and Debian's has no exceptions.
__asm__(
    ".globl __cpp_exception\n"
    ".tagtype __cpp_exception i32\n"
    "__cpp_exception:\n");
