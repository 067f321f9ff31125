// The program of an archive thread. For each job, it reads bytes, processes them and sends one result. Started by pool.ts.

import { parentPort } from "node:worker_threads";
import { startCompareJob } from "./compare-job.ts";
import { startFactsJob } from "./facts-job.ts";
import { createGrowingFileReader } from "./follower.ts";
import type { RunningThreadJob } from "./job.ts";
import type { FromThread, JobOrder, ThreadJob, ThreadOrder, ToThread } from "./messages.ts";
import { createThreadOutput, type ThreadOutput } from "./output.ts";
import { createDelayedBlockReleaser } from "./used-blocks.ts";
import { startVerifyJob } from "./verify-job.ts";

function startJob(job: ThreadJob, output: ThreadOutput): RunningThreadJob {
  switch (job.kind) {
    case "verify":
      return startVerifyJob(job, output);
    case "compare":
      return startCompareJob(job, output);
    case "facts":
      return startFactsJob(job);
    default:
      return job satisfies never;
  }
}

function runJob({ job: requestedJob, port }: JobOrder): void {
  const sendMessage = (message: FromThread): void => port.postMessage(message);
  const fail = (error: unknown): void =>
    sendMessage({ type: "failed", error: error instanceof Error ? error : new Error(String(error)) });
  const output = createThreadOutput(sendMessage);
  const job = startJob(requestedJob, output);
  const blockReleasers = [createDelayedBlockReleaser(), createDelayedBlockReleaser()];
  let follower: ReturnType<typeof createGrowingFileReader> | null = null;
  job.result.then((value) => sendMessage({ type: "result", value }), fail);

  async function handleMessage(message: ToThread): Promise<void> {
    switch (message.type) {
      case "data":
        await job.write(message.source, message.bytes);
        sendMessage({ type: "bytesConsumed", source: message.source, bytes: message.bytes.length });
        blockReleasers[message.source]?.(message.bytes);
        return;
      case "end":
        job.end(message.source);
        return;
      case "fileGrew":
        follower ??= createGrowingFileReader(job);
        await follower.onFileGrew(message.file, message.bytes, message.isWhole);
        return;
      case "outputWritten":
        output.onWritten(message.bytes);
        return;
      default:
        message satisfies never;
    }
  }

  port.on("message", (message: ToThread) => void handleMessage(message).catch(fail));
}

if (parentPort === null) throw new Error("This is the program of a thread.");
// In a thread, `process.exit` only ends that thread.
parentPort.on("message", (order: ThreadOrder) => (order === "end" ? process.exit() : runJob(order)));
