import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

let snapkeep: TestRuntime;
let nowMs = Date.now();
let folder: string;

/** Without a time by default, like archives from some versions of `consul snapshot`. */
const archiveOf = (index: number, id = `2-${index}`) => writeArchive({ meta: { ID: id, Index: index } });
function put(name: string, content: Buffer | string): void {
  const file = path.join(folder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, content);
}
const history = async () => (await snapkeep.execute("snapshots.list", {})).rows;
const copies = async () => (await snapkeep.execute("copies.list", {})).rows;
/** The file exists a moment before the row says so. */
const untilDownloaded = (id: string) =>
  expect
    .poll(() => snapkeep.execute("snapshots.get", { id }))
    .toMatchObject({ awayAt: null, fetching: null });
async function search(): Promise<void> {
  nowMs += 2 * hourMs;
  await snapkeep.runtime.copy();
}

beforeAll(async () => {
  folder = makeTempFolder("snapkeep-found-");
  // These tests don't use Consul.
  snapkeep = await startRuntime({
    consulAddress: "127.0.0.1:1",
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs },
  });
  put("consul-1700000000.snap", archiveOf(100));
  put("agent/weekly.SNAP", archiveOf(200, "2-200-1710000000000"));
  put("latest.snap", archiveOf(300));
  put("cut.snap", archiveOf(400).subarray(0, 300));
  put("readme.txt", "Backups of Consul");
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "old backups",
    adopts: true,
    config: { kind: "folder", path: folder },
  });
  await snapkeep.runtime.copy();
});
afterAll(async () => {
  await snapkeep?.remove();
  removeTempFolder(folder);
});

it("existing archives are added to the history, dated by their contents or name, and stay in place", async () => {
  const rows = await history();
  expect(
    rows.map(({ takenAt, raftIndex, datacenter, state }) => [takenAt, raftIndex, datacenter, state]),
  ).toEqual([
    [expect.any(String), 300, "dc1", "verified"],
    ["2024-03-09T16:00:00.000Z", 200, "dc1", "verified"],
    ["2023-11-14T22:13:20.000Z", 100, "dc1", "verified"],
  ]);
  expect(rows.every(({ awayAt, note }) => awayAt !== null && note?.endsWith(", found in old backups"))).toBe(
    true,
  );
  expect(snapkeep.archiveFiles().filter((name) => name.endsWith(".snap"))).toEqual([]);
  const imports = (await snapkeep.auditRows()).filter(({ action }) => action === "snapshot.import");
  expect(imports).toHaveLength(3);
});

it("an incomplete archive is reported, and read again after it was replaced", async () => {
  const bad = async () => (await copies()).filter(({ state }) => state === "damaged");
  expect(await bad()).toMatchObject([{ text: expect.stringMatching(/^Not a usable snapshot: /) }]);
  put("cut.snap", archiveOf(400));
  await search();
  expect(await bad()).toEqual([]);
  expect((await history()).map(({ raftIndex }) => raftIndex)).toContain(400);
});

it("is downloaded when a user opens it, and removed a day later, while the file stays", async () => {
  const [row] = (await history()).filter(({ raftIndex }) => raftIndex === 100);
  const id = row?.id ?? "";
  await snapkeep.execute("snapshots.fetch", { id });
  await untilDownloaded(id);
  const sha256 = createHash("sha256")
    .update(readFileSync(snapkeep.archivePath(id)))
    .digest("hex");
  expect(sha256).toBe((await snapkeep.execute("snapshots.get", { id })).archiveSha256);
  nowMs += 25 * hourMs;
  await snapkeep.runtime.copy();
  expect(existsSync(snapkeep.archivePath(id))).toBe(false);
  expect(existsSync(path.join(folder, "consul-1700000000.snap"))).toBe(true);
});

it("a renamed archive stays the same snapshot, and an overwritten one becomes a new snapshot", async () => {
  const before = await history();
  renameSync(path.join(folder, "agent/weekly.SNAP"), path.join(folder, "agent/old.snap"));
  put("latest.snap", archiveOf(301));
  utimesSync(path.join(folder, "latest.snap"), new Date(), new Date(Date.now() + 5_000));
  await search();
  const after = await history();
  const idOf = (rows: typeof before, index: number) => rows.find(({ raftIndex }) => raftIndex === index)?.id;
  expect(idOf(after, 200)).toBe(idOf(before, 200));
  expect(after.map(({ raftIndex }) => raftIndex).sort()).toEqual([100, 200, 301, 400]);
});

it("one that was deleted here isn't found again, and can be restored", async () => {
  const [row] = (await history()).filter(({ raftIndex }) => raftIndex === 400);
  await snapkeep.execute("snapshots.delete", { id: row?.id ?? "" });
  await search();
  await search();
  expect((await history()).map(({ raftIndex }) => raftIndex)).not.toContain(400);
  expect(existsSync(path.join(folder, "cut.snap"))).toBe(true);
  const [left] = (await copies()).filter(({ leftAt, state }) => leftAt !== null && state === "good");
  await snapkeep.execute("copies.bringBack", { id: left?.id ?? "" });
  expect((await history()).map(({ raftIndex }) => raftIndex)).toContain(400);
});

it("one that was deleted there leaves the history, and a pinned one is downloaded in time", async () => {
  const [pinned] = (await history()).filter(({ raftIndex }) => raftIndex === 100);
  await snapkeep.execute("snapshots.pin", { id: pinned?.id ?? "", pinned: true });
  await search();
  await untilDownloaded(pinned?.id ?? "");
  rmSync(path.join(folder, "consul-1700000000.snap"));
  rmSync(path.join(folder, "agent"), { recursive: true });
  await search();
  const rows = await history();
  expect(rows.map(({ raftIndex }) => raftIndex).sort()).toEqual([100, 301, 400]);
  const deletes = (await snapkeep.auditRows()).filter(({ action }) => action === "snapshot.delete");
  expect(deletes.at(-1)).toMatchObject({ actorName: "destination", outcome: "ok" });
});

it("an empty folder that had archives counts as a missing disk, and changes nothing", async () => {
  const before = await history();
  renameSync(folder, `${folder}.aside`);
  mkdirSync(folder);
  await search();
  const [destination] = (await snapkeep.execute("copies.destinations", {})).destinations;
  expect(destination?.hold?.text).toMatch(/The folder is empty. Is the disk mounted\?/);
  expect(await history()).toEqual(before);
  rmSync(folder, { recursive: true });
  renameSync(`${folder}.aside`, folder);
  await search();
  expect((await snapkeep.execute("copies.destinations", {})).destinations[0]?.hold).toBeNull();
});

it("archives are recognized by their first bytes, and other files are read only once", async () => {
  put("nightly.snapshot", archiveOf(500));
  put("daily/consul.tgz", archiveOf(600));
  put("backup", archiveOf(700));
  put("packed.gz", gzipSync(archiveOf(800)));
  put("snapkeep-database/files/restores/checks/one", archiveOf(900));
  const notes = path.join(folder, "notes");
  put("notes", "no archive");
  utimesSync(notes, 1_000, 1_000);
  await search();
  put("notes", archiveOf(1_000));
  utimesSync(notes, 1_000, 1_000);
  await search();
  expect((await history()).map(({ raftIndex }) => raftIndex).sort()).toEqual([100, 301, 400, 500, 600, 700]);
  expect((await copies()).filter(({ state }) => state !== "good")).toMatchObject([
    { text: "Not a usable snapshot: packed.gz is a packed file. Add it with snapkeep import." },
  ]);
});
