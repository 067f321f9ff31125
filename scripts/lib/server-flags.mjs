// Settings that keep the server's memory small and its threads free, for every way to start it. `npm start` has the same ones in
// package.json, because a running process can't change them. A test compares both.

/** A small young generation: the buffers of a stream are given back sooner, instead of by the hundred. */
export const serverFlags = ["--max-semi-space-size=1"];
/**
 * By default, glibc keeps a heap for each thread. After freeing a large buffer (a password hash needs 32 MB), it would
 * also serve all smaller ones from its heap and hardly return memory. 4 MiB is above the buffers of streams: returning
 * those to the system each time would reduce the speed of downloads by three quarters.
 *
 * A destination whose file server hangs blocks two of Node's file threads (`core/engine/storage/folder-calls.ts`).
 */
export const serverEnvironment = {
  MALLOC_ARENA_MAX: "1",
  MALLOC_MMAP_THRESHOLD_: "4194304",
  MALLOC_TRIM_THRESHOLD_: "4194304",
  UV_THREADPOOL_SIZE: "32",
};
