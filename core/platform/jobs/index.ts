export { type PreparedJob, type StartedBy, startJobAfterCommit, toStartedBy } from "./begin.ts";
export { createJobQueue, type JobQueue } from "./job-queue.ts";
export {
  createCancelledByError,
  createJobOutcomeWriter,
  createJobs,
  type JobEnd,
  type RunningJob,
} from "./jobs.ts";
export { retryUntilDone } from "./retry-until-done.ts";
export { outOfTurn, type Turn } from "./turn.ts";
