import { describe, expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import type { AuditedAction } from "#core/kernel/operations/operation.ts";
import { createCancelledByError, createJobs, type JobsDeps, type RunningJob } from "./jobs.ts";

const subject: AuditedAction = {
  action: "snapshot.drill",
  caller: { kind: "system", name: "test" },
  request: { requestId: "r", address: "local", userAgent: null, door: "system" },
  target: { id: "d-1", label: "dc1" },
  reason: null,
  correlationId: "c",
};

type Progress = { phase: string };

/** Jobs with a database that fails a given number of transactions. */
function openFixture(options: Partial<JobsDeps<Progress>> = {}) {
  const written: string[] = [];
  const fixture = { refusals: 0 };
  const jobs = createJobs<Progress>({
    noun: "drill",
    db: {
      transaction: async (work) => {
        if (fixture.refusals > 0) {
          fixture.refusals -= 1;
          throw new Error("database or disk is full");
        }
        // These tests don't use the transaction.
        return work(undefined as never);
      },
    },
    audit: {
      write: async (_subject, outcome, detail) => written.push(`${outcome}: ${detail}`),
    },
    log: createLogger("silent"),
    ...options,
  });
  return { jobs, written, fixture };
}

const end = (text: string) => ({ subject, outcome: "ok" as const, text });
const untilAborted = (job: RunningJob<Progress>) =>
  new Promise<never>((_, reject) => {
    job.signal.addEventListener("abort", () => reject(job.signal.reason));
    if (job.signal.aborted) reject(job.signal.reason);
  });

describe("a job", () => {
  it("can be looked up with its progress until its result is written", async () => {
    const { jobs, written } = openFixture();
    const job = jobs.start("d-1", { progress: { phase: "starting" }, run: (job) => job.end(end("passed")) });
    expect(jobs.get("d-1")?.progress.phase).toBe("starting");
    await job.done;
    expect(jobs.get("d-1")).toBeNull();
    expect(written).toEqual(["ok: passed"]);
  });

  it("repeats writing its result until it succeeds", async () => {
    const { jobs, written, fixture } = openFixture();
    fixture.refusals = 2;
    await jobs.start("d-1", { progress: { phase: "" }, run: (job) => job.end(end("passed")) }).done;
    expect(written).toEqual(["ok: passed"]);
  });

  it("still writes its result after it is cancelled", async () => {
    const { jobs, written, fixture } = openFixture();
    fixture.refusals = 1;
    const run = async (job: RunningJob<Progress>) => {
      await untilAborted(job).catch(() => undefined);
      expect(job.stopping.aborted).toBe(false);
      await job.end(end("cancelled"));
    };
    const job = jobs.start("d-1", { progress: { phase: "" }, run });
    job.abort(createCancelledByError("ada"));
    await job.done;
    expect(written).toEqual(["ok: cancelled"]);
  });

  it("that throws is resumed until it succeeds", async () => {
    const { jobs, written } = openFixture();
    let tries = 0;
    const job = jobs.start("d-1", {
      progress: { phase: "" },
      run: async () => {
        throw new Error("a fault of our own");
      },
      resume: async (job) => {
        tries += 1;
        if (tries < 2) throw new Error("still");
        await job.end(end("taken up"));
      },
    });
    await job.done;
    expect({ tries, written }).toEqual({ tries: 2, written: ["ok: taken up"] });
  });

  it("stays known when an earlier job with its ID ends", async () => {
    const { jobs } = openFixture();
    const earlier = jobs.start("d-1", { progress: { phase: "" }, run: async () => undefined });
    const later = jobs.start("d-1", { progress: { phase: "" }, run: untilAborted });
    await earlier.done;
    expect(jobs.get("d-1")).toBe(later);
    await jobs.stop();
  });
});

describe("a stop", () => {
  it("doesn't resume the job that it interrupts", async () => {
    const { jobs, written } = openFixture();
    jobs.start("d-1", {
      progress: { phase: "" },
      run: untilAborted,
      resume: (job) => job.end(end("resumed")),
    });
    await jobs.stop();
    expect(written).toEqual([]);
  });

  it("ends every job with its reason, waits for it, and lets no new job start", async () => {
    const { jobs, written } = openFixture({ stoppedText: "Nothing was stored." });
    const run = (job: RunningJob<Progress>) =>
      untilAborted(job).catch((error: { userMessage: string }) => job.end(end(error.userMessage)));
    jobs.start("d-1", { progress: { phase: "" }, run });
    await jobs.stop();
    expect(written).toEqual(["ok: Nothing was stored."]);
    expect(() => jobs.assertNotStopping()).toThrow("Snapkeep is shutting down");
    // Its row was committed while the others ended.
    await jobs.start("d-2", { progress: { phase: "" }, run }).done;
    expect(written).toHaveLength(2);
  });

  it("gives a grace period to jobs that may finish, and aborts them after it", async () => {
    const { jobs, written } = openFixture({ mayFinish: ({ phase }) => phase === "sending" });
    const finishes = async (job: RunningJob<Progress>) => {
      await new Promise((resolve) => setTimeout(resolve, 20));
      expect(job.signal.aborted).toBe(false);
      job.progress.phase = "done";
      await job.end(end("finished"));
    };
    jobs.start("d-1", { progress: { phase: "sending" }, run: finishes });
    await jobs.stop(10_000);
    expect(written).toEqual(["ok: finished"]);
    const { jobs: others, written: ends } = openFixture({ mayFinish: () => true });
    const hangs = (job: RunningJob<Progress>) => untilAborted(job).catch(() => job.end(end("cut off")));
    others.start("d-1", { progress: { phase: "sending" }, run: hangs });
    await others.stop(60);
    expect(ends).toEqual(["ok: cut off"]);
  });
});
