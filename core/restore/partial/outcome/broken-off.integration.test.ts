import { mkdirSync, renameSync, rmdirSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { refuseWrites } from "#testing/faults/refuse-writes.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";

// Read and write errors interrupt a partial restore. Without a restart of Snapkeep, every row still gets its result.

const names = Array.from({ length: 100 }, (_, at) => `part/${String(at).padStart(3, "0")}`);
const asSnapshot = names.map((key) => ({ key, value: `snapshot ${key}` }));
const writes = { path: /^\/v1\/txn\?dc=dc1$/ };

let fixture: PartialRestoreFixture;
let allow: () => Promise<void> = async () => undefined;

beforeAll(async () => {
  fixture = await openPartialRestoreFixture((target) => writeKeys(target, asSnapshot));
});
afterAll(() => fixture?.close());
beforeEach(async () => {
  await fixture.proxy.clear();
  await writeKeys(
    fixture.target,
    names.map((key) => ({ key, value: "changed" })),
  );
});
afterEach(async () => {
  await allow();
  allow = async () => undefined;
});

const refuse = async (when: string) => {
  allow = await refuseWrites(fixture.snapkeep().dataFolder, { act: "UPDATE", table: "Recovery", when });
};
const logged = (id: string, message: string, times = 1) =>
  waitFor(`the log to say "${message}"`, async () => {
    const lines = fixture.snapkeep().logLines.filter((line) => line.includes(message) && line.includes(id));
    return lines.length >= times ? true : null;
  });
const tryingAgain = "could not be saved; retrying";
const apply = (id: string) => fixture.snapkeep().execute("recoveries.apply", { id, reason: "a test" });
const valuesNow = async () =>
  [...(await readTree(fixture.target, "part/"))].map(([key, { value }]) => ({
    key,
    value: value.toString(),
  }));

describe("a partial restore whose result can't be saved", () => {
  it("gets its state as soon as possible: planned, applied, undone", async () => {
    await refuse("NEW.state = 'planned'");
    const id = await fixture.beginPlan([{ prefix: "part/" }]);
    await logged(id, tryingAgain, 2);
    expect((await fixture.get(id)).state).toBe("planning");
    await allow();
    expect(await fixture.settled(id)).toMatchObject({ state: "planned", counts: { update: 100 } });

    await refuse("OLD.state = 'applying' AND NEW.state <> 'applying'");
    await apply(id);
    await logged(id, tryingAgain, 4);
    expect((await fixture.get(id)).state).toBe("applying");
    await allow();
    expect(await fixture.settled(id)).toMatchObject({ state: "applied", counts: { applied: 100 } });
    expect(await valuesNow()).toEqual(asSnapshot);

    await refuse("OLD.state = 'undoing' AND NEW.state <> 'undoing'");
    await fixture.snapkeep().execute("recoveries.undo", { id, reason: "a test" });
    await logged(id, tryingAgain, 6);
    expect((await fixture.get(id)).state).toBe("undoing");
    await allow();
    expect(await fixture.settled(id)).toMatchObject({ state: "undone", counts: { undone: 100 } });
    const rows = (await fixture.snapkeep().auditRows()).filter((row) => row.action.startsWith("recovery."));
    expect(rows.map(({ action, outcome }) => `${action} ${outcome}`)).toEqual([
      "recovery.plan intent",
      "recovery.plan ok",
      "recovery.apply intent",
      "recovery.apply ok",
      "recovery.undo intent",
      "recovery.undo ok",
    ]);
  });
});

describe("a partial restore that an internal error has interrupted", () => {
  it("gets its results as soon as they can be read, without a restart", async () => {
    const { id } = await fixture.plan([{ prefix: "part/" }]);
    const results = path.join(fixture.snapkeep().dataFolder, "recoveries", `${id}.results`);
    await fixture.proxy.use(
      {
        kind: "at-response-byte",
        atByte: 0,
        run: () => {
          // The process still writes to the open file, but opening it by name finds a folder.
          renameSync(results, `${results}-away`);
          mkdirSync(results);
        },
      },
      { ...writes, times: 1 },
    );
    await apply(id);
    await logged(id, "recovery interrupted; resuming", 2);
    expect((await fixture.get(id)).state).toBe("applying");
    rmdirSync(results);
    renameSync(`${results}-away`, results);
    const row = await fixture.settled(id);
    expect(row).toMatchObject({ state: "applied", counts: { applied: 100, unknown: 0 }, canUndo: true });
    expect(row.outcomeText).toBe("100 of 100 restored. Interrupted by an internal error in Snapkeep.");
    expect(await valuesNow()).toEqual(asSnapshot);
    expect((await fixture.plan([{ prefix: "part/" }])).counts.unchanged).toBe(100);
  });
});
