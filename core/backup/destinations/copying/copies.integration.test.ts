import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Decrypter } from "age-encryption";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import type { CopyPage, SaveDestinationInput } from "../contract.ts";
import { markerName } from "../ownership/marker.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let nowMs: number;
/** By how much the wall clock is set wrong. */
let wrongMs: number;
let folder: string;
/** Runs once, when an archive is opened to copy it. */
let whileOpening: (() => void) | null;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
beforeEach(async () => {
  folder = makeTempFolder("snapkeep-copies-");
  nowMs = Date.parse("2027-03-01T12:00:00Z");
  wrongMs = 0;
  whileOpening = null;
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    clock: { nowMs: () => nowMs + wrongMs, monotonicMs: () => performance.now() + nowMs },
    aroundStore: (store) => ({
      ...store,
      open: (...which) => {
        whileOpening?.();
        whileOpening = null;
        return store.open(...which);
      },
    }),
  });
});
afterEach(async () => {
  await snapkeep.remove();
  removeTempFolder(folder);
});
afterAll(() => consul?.stop());

const copies = async (): Promise<CopyPage["rows"]> => (await snapkeep.execute("copies.list", {})).rows;
const add = async (config: SaveDestinationInput["config"]): Promise<string> =>
  (await snapkeep.execute("copies.saveDestination", { encryption: "none", name: "second", config })).id;
const sha256 = (bytes: Buffer): string => createHash("sha256").update(bytes).digest("hex");
/** The only file in a folder, except for Snapkeep's marker. */
function onlyFile(root: string): string {
  const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter(
    (one) => one.isFile() && one.name !== markerName,
  );
  expect(files).toHaveLength(1);
  return path.join(files[0]?.parentPath ?? "", files[0]?.name ?? "");
}

