import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { type PartialRestoreSelection, restorableKinds } from "../contract.ts";

let fixture: PartialRestoreFixture;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async () => undefined);
});
afterAll(() => fixture?.close());

/** Every Consul has this token. */
const anonymousId = "00000000-0000-0000-0000-000000000002";

async function snapshotOf(version: string) {
  const file = fileURLToPath(
    new URL(`../../../../testing/consul-snapshots/${version}/full.snap`, import.meta.url),
  );
  const dc = { clusterId, datacenter: "dc1" };
  const id = await uploadArchive(fixture.snapkeep(), readFileSync(file), dc);
  await fixture.snapkeep().waitForSnapshot(id);
  const chosen: PartialRestoreSelection[] = [];
  for (const kind of restorableKinds) {
    const { rows } = await fixture.snapkeep().execute("contents.records", { id, kind, limit: 500 });
    chosen.push(
      ...rows.filter(({ identity }) => identity !== anonymousId).map(({ identity }) => ({ kind, identity })),
    );
  }
  return { chosen, ...partialRestoreWords(() => fixture.snapkeep(), id) };
}

/** Consul rejects these in every version: its own records, a query of a deleted session, and some tokens. */
const neverBack =
  /^(ACL policy (global-management|builtin\/global-read-only)|Config entry bound-api-gateway\/apigw|Prepared query sess-q) is not included|because it (has expired|is from a login)/;

/** Consul added it in a patch release, 1.21.5. */
const lateField = /doesn't support MaxRequestHeadersKB\.$/;

it.each([
  ["1.8.7", 1, 8],
  ["1.21", 1, 21],
  // Apart from `lateField`, this snapshot has nothing that 1.21 rejects.
  ["2.1", 1, 21],
])(
  "every record of Consul %s is restored completely or left out with a reason, and can be undone",
  async (version, major, minor) => {
    const { chosen, ...words } = await snapshotOf(version);
    const plan = await words.plan(chosen);
    expect(plan).toMatchObject({ state: "planned", counts: { update: 0, unchanged: 0 } });
    expect(plan.warnings.filter(({ name }) => name === "dropped_fields")).toEqual([]);
    const leftOut = plan.notes.filter((note) => / is not included/.test(note));
    expect(plan.counts.create + leftOut.length).toBe(chosen.length);

    await words.apply(plan.id);
    const items = await words.items(plan.id);
    const applied = items.filter(({ result }) => result === "applied");
    if (isAtLeast(fixture.consul.server.version, major, minor)) {
      const mayLackLateField = version === "2.1" && !isAtLeast(fixture.consul.server.version, 1, 21, 5);
      const isExpected = (note: string) => neverBack.test(note) || (mayLackLateField && lateField.test(note));
      expect(leftOut.filter((note) => !isExpected(note))).toEqual([]);
      expect(items.filter(({ result }) => result !== "applied")).toEqual([]);
    } else {
      // An older Consul rejects unsupported records and those that depend on them, so no record is restored
      // incompletely.
      expect(leftOut.join()).toMatch(
        /service-defaults\/hdr is not included, because this Consul version doesn't support [A-Z]/,
      );
      expect(applied.length).toBeGreaterThan(0);
      expect(items.filter(({ result }) => result !== "applied" && result !== "refused")).toEqual([]);
    }
    const again = await words.plan(chosen);
    expect(again.counts).toMatchObject({ unchanged: applied.length, update: 0 });

    const undone = await words.undo(plan.id);
    expect(undone).toMatchObject({ state: "undone", counts: { undone: applied.length, undoConflict: 0 } });
    expect((await words.plan(chosen)).counts).toMatchObject({ unchanged: 0, update: 0 });
  },
);
