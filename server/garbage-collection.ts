// The first import of the server, because each full collection sets the limit for the next one.

import { setFlagsFromString } from "node:v8";

// V8 otherwise lets garbage grow to a multiple of the data in use, which a long job reaches.
setFlagsFromString("--heap-growing-percent=10");
// The young generation is too small to share among threads, which spin while they wait for each other on a busy host.
setFlagsFromString("--no-parallel-scavenge");