describe("a folder", () => {
  it("whose disk is unmounted while a copy begins doesn't count as having it", async () => {
    await snapkeep.takeIndexed();
    nowMs += 1_000;
    const id = await add({ kind: "folder", path: folder });
    await snapkeep.runtime.copy();
    const disk = `${folder}-disk`;
    whileOpening = () => {
      renameSync(folder, disk);
      mkdirSync(folder);
    };
    try {
      await snapkeep.execute("copies.copyOlder", { id });
      await snapkeep.runtime.copy();
      expect(whileOpening).toBeNull();
      expect(await copies()).toMatchObject([{ state: "waiting" }]);
      const { destinations } = await snapkeep.execute("copies.destinations", {});
      expect(destinations).toMatchObject([{ hold: { reason: "missing" }, counts: { good: 0 } }]);

      rmSync(folder, { recursive: true });
      renameSync(disk, folder);
      await snapkeep.runtime.copy();
      expect(await copies()).toMatchObject([{ state: "good" }]);
      expect(onlyFile(folder)).toMatch(/\.snap$/);
    } finally {
      rmSync(disk, { recursive: true, force: true });
    }
  });

  it("gets a copy of every new snapshot, with a readable name, but none of older ones", async () => {
    await snapkeep.takeIndexed();
    nowMs += 1_000;
    const id = await add({ kind: "folder", path: folder });
    const taken = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ snapshotId: taken.id, state: "good", leftAt: null }]);
    const file = onlyFile(folder);
    expect(path.relative(folder, file)).toBe(`default/dc1/2027-03-01T12-00-01Z-${taken.id}.snap`);
    expect(sha256(readFileSync(file))).toBe(taken.archiveSha256);
    await snapkeep.execute("copies.copyOlder", { id });
    await snapkeep.runtime.copy();
    expect(await copies()).toHaveLength(2);
    const { destinations } = await snapkeep.execute("copies.destinations", {});
    expect(destinations).toMatchObject([
      { place: folder, counts: { good: 2, waiting: 0, bad: 0 }, fault: null },
    ]);
  });

  it("gets only the latest existing snapshot on request, and none of another datacenter", async () => {
    await snapkeep.takeIndexed();
    nowMs += 1_000;
    const latest = await snapkeep.takeIndexed();
    nowMs += 1_000;
    const id = await add({ kind: "folder", path: folder });
    const copyLatestOf = async (datacenter: string) => {
      await snapkeep.execute("copies.saveDestination", {
        id,
        name: "disk",
        clusterId: latest.clusterId,
        datacenter,
      });
      await snapkeep.execute("copies.copyOlder", { id, onlyLatest: true });
      await snapkeep.runtime.copy();
      return copies();
    };
    expect(await copyLatestOf("dc2")).toEqual([]);
    expect(await copyLatestOf("dc1")).toMatchObject([{ snapshotId: latest.id, state: "good" }]);
    expect(await copyLatestOf("dc1")).toHaveLength(1);
  });

  it("gets a copy of a snapshot taken after the clock was set back", async () => {
    await add({ kind: "folder", path: folder });
    wrongMs = -100 * dayMs;
    const { id } = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ snapshotId: id, state: "good" }]);
  });

  it("that isn't mounted doesn't stop snapshots, is reported, and gets its copies once it is mounted", async () => {
    const away = path.join(folder, "mount");
    const id = await add({ kind: "folder", path: away });
    expect((await snapkeep.takeIndexed()).state).toBe("verified");
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([
      { state: "waiting", text: expect.stringContaining("Check that it is mounted.") },
    ]);
    await expect(snapkeep.execute("copies.test", { id })).rejects.toThrow(/Check that it is mounted/);
    mkdirSync(away);
    await snapkeep.execute("copies.test", { id });
    expect(readdirSync(away)).toEqual([]);
    nowMs += 60_000;
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ state: "good", text: null }]);
  });

  it("whose copy is damaged later finds that at the next check, and repairs it from the archive", async () => {
    await add({ kind: "folder", path: folder });
    const { archiveSha256 } = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    const file = onlyFile(folder);
    writeFileSync(file, readFileSync(file).reverse());
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ state: "good" }]);
    nowMs += 31 * dayMs;
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ state: "damaged", text: "The copy was changed." }]);
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ state: "good" }]);
    expect(sha256(readFileSync(file))).toBe(archiveSha256);
  });

  it("repairs a missing archive here", async () => {
    await add({ kind: "folder", path: folder });
    const { id, archiveSha256 } = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    rmSync(snapkeep.archivePath(id));
    await snapkeep.execute("snapshots.archive", { id });
    expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified", awayAt: expect.any(String) });
    await snapkeep.runtime.copy();
    expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified", awayAt: null });
    expect(sha256(readFileSync(snapkeep.archivePath(id)))).toBe(archiveSha256);
  });

  it("keeps a deleted snapshot for a month, from which it can be brought back", async () => {
    await add({ kind: "folder", path: folder });
    const { id, archiveSha256 } = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    await snapkeep.execute("snapshots.delete", { id });
    await snapkeep.runtime.copy();
    const [copy] = await copies();
    expect(copy?.leftAt).not.toBeNull();
    const { snapshotId } = await snapkeep.execute("copies.bringBack", { id: copy?.id ?? "" });
    expect(await snapkeep.snapshotRow(snapshotId)).toMatchObject({
      state: "verified",
      archiveSha256,
      datacenter: "dc1",
      pinned: true,
    });
    nowMs += 31 * dayMs;
    // The latest good copy of a datacenter always stays.
    await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    nowMs += dayMs;
    await snapkeep.runtime.copy();
    expect((await copies()).filter((one) => one.snapshotId === id)).toEqual([]);
  });

  it("gets its copy again if that was renamed", async () => {
    await add({ kind: "folder", path: folder });
    await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    const file = onlyFile(folder);
    renameSync(file, `${file}.moved`);
    nowMs += 31 * dayMs;
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ state: "good" }]);
    expect(readFileSync(file)).toEqual(readFileSync(`${file}.moved`));
  });
});

describe("encryption", () => {
  it("is on once the kit's key was entered; a copy can then be read with only that key and consul", async () => {
    const id = await add({ kind: "folder", path: folder });
    const { archiveSha256 } = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    const clear = onlyFile(folder);
    const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
    await expect(
      snapkeep.execute("copies.confirmKeys", { id, recoveryKey: "AGE-SECRET-KEY-1NO" }),
    ).rejects.toThrow(/not the key from the recovery kit/);
    await snapkeep.runtime.copy();
    expect(onlyFile(folder)).toBe(clear);
    await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
    await snapkeep.runtime.copy();
    // The unencrypted copy was removed.
    expect(onlyFile(folder)).toBe(`${clear}.age`);
    expect(await copies()).toMatchObject([{ state: "good" }]);
    const decrypter = new Decrypter();
    decrypter.addIdentity(recoveryKey);
    const opened = Buffer.from(await decrypter.decrypt(readFileSync(`${clear}.age`)));
    expect(sha256(opened)).toBe(archiveSha256);
    const file = path.join(folder, "opened.snap");
    writeFileSync(file, opened);
    expect(await runConsul(["snapshot", "inspect", file])).toContain("Index        ");
    rmSync(file);
    const { destinations } = await snapkeep.execute("copies.destinations", {});
    expect(destinations).toMatchObject([{ isSealed: true }]);
    expect(JSON.stringify(await snapkeep.auditRows())).not.toContain(recoveryKey);
  });

  it("with new keys, earlier copies still repair an archive", async () => {
    const id = await add({ kind: "folder", path: folder });
    const encrypt = async () => {
      const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
      await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
    };
    await encrypt();
    const taken = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    await encrypt();
    rmSync(snapkeep.archivePath(taken.id));
    await snapkeep.execute("snapshots.archive", { id: taken.id });
    await snapkeep.runtime.copy();
    expect(sha256(readFileSync(snapkeep.archivePath(taken.id)))).toBe(taken.archiveSha256);
  });
});

