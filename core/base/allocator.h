// Configures the memory allocator at program start. Every program except the sanitized builds uses Debian's mimalloc
// for `new`.
#pragma once

namespace orrery {

// Makes the allocator use 2 MiB huge pages where available. A world's nodes are scattered in memory, so TLB misses
// cost a search as much as cache misses do.
void ask_for_large_pages();

// Makes the program report running out of memory, and exit with the status for an exhausted budget.
void say_when_memory_ends();

}  // namespace orrery
