import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAllowedBackupName } from "#core/backup/self/backup-file-names.ts";
import { readEnv } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { restoreBackup, writeBackup } from "#core/runtime/index.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { makeSmallDisk } from "#testing/faults/small-disk.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRecordsCommand } from "#testing/records-command.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let folder: string;
let file: string;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  folder = makeTempFolder("snapkeep-backup-");
  file = path.join(folder, "snapkeep.tar");
  snapkeep = await start(path.join(folder, "data"));
  await snapkeep.takeIndexed();
  // The stop writes an anchor of the audit log.
  await snapkeep.stop();
  snapkeep = await start(snapkeep.dataFolder);
  await snapkeep.takeIndexed();
});
afterAll(async () => {
  await snapkeep?.stop();
  await consul?.stop();
  removeTempFolder(folder);
});

const start = (dataFolder: string, env: Record<string, string> = {}) =>
  startRuntime({ consulAddress: consul.target().httpAddress, dataFolder, env });
const backup = (dataFolder: string, args: string[], env: Record<string, string> = {}) =>
  runInProcess(dataFolder, ["backup", ...args], env);
/** The options of the command's functions. */
const direct = (dataFolder: string, from: string, more: Record<string, string> = {}) => ({
  env: readEnv({ SNAPKEEP_DATA: dataFolder, ...more }),
  file: from,
  withArchives: true,
  onBytes: () => undefined,
});
/** Files whose checksum differs from the list, found like `sha256sum --check` does. */
const wrongSums = (unpacked: string) =>
  readFileSync(path.join(unpacked, "SHA256SUMS"), "utf8")
    .trim()
    .split("\n")
    .filter((line) => {
      const [sum, name = ""] = line.split("  ");
      return (
        createHash("sha256")
          .update(readFileSync(path.join(unpacked, name)))
          .digest("hex") !== sum
      );
    });

/** The contents of a Snapkeep with this folder, after verifying its audit log. */
async function contentsOf(dataFolder: string, env: Record<string, string> = {}) {
  const other = await start(dataFolder, env);
  try {
    const rows = await other.listRows();
    const chain = await other.execute("audit.verify", {});
    // A missing index has a partial file while it is created.
    await other.runtime.summarize();
    return {
      rows: rows.map(({ id, state }) => [id, state]),
      chain: chain.state,
      files: other.archiveFiles(),
    };
  } finally {
    await other.stop();
  }
}

describe("a backup of a running Snapkeep that takes snapshots", () => {
  it("contains all data at its end, and restores a working data folder", async () => {
    let isOver = false;
    const busy = (async () => {
      for (let at = 0; !isOver; at += 1) {
        await writeKey(consul.target(), `while/${at}`, String(at));
        const { id } = await snapkeep.take();
        // Deletes some that the backup may already contain.
        if (at % 2 === 1) await snapkeep.execute("snapshots.delete", { id });
      }
    })();
    const before = (await snapkeep.listRows()).map(({ id }) => id);
    const done = await (await startRecordsCommand(snapkeep.dataFolder, ["backup", file])).ended;
    isOver = true;
    await busy;
    expect(done).toMatchObject({ code: 0, errors: "" });
    expect(statSync(file).mode & 0o777).toBe(0o600);
    const noted = (await snapkeep.auditRows()).filter(({ action }) => action === "records.backup");
    expect(noted).toMatchObject([
      { outcome: "ok", target: expect.stringMatching(/^database and \d+ archives?$/) },
    ]);
    expect(readdirSync(folder).sort()).toEqual(["data", "snapkeep.tar"]);

    const restored = path.join(folder, "restored");
    expect(await backup(restored, ["--restore", file])).toMatchObject({ code: 0, errors: "" });
    const { rows, chain, files } = await contentsOf(restored);
    expect(chain).toBe("intact");
    expect(rows.map(([id]) => id)).toEqual(expect.arrayContaining(before));
    // Snapshots in progress are cleaned up as after a crash.
    const stored = rows.filter(([, state]) => state === "verified").map(([id]) => `${id}.snap`);
    expect(stored.sort()).toEqual(files);
    expect(rows.filter(([, state]) => state === "corrupt")).toEqual([]);
  });

  it("is a tar that standard tools can open, and whose checksums they can verify", () => {
    const unpacked = path.join(folder, "unpacked");
    mkdirSync(unpacked);
    execFileSync("tar", ["-xf", file, "-C", unpacked]);
    expect(wrongSums(unpacked)).toEqual([]);
    expect(readdirSync(unpacked)).toEqual(
      expect.arrayContaining(["SHA256SUMS", "archives", "audit", "secret.key", "snapkeep.db"]),
    );
  });

  it("leaves out only files that a start creates again", () => {
    const known = /^(snapkeep\.db-(wal|shm)|(instance|backup)\.lock|comparisons|drills|reserve|starts)$/;
    const held = readdirSync(snapkeep.dataFolder).filter(
      (name) =>
        !isAllowedBackupName(name) &&
        !isAllowedBackupName(`${name}/a`) &&
        !isAllowedBackupName(`${name}/checks/a`),
    );
    expect(held.filter((name) => !known.test(name))).toEqual([]);
  });

  it("is small without archives, and uses the existing ones when restored", async () => {
    const small = path.join(folder, "small.tar");
    expect(await backup(snapkeep.dataFolder, [small, "--without-archives"])).toMatchObject({ code: 0 });
    const restored = path.join(folder, "restored-small");
    const archives = path.join(snapkeep.dataFolder, "archives");
    const again = await backup(restored, ["--restore", small, "--without-archives"], {
      SNAPKEEP_ARCHIVES: archives,
    });
    expect(again).toMatchObject({ code: 0 });
    const { rows } = await contentsOf(restored, { SNAPKEEP_ARCHIVES: archives });
    expect(new Set(rows.map(([, state]) => state))).toEqual(new Set(["verified"]));
  });
});

