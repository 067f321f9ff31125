import { expect, it, onTestFinished } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { startRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { evidenceReport } from "./contract.ts";

it("a break of the hash chain fails its check, and the alert and the report keep it after the entry is put back", async () => {
  let passedMs = 0;
  const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
  const snapkeep = await startRuntime({ consulAddress: "", clock });
  onTestFinished(() => snapkeep.remove());
  const from = new Date().toISOString().slice(0, 10);
  const setFirstActor = (nameSql: string) =>
    askRecords(snapkeep.dataFolder, `UPDATE "AuditEntry" SET "actorName" = ${nameSql} WHERE "entry" = 1`);
  async function verify() {
    const { state } = await snapkeep.execute("audit.verify", {});
    const { outcome } = (await snapkeep.auditRows()).at(-1) ?? expect.unreachable();
    await snapkeep.runtime.watch();
    const { alarms: alerts } = await snapkeep.execute("alerts.active", {});
    return [
      state,
      outcome,
      alerts.filter(({ condition, endedAt }) => condition === "audit-chain" && endedAt === null).length,
    ];
  }
  expect(await verify()).toEqual(["intact", "ok", 0]);

  await askRecords(snapkeep.dataFolder, `DROP TRIGGER "AuditEntry_stays_as_written"`);
  await setFirstActor(`"actorName" || '!'`);
  expect([await verify(), await verify()]).toEqual(Array(2).fill(["broken", "failed", 1]));
  await setFirstActor(`rtrim("actorName", '!')`);
  expect(await verify()).toEqual(["intact", "ok", 1]);
  passedMs += 31 * dayMs;
  expect(await verify()).toEqual(["intact", "ok", 0]);

  const { content } = await snapkeep.execute("evidence.report", { from, format: "json" });
  const { answers, chain } = evidenceReport.parse(JSON.parse(content));
  expect(chain).toMatchObject({ state: "intact", breaks: [{ entry: 1, kind: "changed" }] });
  expect(answers).toContainEqual({ question: "audit-log", result: "exception" });
});