describe("a bucket", () => {
  let s3: S3Server;
  beforeAll(async () => {
    s3 = await startS3Server();
    await s3.createBucket("consul-backups");
  });
  afterAll(() => s3?.stop());
  const config = (change: object = {}) => ({
    kind: "s3" as const,
    bucket: "consul-backups",
    endpoint: s3.endpoint,
    accessKeyId: s3.accessKeyId,
    secretAccessKey: s3.secretAccessKey,
    ...change,
  });

  it("gets verified copies, from which archives can be downloaded", async () => {
    const id = await add(config());
    await snapkeep.execute("copies.test", { id });
    const taken = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ snapshotId: taken.id, state: "good", text: null }]);
    rmSync(snapkeep.archivePath(taken.id));
    await snapkeep.execute("snapshots.archive", { id: taken.id });
    await snapkeep.runtime.copy();
    expect(sha256(readFileSync(snapkeep.archivePath(taken.id)))).toBe(taken.archiveSha256);
  });

  it("locks copies for the configured time, and shows the same end as the bucket", async () => {
    nowMs = Date.now();
    await s3.createBucket("locked-backups", { isLocked: true });
    const clear = await add(config({ prefix: "unlocked/", lockDays: 60 }));
    await expect(snapkeep.execute("copies.test", { id: clear })).rejects.toThrow(/has no Object Lock/);
    await snapkeep.execute("copies.removeDestination", { id: clear });
    const id = await add(config({ bucket: "locked-backups", lockDays: 60 }));
    await snapkeep.execute("copies.test", { id });
    const taken = await snapkeep.takeIndexed();
    await snapkeep.runtime.copy();
    const [copy] = await copies();
    expect((Date.parse(copy?.lockedUntil ?? "") - Date.now()) / dayMs).toBeCloseTo(60, 1);
    // Deletes everything, here and in the bucket.
    await s3.hide("locked-backups", ".snap");
    rmSync(snapkeep.archivePath(taken.id));
    await snapkeep.execute("snapshots.archive", { id: taken.id });
    await snapkeep.runtime.copy();
    expect(sha256(readFileSync(snapkeep.archivePath(taken.id)))).toBe(taken.archiveSha256);
    // The snapshot is deleted and the retention period over, but the copy is still locked.
    await snapkeep.execute("snapshots.delete", { id: taken.id });
    await snapkeep.runtime.copy();
    nowMs += 31 * dayMs;
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ snapshotId: taken.id, state: "good" }]);
    // Even if the clock is wrong, the copy stays, because the bucket refuses to delete it.
    nowMs += 60 * dayMs;
    await snapkeep.runtime.copy();
    expect(await copies()).toMatchObject([{ snapshotId: taken.id, state: "good" }]);
  });

  it.each([
    [{ bucket: "nobody-has-this" }, /The bucket doesn't exist/],
    [{ secretAccessKey: "wrong" }, /secret key is wrong/],
    [{ accessKeyId: "nobody" }, /access key/i],
  ])("that can't be used says why: %o", async (change, words) => {
    const id = await add(config(change));
    await expect(snapkeep.execute("copies.test", { id })).rejects.toThrow(words);
  });

  it.each([
    ["has a folder", (url: string) => `${url}/consul-backups/prod`, /Can't list .* If the endpoint contains/],
    ["lacks its http://", (url: string) => new URL(url).host, /This port doesn't use TLS/],
  ])("whose endpoint %s fails its test, and says why", async (_, typed, words) => {
    const tried = { name: "far", config: config({ endpoint: typed(s3.endpoint) }) };
    await expect(snapkeep.execute("copies.tryDestination", tried)).rejects.toThrow(words);
  });
});
