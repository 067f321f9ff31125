import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { isSoaking } from "#testing/seed.ts";
import { waitFor } from "#testing/wait-for.ts";
import { judgePeriods } from "./answers.ts";
import { evidenceReport } from "./contract.ts";

// Each day has one event, and then one look at the console. Snapkeep is down for the rest of the day, so a missing
// safeguard is on record for the 15 minutes that a look counts.

const dc = { clusterId, datacenter: "dc1" };
const dayCount = 42;
const lookMinutes = 15;
const dayEvent = fc.oneof(
  { weight: 14, arbitrary: fc.constant("nothing") },
  { weight: 5, arbitrary: fc.constant("outage") },
  { weight: 5, arbitrary: fc.constantFrom("disable", "enable", "move") },
  { weight: 2, arbitrary: fc.constant("delete") },
  { weight: 1, arbitrary: fc.constant("drill") },
);
type DayEvent = typeof dayEvent extends fc.Arbitrary<infer Event> ? Event : never;

let consul: SingleServer;
let s3: S3Server;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  s3 = await startS3Server();
});
afterAll(async () => {
  await consul?.stop();
  s3?.stop();
});

async function runDrill(snapkeep: TestRuntime, snapshotId: string): Promise<void> {
  const { id } = await snapkeep.execute("drills.start", { snapshotId });
  await waitFor(
    "the drill",
    async () => (await snapkeep.execute("drills.get", { id })).state === "passed" || null,
  );
}

async function playMonths(
  events: readonly DayEvent[],
  periods: readonly (readonly [number, number])[],
): Promise<void> {
  const startMs = Math.floor(Date.now() / dayMs + 1) * dayMs + hourMs;
  let passedMs = 0;
  const clock = { nowMs: () => startMs + passedMs, monotonicMs: () => performance.now() + passedMs };
  const formatDay = (day: number): string => new Date(startMs + day * dayMs).toISOString().slice(0, 10);
  const env = { CONSUL_BIN: (await findConsul({ fetch: true })).path };
  const snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, clock, env });
  const folder = makeTempFolder("snapkeep-months-");
  async function readReport(first: number, last: number) {
    const input = { from: formatDay(first), to: formatDay(last), format: "json" } as const;
    return evidenceReport.parse(JSON.parse((await snapkeep.execute("evidence.report", input)).content));
  }
  try {
    const bucket = `months-${crypto.randomUUID()}`;
    await s3.createBucket(bucket);
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    const farConfig = { kind: "s3", bucket, endpoint, accessKeyId, secretAccessKey } as const;
    const nearConfig = { kind: "folder", path: folder } as const;
    let isFar = false;
    const { id } = await snapkeep.execute("copies.saveDestination", {
      name: "copies",
      encryption: "none",
      config: nearConfig,
    });
    const looks: { day: number; copy: boolean; drill: boolean }[] = [];
    const deletionDays: number[] = [];
    let firstWeek: unknown;
    for (const [day, event] of events.entries()) {
      passedMs = day * dayMs;
      if (event === "outage" && day > 0) continue;
      if (event === "move") isFar = !isFar;
      const enabled = event !== "disable";
      if (event === "disable" || event === "enable" || event === "move")
        await snapkeep.execute("copies.saveDestination", {
          id,
          name: "copies",
          enabled,
          config: isFar ? farConfig : nearConfig,
        });
      await writeKey(consul.target(), "k", String(day));
      if (event === "delete") {
        const unwanted = await snapkeep.take(dc);
        await Promise.allSettled([1, 2].map(() => snapkeep.execute("snapshots.delete", { id: unwanted.id })));
        deletionDays.push(day);
      }
      const snapshot = await snapkeep.take(dc);
      if (event === "drill") await runDrill(snapkeep, snapshot.id);
      await snapkeep.runtime.copy();
      await snapkeep.runtime.watch();
      const { facts: safeguards } = await snapkeep.execute("datacenters.get", dc);
      const isMet = (name: string) =>
        safeguards.some((safeguard) => safeguard.name === name && safeguard.state === "ok");
      looks.push({ day, copy: isMet("copy"), drill: isMet("drill") });
      if (day >= 7) firstWeek ??= (await readReport(0, 6)).datacenters[0]?.calendar;
    }
    passedMs = dayCount * dayMs;
    if (firstWeek !== undefined) expect((await readReport(0, 6)).datacenters[0]?.calendar).toEqual(firstWeek);

    for (const days of [[0, dayCount - 1], ...periods]) {
      const first = Math.min(...days);
      const last = Math.max(...days);
      const { datacenters, answers, manualDeletions } = await readReport(first, last);
      const { calendar } = datacenters[0] ?? expect.unreachable();
      const lines = [
        ["copy", "off-host", calendar.offHost, 7],
        ["drill", "proofs", calendar.proofs, 35],
      ] as const;
      for (const [name, question, line, graceDays] of lines) {
        const graceEndDay = Math.min(graceDays, looks.find((look) => look[name])?.day ?? graceDays);
        const missedLooks = looks.filter(
          (look) => !look[name] && look.day >= Math.max(first, graceEndDay) && look.day <= last,
        );
        const minutes = line.reduce(
          (sum, period) => sum + (period.state === "exception" ? period.minutes : 0),
          0,
        );
        expect(minutes, `${name} from day ${first} to ${last}`).toBe(missedLooks.length * lookMinutes);
        expect(answers).toContainEqual({ question, result: judgePeriods(line, calendar.until) });
      }
      expect(answers).toContainEqual({
        question: "snapshots",
        result: judgePeriods(calendar.snapshots, calendar.until),
      });
      expect(manualDeletions.map(({ count }) => count)).toEqual(
        deletionDays.filter((day) => day >= first && day <= last).map(() => 1),
      );
    }
  } finally {
    await snapkeep.remove();
    removeTempFolder(folder);
  }
}

it("the report of any period agrees with what the console showed then, and with its own calendar", async () => {
  const day = fc.nat(dayCount - 1);
  await fc.assert(
    fc.property(
      fc.array(dayEvent, { minLength: dayCount, maxLength: dayCount }),
      fc.array(fc.tuple(day, day), { minLength: 6, maxLength: 6 }),
      playMonths,
    ),
    { numRuns: isSoaking ? 2 : 1, endOnFailure: true },
  );
});
