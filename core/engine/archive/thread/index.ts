export { createDifferenceLines, type DifferenceLine, type LineSide } from "./difference-line.ts";
export { createFingerprinter } from "./fingerprint.ts";
export { type ArchiveThread, openArchiveThread } from "./host.ts";
export type { DifferenceSection } from "./messages.ts";
export { prepareArchiveThread } from "./pool.ts";
export { runArchiveJobInThread } from "./read-in-thread.ts";
export { createIndexing } from "./verify-job.ts";
