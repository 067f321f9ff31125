export { beginAfterCommit, type Prepared, type StartedBy, startedBy } from "./begin.ts";
export { createJobQueue, type JobQueue } from "./job-queue.ts";
export { cancelledBy, createJobs, createSaveEnd, type Job, type JobEnd } from "./jobs.ts";
export { retryUntilDone } from "./retry-until-done.ts";
export { outOfTurn, type Turn } from "./turn.ts";