it("says that the backup of a newer version needs that version", async () => {
  const newer = path.join(folder, "newer");
  const tar = path.join(folder, "newer.tar");
  const first = await backup(newer, ["--restore", file]);
  expect(first.out).not.toContain("newer version");
  const database = new Sqlite(path.join(newer, "snapkeep.db"));
  database.exec(
    `INSERT INTO "_prisma_migrations" (id, checksum, migration_name) VALUES ('later', '', '29990101000000_later')`,
  );
  database.close();
  await writeBackup(direct(newer, tar));
  const second = await backup(path.join(folder, "older"), ["--restore", tar]);
  expect(second).toMatchObject({ code: 0, out: expect.stringContaining("Install the newer version first.") });
});

it("if killed in the middle, leaves the earlier backup complete, and the next one removes its leftovers", async () => {
  const target = path.join(folder, "nightly.tar");
  copyFileSync(file, target);
  const earlier = readFileSync(target);
  // Large enough that the backup is still running.
  const large = path.join(snapkeep.dataFolder, "archives", "s-large.snap");
  writeFileSync(large, "");
  truncateSync(large, 1024 ** 3);
  const run = await startRecordsCommand(snapkeep.dataFolder, ["backup", target]);
  const partial = `${target}.partial`;
  await waitFor("some of it to be written", async () =>
    existsSync(partial) && statSync(partial).size > 10_000_000 ? true : null,
  );
  run.child.kill("SIGKILL");
  await run.ended;
  expect(readFileSync(target).equals(earlier)).toBe(true);
  truncateSync(large, 1000);
  chmodSync(partial, 0o644);
  expect(await backup(snapkeep.dataFolder, [target])).toMatchObject({ code: 0 });
  expect(statSync(target).mode & 0o777).toBe(0o600);
  expect(readdirSync(folder).filter((name) => /partial|records/.test(name))).toEqual([]);
  expect(readFileSync(target).equals(earlier)).toBe(false);
});

it("finds the server's archive folder, and never replaces a file that has archives which it lacks", async () => {
  const [data, disk, target] = ["own-disk-data", "own-disk", "own-disk.tar"].map((name) =>
    path.join(folder, name),
  ) as [string, string, string];
  const server = await start(data, { SNAPKEEP_ARCHIVES: disk });
  const [first, second] = [await server.take(), await server.take()];
  await server.stop();
  expect((await backup(data, [target])).out).toContain("database and 2 archives");
  const complete = readFileSync(target);

  renameSync(path.join(disk, `${first.id}.snap`), path.join(disk, "s-unlisted.snap"));
  expect(await backup(data, [target])).toMatchObject({
    code: 1,
    out: expect.stringContaining("was not replaced"),
  });
  expect(existsSync(`${target}.incomplete`)).toBe(true);
  rmSync(path.join(disk, `${second.id}.snap`));
  expect(await backup(data, [target])).toMatchObject({
    code: 2,
    errors: expect.stringContaining("contains none"),
  });
  expect(readFileSync(target).equals(complete)).toBe(true);
});

it("on a full disk it fails with an explanation, and leaves no file", { tags: "linux" }, async () => {
  const disk = path.join(folder, "disk");
  mkdirSync(disk);
  const { startedBy } = await makeSmallDisk(disk, 64 * 1024);
  // The disk is mounted only for this command.
  const listed = [...startedBy, "sh", "-c", '"$@"; code=$?; ls -A "$0"; exit $code', disk];
  const command = await startRecordsCommand(
    snapkeep.dataFolder,
    ["backup", path.join(disk, "a.tar")],
    {},
    listed,
  );
  const { code, out, errors } = await command.ended;
  expect({ code, out }).toEqual({ code: 2, out: "" });
  expect(errors).toMatch(/is full\. Free up space/);
});

