import { readFileSync, renameSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { hasArchiveDisk } from "#testing/archive-disk.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";
import { missingArchiveCode } from "../names.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 200 });
  snapkeep = await start();
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

const start = (options: { dataFolder?: string; env?: Record<string, string> } = {}) =>
  startRuntime({
    consulAddress: consul.server.httpAddress,
    archiveChecksEveryMs: 200,
    ...options,
    env: { SNAPKEEP_CHECK_GB_PER_DAY: "50", ...options.env },
  });
async function startAgain(between: () => unknown, env: Record<string, string> = {}): Promise<void> {
  const { dataFolder } = snapkeep;
  await snapkeep.stop();
  await between();
  snapkeep = await start({ dataFolder, env });
}
const forgetCheck = (id: string) =>
  askRecords(
    snapkeep.dataFolder,
    'UPDATE "Snapshot" SET "checkedAt" = NULL WHERE "id" = ? RETURNING "id"',
    id,
  );
/** Takes a snapshot that is due for a check after the next start. */
async function takeUnchecked() {
  await startAgain(() => undefined, { SNAPKEEP_CHECK_GB_PER_DAY: "0" });
  const taken = await snapkeep.takeScheduled();
  await forgetCheck(taken.id);
  return taken;
}
const stateOf = (id: string, wanted: string) =>
  waitFor(`${id} to be ${wanted}`, async () => {
    const row = await snapkeep.execute("snapshots.get", { id });
    return row.state === wanted ? row : null;
  });
const changeByte = (file: string) => {
  const bytes = readFileSync(file);
  const at = Math.floor(bytes.length / 2);
  bytes[at] = (bytes[at] ?? 0) ^ 0xff;
  writeFileSync(file, bytes);
};

it("a truncated archive is shown as corrupt when first used, and as good again once it is complete", async () => {
  const { id } = await snapkeep.takeScheduled();
  const file = snapkeep.archivePath(id);
  const whole = readFileSync(file);
  truncateSync(file, Math.floor(whole.length / 2));
  const preflight = { snapshotId: id, clusterId, datacenter: "dc1" };
  await snapkeep.execute("restores.startPreflight", preflight).catch(() => undefined);
  const row = await stateOf(id, "corrupt");
  // The preflight detects the size, but the background check can be faster.
  expect(row.failureText).toMatch(/has [\d,]+ instead of [\d,]+ bytes|no longer passes verification/);
  const found = (await snapkeep.auditRows()).filter(({ action }) => action === "snapshot.check");
  expect(found).toMatchObject([{ targetId: id, outcome: "failed", actorName: "snapkeep" }]);
  writeFileSync(file, whole);
  await startAgain(() => undefined);
  expect(await stateOf(id, "verified")).toMatchObject({ failureText: null });
});

it("the background check finds a single changed byte, and doesn't read a new archive again", async () => {
  const { id, verifiedAt } = await snapkeep.takeScheduled();
  const other = await takeUnchecked();
  await startAgain(() => changeByte(snapkeep.archivePath(other.id)));
  const row = await stateOf(other.id, "corrupt");
  expect(row.failureText).toMatch(/^The archive no longer passes verification: /);
  expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified", checkedAt: verifiedAt });
});

it("a missing archive holds up no checks, can't be restored, and is good again once it is back", async () => {
  const { id } = await takeUnchecked();
  const file = snapkeep.archivePath(id);
  await startAgain(() => renameSync(file, `${file}.aside`));
  const row = await stateOf(id, "corrupt");
  expect(row).toMatchObject({ failureCode: missingArchiveCode, failureText: "The archive file is missing." });
  const target = { snapshotId: id, clusterId, datacenter: "dc1" };
  expect(await refusal(snapkeep.execute("restores.startPreflight", target))).toBe(
    `not_found: ${id}.snap is missing from the archive folder. If you put it back, Snapkeep verifies it and uses it again.`,
  );
  const { id: later } = await snapkeep.takeScheduled();
  await forgetCheck(later);
  await waitFor("the later one to be read", async () => {
    const { checkedAt } = await snapkeep.execute("snapshots.get", { id: later });
    return checkedAt;
  });
  renameSync(`${file}.aside`, file);
  expect(await stateOf(id, "verified")).toMatchObject({ failureCode: null, failureText: null });
  renameSync(file, `${file}.aside`);
  await snapkeep.execute("restores.startPreflight", target).catch(() => undefined);
  await stateOf(id, "corrupt");
  writeFileSync(file, "something else");
  await waitFor("the damage to be noticed", async () => {
    const { failureCode } = await snapkeep.execute("snapshots.get", { id });
    return failureCode === "archive_invalid" || null;
  });
});

it("an archive that is found while it is copied back is good again once it is complete", async () => {
  const { id } = await snapkeep.takeScheduled();
  const file = snapkeep.archivePath(id);
  const bytes = readFileSync(file);
  await startAgain(() => renameSync(file, `${file}.aside`));
  await stateOf(id, "corrupt");
  writeFileSync(file, bytes.subarray(0, 100));
  await waitFor("the first part to be noticed", async () => {
    const { failureCode } = await snapkeep.execute("snapshots.get", { id });
    return failureCode === "archive_invalid" || null;
  });
  writeFileSync(file, bytes.subarray(100), { flag: "a" });
  expect(await stateOf(id, "verified")).toMatchObject({ failureCode: null, failureText: null });
});

it("a damaged index is created again", async () => {
  const { id } = await takeUnchecked();
  const index = snapkeep.archivePath(id).replace(/\.snap$/, ".contents");
  const intact = readFileSync(index);
  await startAgain(() => changeByte(index));
  await waitFor("the damaged one to go", async () => {
    // The search for losses may have created it again already.
    const bytes = await readFile(index).catch(() => null);
    return bytes === null || bytes.equals(intact) ? true : null;
  });
  expect((await snapkeep.execute("contents.summary", { id })).keys).toBeGreaterThan(0);
  expect(readFileSync(index)).toEqual(intact);
});

it("a missing archive folder leaves the history unchanged, stops new snapshots, and is used again once it is back", async () => {
  const { id } = await snapkeep.takeScheduled();
  const archives = path.join(snapkeep.dataFolder, "archives");
  await startAgain(() => renameSync(archives, `${archives}-away`));
  expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified" });
  expect(await hasArchiveDisk(snapkeep)).toBe(false);
  expect(await refusal(snapkeep.execute("snapshots.take", { clusterId, datacenter: "dc1" }))).toMatch(
    /^storage_failed: The archive folder contains none of the stored archives\. /,
  );
  expect(await refusal(snapkeep.execute("snapshots.download", { id }))).toMatch(
    /^not_found: The archive folder contains none/,
  );
  // Otherwise the row would be gone, and the archive would return with the folder.
  expect(await refusal(snapkeep.execute("snapshots.delete", { id }))).toMatch(
    /^storage_failed: The archive folder/,
  );
  rmSync(archives, { recursive: true, force: true });
  renameSync(`${archives}-away`, archives);
  expect(await snapkeep.takeScheduled()).toMatchObject({ state: "verified" });
  expect(await hasArchiveDisk(snapkeep)).toBe(true);
});

it("after losing the archive folder, the administrator can confirm to start with an empty one", async () => {
  const { id } = await snapkeep.takeScheduled();
  const archives = path.join(snapkeep.dataFolder, "archives");
  await startAgain(() => rmSync(archives, { recursive: true }), { SNAPKEEP_NEW_ARCHIVES: "true" });
  await expect.poll(() => snapkeep.snapshotRow(id)).toMatchObject({ state: "corrupt" });
  expect(await snapkeep.takeScheduled()).toMatchObject({ state: "verified" });
});
