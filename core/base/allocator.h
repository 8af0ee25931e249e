// Configures the memory allocator at program start. Every program except the sanitized builds uses Debian's mimalloc
// for `new`.
#pragma once

namespace orrery {

// From here on memory comes from the system in pages of 2 MiB where it has them to give: a world's
// nodes lie scattered, and a search waits for its translation of addresses as long as for the nodes.
void ask_for_large_pages();

// From here on a program that gets no more memory says so before it ends, with the status of a budget that ran out.
void say_when_memory_ends();

}  // namespace orrery
