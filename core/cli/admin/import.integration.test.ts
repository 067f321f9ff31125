import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { writeTar } from "#testing/data/archive-writer.ts";
import { archiveCases } from "#testing/data/broken-archives.ts";
import { writeZip } from "#testing/data/zip-writer.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { makeFileLimit } from "#testing/faults/small-disk.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { startRecordsCommand } from "#testing/records-command.ts";
import { newDataFolder, startRuntime, storeMark, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically("summaries");

let consul: SingleServer;
/** The archives that remain of the lost Snapkeep. */
let oldArchives: string;
let taken: SnapshotDetail[];
const folders: string[] = [];

beforeAll(async () => {
  consul = await startConsulServer({ acl: true, dev: true });
  await seedWorld({ client: consul.target(), keys: 120, acl: true });
  const old = await startSnapkeep();
  taken = [];
  for (const name of ["one", "two", "three"]) {
    await writeKey(consul.target(), `mark/${name}`, `as of ${name}`);
    taken.push(await old.takeIndexed());
  }
  await old.stop();
  oldArchives = path.join(old.dataFolder, "archives");
});
afterAll(async () => {
  for (const folder of folders) removeTempFolder(folder);
  await consul?.stop();
});

async function startSnapkeep(
  dataFolder = newFolder(newDataFolder()),
  env: Record<string, string> = {},
): Promise<TestRuntime> {
  const { httpAddress } = consul.target();
  return startRuntime({ consulAddress: httpAddress, token: consul.managementToken, dataFolder, env });
}

function newFolder(folder = makeTempFolder("snapkeep-import-")): string {
  folders.push(folder);
  return folder;
}

/** A data folder after a first start. */
async function newRecords(env: Record<string, string> = {}): Promise<string> {
  const fresh = await startSnapkeep(undefined, env);
  await fresh.stop();
  return fresh.dataFolder;
}

const archiveOf = (at: number) => path.join(oldArchives, `${taken[at]?.id}.snap`);
const importFolder = (dataFolder: string, args: string[], env: Record<string, string> = {}) =>
  runInProcess(dataFolder, ["import", ...args], env);

async function rowsOf(dataFolder: string, env: Record<string, string> = {}) {
  const snapkeep = await startSnapkeep(dataFolder, env);
  try {
    const rows = await snapkeep.listRows();
    const details = await Promise.all(rows.map(({ id }) => snapkeep.execute("snapshots.get", { id })));
    return { details, audit: await snapkeep.auditRows(), files: snapkeep.archiveFiles() };
  } finally {
    await snapkeep.stop();
  }
}

const copyTo = (folder: string, name: string, at: number, mode: number): void => {
  copyFileSync(archiveOf(at), path.join(folder, name));
  chmodSync(path.join(folder, name), mode);
};

/** Good archives named by ID and otherwise, a duplicate, damaged ones, and other files. */
function mixedFolder(): string {
  const folder = newFolder();
  copyTo(folder, `${taken[0]?.id}.snap`, 0, 0o600);
  copyTo(folder, "monday.snap", 1, 0o644);
  copyTo(folder, "monday-again.tgz", 1, 0o644);
  copyTo(folder, "2020-04-03_01:02:03.bak", 2, 0o600);
  for (const name of ["one byte short", "a wrong CRC", "nothing"]) {
    const { archive = Buffer.alloc(0) } = archiveCases.find((each) => each.name === name) ?? {};
    writeFileSync(path.join(folder, `${name.replaceAll(" ", "-")}.snap`), archive);
  }
  writeFileSync(path.join(folder, "README.txt"), "not an archive");
  writeFileSync(path.join(folder, "logs.gz"), gzipSync("GET /healthz 200\n"));
  const vaults = archiveCases.find(({ name }) => name === "a snapshot of Vault")?.archive;
  writeFileSync(path.join(folder, "vault.snap"), vaults ?? "");
  mkdirSync(path.join(folder, "folder.snap"));
  symlinkSync("/nowhere", path.join(folder, "dangling.snap"));
  return folder;
}

describe("a folder of good, bad, duplicate and unrelated files", () => {
  let dataFolder: string;
  let folder: string;
  beforeAll(async () => {
    dataFolder = await newRecords();
    folder = mixedFolder();
  });

  it("gives each good archive one row, names the others with their finding, and ends with 1", async () => {
    const { code, out } = await importFolder(dataFolder, [folder, "--cluster", "prod-eu"]);
    expect({ code, out }).toMatchObject({ code: 1 });
    expect(out).toContain(`${taken[0]?.id}.snap: imported as ${taken[0]?.id}, linked\n`);
    expect(out).toMatch(/^2020-04-03_01:02:03\.bak: imported as s-[0-9a-z]{12}, copied$/m);
    expect(out).toMatch(/^monday(-again\.tgz|\.snap): imported as s-[0-9a-z]{12}, copied$/m);
    expect(out).toMatch(/^monday(-again\.tgz|\.snap): skipped, already in the history as s-/m);
    expect(out).toMatch(/^one-byte-short\.snap: skipped, invalid archive\. GZIP_TRUNCATED: /m);
    expect(out).toMatch(/^a-wrong-CRC\.snap: skipped, invalid archive\. GZIP_CRC: /m);
    expect(out).toMatch(/^nothing\.snap: skipped, invalid archive\. EMPTY: /m);
    expect(out).toMatch(/^dangling\.snap: skipped\. Can't read the file: ENOENT/m);
    expect(out).toMatch(/^vault\.snap: skipped, .+ This is a Vault snapshot, not a Consul snapshot\./m);
    expect(out).toMatch(/^README\.txt: ignored\. This isn't a Consul snapshot\.$/m);
    expect(out).toMatch(/^logs\.gz: ignored\. This gzip file isn't a Consul snapshot/m);
    expect(out).toMatch(
      /3 archives imported, 1 already in the history, 4 invalid, 1 unreadable or refused, 2 ignored\.\n$/,
    );
  });

  it("and the row has the data of the archive", async () => {
    const { details, audit, files } = await rowsOf(dataFolder);
    expect(details).toHaveLength(3);
    expect(files).toHaveLength(3);
    for (const old of taken) {
      const found = details.find(({ archiveSha256 }) => archiveSha256 === old.archiveSha256);
      expect(found).toMatchObject({
        state: "verified",
        source: "upload",
        mode: "file",
        clusterName: "prod-eu",
        clusterId: null,
        datacenter: "dc1",
        raftIndex: old.raftIndex,
        records: old.records,
        meta: old.meta,
        consulVersion: old.consulVersion,
        takenAt: old.meta?.createdAt,
        note: expect.stringMatching(/^imported from .+\.(snap|tgz|bak)$/),
        byName: expect.stringMatching(/^command line \(.+\)$/),
      });
    }
    const acts = audit.filter(({ action }) => action === "snapshot.import");
    expect(acts.map(({ outcome, door, actorKind }) => [outcome, door, actorKind])).toEqual(
      [1, 2, 3].map(() => ["ok", "cli", "system"]),
    );
    expect(new Set(acts.map(({ targetId }) => targetId))).toEqual(new Set(details.map(({ id }) => id)));
    for (const { id } of details)
      expect(statSync(path.join(dataFolder, "archives", `${id}.snap`)).mode & 0o777).toBe(0o600);
  });

  it("and its contents can be browsed", async () => {
    const snapkeep = await startSnapkeep(dataFolder);
    const [newest] = await snapkeep.listRows();
    expect(statSync(path.join(dataFolder, "archives", `${newest?.id}.contents`)).size).toBeGreaterThan(0);
    const listed = await snapkeep.execute("contents.children", {
      id: newest?.id ?? "",
      prefix: Buffer.from("mark/").toString("base64url"),
    });
    expect(JSON.stringify(listed)).toContain("three");
    await snapkeep.stop();
  });

  it("a second time adds nothing", async () => {
    const before = await rowsOf(dataFolder);
    const { code, out } = await importFolder(dataFolder, [folder, "--json"]);
    expect(code).toBe(1);
    const outcomes = out
      .trim()
      .split("\n")
      .map((line) => (JSON.parse(line) as { outcome: string }).outcome);
    const count = (wanted: string) => outcomes.filter((one) => one === wanted).length;
    expect([count("bad"), count("known"), count("unreadable"), count("other")]).toEqual([4, 4, 1, 2]);
    expect(outcomes).toHaveLength(11);
    const after = await rowsOf(dataFolder);
    expect(after.files).toEqual(before.files);
    expect(after.details.map(({ id }) => id)).toEqual(before.details.map(({ id }) => id));
    expect(after.audit.filter(({ action }) => action === "snapshot.import")).toHaveLength(3);
  });
});

describe("exit code 0 means that every archive is safe", () => {
  let dataFolder: string;
  beforeAll(async () => {
    dataFolder = await newRecords();
  });
  const bytesOf = (at: number) => readFileSync(archiveOf(at));
  function folderOf(files: Record<string, Buffer | string>): string {
    const folder = newFolder();
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
      writeFileSync(path.join(folder, name), content, { mode: 0o600 });
    }
    return folder;
  }
  const tarOf = (...contents: Buffer[]) =>
    writeTar({ members: () => contents.map((content, at) => ({ name: `${at}.snapshot`, content })) });

  it("in subfolders and wrappers, also if a script later overwrites its file", async () => {
    const folder = folderOf({
      "2026/monday/consul": bytesOf(0),
      "week.tar.gz": gzipSync(tarOf(Buffer.from("notes"), bytesOf(1), gzipSync(bytesOf(2)))),
    });
    symlinkSync(folder, path.join(folder, "2026", "circle"));
    const { code, out } = await importFolder(dataFolder, [folder]);
    expect(out).toMatch(/^2026\/monday\/consul: imported as /m);
    expect(out).toMatch(/^week\.tar\.gz\/2\.snapshot: imported as /m);
    expect(out).toMatch(/^3 archives imported\.$/m);
    expect(code).toBe(0);
    writeFileSync(path.join(folder, "2026/monday/consul"), "the next snapshot");
    const stored = [...out.matchAll(/imported as (\S+),/g)].map(([, id]) =>
      readFileSync(path.join(dataFolder, "archives", `${id}.snap`)),
    );
    expect(stored.sort(Buffer.compare)).toEqual([0, 1, 2].map(bytesOf).sort(Buffer.compare));
    expect(readdirSync(dataFolder)).not.toContain("import.partial");
  });

  it.each<[string, () => Record<string, Buffer | string>, string]>([
    ["an empty folder", () => ({}), "No Consul snapshot found in"],
    ["a folder of other files", () => ({ "README.txt": "x" }), "No Consul snapshot found in"],
    [
      "an unrelated zip file",
      () => ({ a: bytesOf(0), "b.zip": writeZip({ "consul.hcl": "server = true" }) }),
      "b.zip: ignored. This zip file contains no Consul snapshot.",
    ],
  ])("and with a warning for %s", async (_, files, words) => {
    const { code, out, errors } = await importFolder(dataFolder, [folderOf(files())]);
    expect(out + errors).toContain(words);
    expect(code).toBe(0);
  });

  it.each<[string, () => Record<string, Buffer | string>, string, string]>([
    ["a named file without an archive", () => ({ notes: "x" }), "notes", "No Consul snapshot found in"],
    [
      "an archive in a zip file",
      () => ({ a: bytesOf(0), b: writeZip({ monday: bytesOf(1) }) }),
      "",
      "b: skipped. This is a zip file",
    ],
    [
      "an encrypted copy",
      () => ({ a: bytesOf(0), "b.snap.age": "age-encryption.org/v1\n-> X25519" }),
      "",
      "b.snap.age: skipped. This file is encrypted with age",
    ],
    ["half a tar file", () => ({ a: tarOf(bytesOf(0)).subarray(0, -1_024) }), "a", "damaged or incomplete"],
    ["exported keys", () => ({ "kv.json": '[{"key":"a"}]' }), "kv.json", "the output of consul kv export"],
  ])("and not for %s", async (_, files, name, words) => {
    const { code, out, errors } = await importFolder(dataFolder, [path.join(folderOf(files()), name)]);
    expect(out + errors).toContain(words);
    expect(code).toBe(1);
  });

  it("and a wrapped archive that doesn't fit into the data folder isn't called unreadable", {
    tags: "linux",
  }, async () => {
    const bytes = 4 * 1024 * 1024;
    const folder = folderOf({ "a.gz": gzipSync(Buffer.concat([bytesOf(0), Buffer.alloc(bytes)])) });
    const run = await startRecordsCommand(dataFolder, ["import", folder], {}, makeFileLimit(bytes).startedBy);
    expect(await run.ended).toMatchObject({
      code: 2,
      out: "",
      errors: expect.stringContaining("import.partial"),
    });
    expect(readdirSync(dataFolder)).not.toContain("import.partial");
  });

  it("and not if the archive folder isn't the server's, or has lost an archive", async () => {
    const other = { SNAPKEEP_ARCHIVES: newFolder() };
    const fresh = await importFolder(dataFolder, [folderOf({ a: gzipSync(writeTar()) })], other);
    expect(fresh).toMatchObject({ code: 2, errors: expect.stringContaining("contains none of the stored") });
    const file = path.join(newFolder(), "backup.tar");
    expect((await runInProcess(dataFolder, ["backup", file], other)).errors).toContain(
      "contains none of the stored archives",
    );
    expect(readdirSync(path.dirname(file))).toEqual([]);

    const archives = path.join(dataFolder, "archives");
    rmSync(path.join(archives, readdirSync(archives).find((name) => name.endsWith(".snap")) ?? ""));
    const again = await importFolder(dataFolder, [oldArchives]);
    expect(again).toMatchObject({
      code: 1,
      out: expect.stringContaining("the archive folder doesn't have it"),
    });
    const backup = await runInProcess(dataFolder, ["backup", file]);
    expect(backup).toMatchObject({
      code: 1,
      out: expect.stringContaining("is missing 1 archive"),
    });
  });
});

it("importing the archive folder itself keeps every archive in place, under its ID", async () => {
  const archives = newFolder();
  for (const [at, { id }] of taken.entries()) copyTo(archives, `${id}.snap`, at, 0o600);
  const env = { SNAPKEEP_ARCHIVES: archives };
  const dataFolder = await newRecords(env);
  const inodes = () => taken.map(({ id }) => statSync(path.join(archives, `${id}.snap`)).ino);
  const before = inodes();
  const { code, out } = await importFolder(dataFolder, [archives], env);
  expect({ code, out }).toMatchObject({ code: 0 });
  for (const { id } of taken) expect(out).toContain(`${id}.snap: imported as ${id}, left in place\n`);
  expect(inodes()).toEqual(before);
  const { details } = await rowsOf(dataFolder, env);
  expect(details.map(({ id }) => id).sort()).toEqual(taken.map(({ id }) => id).sort());
  expect(details.map(({ clusterName }) => clusterName)).toEqual(["imported", "imported", "imported"]);
  const wanted = taken.flatMap(({ id }) => [`${id}.contents`, `${id}.snap`]).sort();
  expect(readdirSync(archives).sort()).toEqual([storeMark, ...wanted]);
});

describe("killed in the middle", () => {
  it("and run again, it loses nothing and creates no duplicates", async () => {
    const dataFolder = await newRecords();
    const folder = newFolder();
    for (let at = 0; at < 3; at += 1) copyTo(folder, `copy-${at}.snap`, at, at === 1 ? 0o600 : 0o644);
    // Killed at several times, so that later kills hit other steps.
    for (const lines of [0, 1, 2]) {
      const run = await startRecordsCommand(dataFolder, ["import", folder]);
      await waitFor(`${lines} lines, or its end`, async () =>
        run.child.exitCode !== null || run.soFar().split("\n").length > lines ? true : null,
      );
      run.child.kill("SIGKILL");
      await run.ended;
    }
    const { code, out } = await importFolder(dataFolder, [folder]);
    expect({ code, out }).toMatchObject({ code: 0 });
    const { details, files, audit } = await rowsOf(dataFolder);
    expect(details.map(({ archiveSha256 }) => archiveSha256).sort()).toEqual(
      taken.map(({ archiveSha256 }) => archiveSha256).sort(),
    );
    expect(files).toEqual(details.map(({ id }) => `${id}.snap`).sort());
    expect(audit.filter(({ action }) => action === "snapshot.import")).toHaveLength(3);
  });

  it("between the archive and its row, or with half an archive: both are found and finished", async () => {
    const dataFolder = await newRecords();
    const folder = newFolder();
    copyTo(folder, "whole.snap", 0, 0o644);
    copyTo(folder, "half.snap", 1, 0o644);
    const first = await importFolder(dataFolder, [folder, "--json"]);
    const ids = Object.fromEntries(
      first.out
        .trim()
        .split("\n")
        .map((line) => {
          const { file, id } = JSON.parse(line) as { file: string; id: string };
          return [file, id];
        }),
    );
    // The IDs are derived from the contents, so another database gets the same ones.
    const other = await newRecords();
    const archives = path.join(other, "archives");
    mkdirSync(archives, { recursive: true });
    copyFileSync(archiveOf(0), path.join(archives, `${ids["whole.snap"]}.snap`));
    writeFileSync(path.join(archives, `${ids["half.snap"]}.partial`), "half");
    const again = await importFolder(other, [folder]);
    expect(again).toMatchObject({ code: 0 });
    expect(again.out).toContain(`whole.snap: imported as ${ids["whole.snap"]}, left in place\n`);
    expect(again.out).toContain(`half.snap: imported as ${ids["half.snap"]}, copied\n`);
    const { details, files } = await rowsOf(other);
    expect(details.map(({ id }) => `${id}.snap`).sort()).toEqual(files);
    expect(files).toHaveLength(2);
  });
});

it("works beside a server that runs, which shows the rows at once and then compares them", async () => {
  const snapkeep = await startSnapkeep();
  const folder = newFolder();
  copyTo(folder, "a.snap", 0, 0o600);
  copyTo(folder, "b.snap", 1, 0o600);
  const { code } = await importFolder(snapkeep.dataFolder, [folder, "--cluster", "c-environment"]);
  expect(code).toBe(0);
  const row = { state: "verified", datacenter: "dc1" };
  expect(await snapkeep.listRows()).toMatchObject([row, row]);
  const compared = { recordChanges: { removed: expect.any(Number) } };
  await expect.poll(() => snapkeep.listRows()).toMatchObject([compared, row]);
  expect((await snapkeep.execute("audit.verify", {})).state).toBe("intact");
  await snapkeep.stop();
});

// Only root can have files of other users.
it.runIf(process.getuid?.() === 0)(
  "run by root, it creates files that belong to the server's user, who can read them all",
  async () => {
    const user = 12_345;
    const dataFolder = await newRecords();
    const everything = () => readdirSync(dataFolder, { recursive: true, withFileTypes: true });
    for (const { parentPath, name } of everything()) chownSync(path.join(parentPath, name), user, user);
    chownSync(dataFolder, user, user);
    const folder = newFolder();
    copyTo(folder, "linked.snap", 0, 0o600);
    copyTo(folder, "copied.tgz", 1, 0o644);
    expect(await importFolder(dataFolder, [folder])).toMatchObject({ code: 0, errors: "" });
    expect(
      (await (await startRecordsCommand(dataFolder, ["audit", "archive", "--keep-days", "1"])).ended).code,
    ).toBe(0);
    const foreign = everything().filter(
      ({ parentPath, name }) => statSync(path.join(parentPath, name)).uid !== user,
    );
    expect(foreign.map(({ name }) => name)).toEqual([]);
    const { httpAddress } = consul.target();
    const server = await startKillableServer({
      consulAddress: httpAddress,
      token: consul.managementToken,
      dataFolder,
      startedBy: ["setpriv", `--reuid=${user}`, `--regid=${user}`, "--clear-groups"],
    });
    const rows = await server.listRows();
    expect(rows.map(({ state }) => state)).toEqual(["verified", "verified"]);
    await server.stop();
  },
);

it("prints usage errors on stderr, and exits with 2", async () => {
  const dataFolder = await newRecords();
  expect(await importFolder(dataFolder, ["/nowhere"])).toMatchObject({ code: 2, out: "" });
  expect(await importFolder(dataFolder, [])).toMatchObject({ code: 2, out: "" });
  const nowhere = await importFolder(newFolder(), [oldArchives]);
  expect(nowhere).toMatchObject({ code: 2, out: "" });
  expect(nowhere.errors).toContain("No Snapkeep data in");
});

it("a copy keeps the mark in its name", async () => {
  const [dataFolder, folder] = [await newRecords(), newFolder()];
  for (const [at, mark] of ["", "stale-", "safety-"].entries())
    copyTo(folder, `2026-01-01T00-00-0${at}Z-${mark}${taken[at]?.id}.snap`, at, 0o600);
  expect((await importFolder(dataFolder, [folder])).code).toBe(0);
  const { details } = await rowsOf(dataFolder);
  expect(details.reverse().map(({ state, source }) => [state, source])).toEqual([
    ["verified", "upload"],
    ["stale", "upload"],
    ["verified", "safety"],
  ]);
});