describe("a restore refuses the following, and leaves no files", () => {
  const refusal = async (from: string, to = path.join(folder, "refused")) => {
    const errors = await restoreBackup(direct(to, from)).then(
      () => "restored",
      (error: unknown) => (isAppError(error) ? error.userMessage : `fault: ${String(error)}`),
    );
    const left = existsSync(to) ? readdirSync(to, { recursive: true, withFileTypes: true }) : [];
    return { errors, left: left.filter((one) => one.isFile() && one.name !== "instance.lock") };
  };

  it("a folder that has a database", async () => {
    const { errors } = await refusal(file, snapkeep.dataFolder);
    expect(errors).toContain("stop Snapkeep, rename snapkeep.db");
  });

  it("a data folder that can't be created, without blaming the backup", async () => {
    const to = path.join(folder, "no-folder", "data");
    writeFileSync(path.dirname(to), "");
    const { errors } = await refusal(file, to);
    expect(errors).toContain(`Can't open ${to}`);
    expect(errors).not.toMatch(/damaged|^fault/);
  });

  it.each<[string, (copy: string) => void]>([
    ["a file that breaks off", (copy) => truncateSync(copy, statSync(copy).size >> 1)],
    ["a file with a changed byte", (copy) => flipInside(copy)],
    ["what is no backup", (copy) => writeFileSync(copy, "hello ".repeat(1000))],
    ["a tar of something else", (copy) => execFileSync("tar", ["-cf", copy, "-C", "/etc", "hosts"])],
  ])("%s", async (_name, change) => {
    const copy = path.join(folder, "changed.tar");
    copyFileSync(file, copy);
    change(copy);
    const { errors, left } = await refusal(copy);
    expect(errors).toContain("is damaged or isn't a Snapkeep backup");
    expect(left).toEqual([]);
  });
});

function flipInside(copy: string): void {
  const bytes = readFileSync(copy);
  const at = bytes.indexOf("SQLite format 3") + 5_000;
  bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
  writeFileSync(copy, bytes);
}

it("a key in SNAPKEEP_SECRET isn't included, and the restore requires it", async () => {
  const env = { SNAPKEEP_SECRET: noteSecret("a secret that somebody else keeps, long enough") };
  const data = path.join(folder, "with-secret");
  await (await start(data, env)).stop();
  // As created by a first start without the variable.
  appendFileSync(path.join(data, "secret.key"), "another key, which is not that of the records");
  const target = path.join(folder, "secret.tar");
  expect((await writeBackup(direct(data, target, env))).hasKey).toBe(false);
  expect(readFileSync(target).includes(env.SNAPKEEP_SECRET)).toBe(false);
  const restored = path.join(folder, "restored-secret");
  const { out } = await backup(restored, ["--restore", target]);
  expect(out).toContain("Set SNAPKEEP_SECRET to its previous value");
  await expect(start(restored)).rejects.toThrow(/was encrypted with another key/);
  expect((await contentsOf(restored, env)).chain).toBe("intact");
});

it("a restore into a used folder loses no file, even if it is killed after each rename", async () => {
  const data = path.join(folder, "volume");
  const target = path.join(folder, "volume.tar");
  const server = await start(data);
  const { id } = await server.takeIndexed();
  await writeBackup(direct(data, target));
  const later = await server.takeIndexed();
  const log = readFileSync(path.join(data, "snapkeep.db-wal"));
  await server.stop();
  expect(await runInProcess(data, ["key", "rotate"])).toMatchObject({ code: 0 });
  renameSync(path.join(data, "snapkeep.db"), path.join(data, "damaged.db"));
  writeFileSync(path.join(data, "snapkeep.db-wal"), log);
  const checksums = () =>
    readdirSync(data, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) =>
        createHash("sha256")
          .update(readFileSync(path.join(entry.parentPath, entry.name)))
          .digest("hex"),
      );
  const checksumsBefore = checksums();
  const killer = {
    NODE_OPTIONS: `--import=${path.resolve("testing/faults/kill-at-step.ts")}`,
    KILL_FILES: "volume",
    KILL_STATEMENTS: "COMMIT",
    KILL_AT_STEP: "2",
  };
  let kills = 0;
  for (; kills < 10; kills += 1) {
    const { code, errors } = await (await startRecordsCommand(data, ["backup", "--restore", target], killer))
      .ended;
    expect(checksums()).toEqual(expect.arrayContaining(checksumsBefore));
    if (code === 0) break;
    expect(errors).toContain("killed before rename");
  }
  expect(kills).toBeGreaterThanOrEqual(3);
  expect(await contentsOf(data)).toEqual({
    rows: [[id, "verified"]],
    chain: "intact",
    files: [`${id}.snap`, `${later.id}.snap`].sort(),
  });

  rmSync(path.join(data, "snapkeep.db"));
  writeFileSync(path.join(data, "snapkeep.db-wal"), log);
  const { out } = await backup(data, ["--restore", target]);
  expect(out).toMatch(/Moved .* to \S+replaced-\S+: snapkeep.db-wal/);
  expect(out).toContain("The restored history lacks 1 archive from the archive folder.");
}, 300_000);
