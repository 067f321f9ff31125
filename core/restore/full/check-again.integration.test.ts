import { readFileSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { askConsul } from "#testing/consul-http.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";

let fixture: RestoreFixture;

beforeAll(async () => {
  fixture = await openRestoreFixture(async () => undefined);
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

const put = { method: "PUT", path: "/v1/snapshot" };

/** A restore that another server answered with 200 and that Consul hasn't received. */
async function beginUnknown(): Promise<string> {
  await fixture.mark("before");
  await fixture.proxy.use({ kind: "answer-at-once", status: 200, text: "" }, put);
  const row = await fixture.restore();
  expect(row).toMatchObject({
    state: "unknown",
    consulStatus: 200,
    verdict: "safety",
    canCheckAgain: true,
  });
  return row.id;
}

const checkAgain = async (id: string) => {
  await fixture.snapkeep().execute("restores.checkAgain", { id });
  return fixture.ended(id);
};

/** The audit entries of repeated comparisons, with their details. */
async function checksOf(id: string): Promise<string[]> {
  const rows = await fixture.snapkeep().auditRows();
  const own = rows.filter(({ action, targetId }) => action === "restore.check" && targetId === id);
  return own.map(({ outcome }) => outcome);
}

it("an unknown result becomes a success if a later comparison finds the snapshot, and monitoring starts", async () => {
  const id = await beginUnknown();
  // The delayed request reaches Consul later.
  const archive = readFileSync(fixture.snapkeep().archivePath(fixture.snapshotId));
  expect(await askConsul(fixture.consul.primary.target(), "PUT", "/v1/snapshot", archive)).toMatchObject({
    status: 200,
  });
  await waitFor("Consul to lead itself anew", async () =>
    (await fixture.markIn("before")) === null ? true : null,
  );
  const row = await checkAgain(id);
  expect(row).toMatchObject({
    state: "succeeded",
    phase: "watching",
    verdict: "snapshot",
    canCheckAgain: false,
    canReturn: true,
  });
  expect(row.outcomeText).toMatch(
    /^Consul responded with 200, and a new snapshot confirms that dc1 has the restored data/,
  );
  expect(await checksOf(id)).toEqual(["intent", "ok"]);
  // The original result of the restore stays in the log.
  expect((await fixture.auditOf(row)).filter((each) => each.startsWith("restore.run"))).toEqual([
    "restore.run intent",
    "restore.run unknown",
  ]);
});

it("an unchanged unknown result stays unknown, and can be checked again", async () => {
  const id = await beginUnknown();
  expect(await checkAgain(id)).toMatchObject({ state: "unknown", verdict: "safety", canCheckAgain: true });
  expect(await checksOf(id)).toEqual(["intent", "unknown"]);
  expect(await fixture.markIn("before")).toBe("after the snapshot");
});
