import { randomUUID } from "node:crypto";
import { existsSync, symlinkSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Database } from "#core/engine/db/index.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { writeArchive, writeTar } from "#testing/data/archive-writer.ts";
import { writeZip } from "#testing/data/zip-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { databaseUrlOf, isOnPostgresql, openTestDatabase } from "#testing/test-records.ts";

// After exit code 0, users delete the files that they have imported.

let dataFolder: string;
let db: Database;

beforeAll(async () => {
  dataFolder = makeTempFolder("snapkeep-import-");
  db = await openTestDatabase(dataFolder);
  const times = { createdAt: new Date(), updatedAt: new Date() };
  await db.prisma.cluster.create({
    data: { id: "c-prod", name: "prod", source: "console", addressesJson: "[]", ...times },
  });
});
afterAll(() => db.close());

const runImport = (...args: string[]) =>
  runInProcess(dataFolder, ["import", ...args], {
    SNAPKEEP_SECRET: "a key for tests, and for nothing else",
    ...(isOnPostgresql && { SNAPKEEP_DATABASE_URL: databaseUrlOf(dataFolder) }),
  });

const good = writeArchive();
const encrypted = Buffer.from("age-encryption.org/v1\n-> X25519");
const tarOf = (content: Buffer) => writeTar({ members: () => [{ name: "monday", content }] });

it.each<[number, string, Record<string, Buffer | string>]>([
  [0, "an archive and notes", { "a.snap": good, notes: "text" }],
  [0, "an archive that is still being written", { "a.snap.partial": good.subarray(0, 200) }],
  [1, "half an archive", { a: good.subarray(0, -20) }],
  [1, "an encrypted file", { a: encrypted }],
  [1, "an encrypted file in a tar file", { a: tarOf(encrypted) }],
  [1, "half a tar file", { a: tarOf(good).subarray(0, -1_024) }],
  [1, "an archive in a zip file", { a: writeZip({ monday: good }) }],
  [1, "text that is named like an archive", { "a.snap": "Permission denied" }],
  [1, "a zip file that is named like an archive", { "a.snap": writeZip({ notes: "text" }) }],
  [1, "a tar file that is named like an archive", { "a.snap": tarOf(Buffer.from("text")) }],
])("import ends with %i for a folder with %s", async (code, _, files) => {
  expect(await runImport(folderWith(files))).toMatchObject({ code });
});

it("import ends with 1 for a folder with a link to a missing disk", async () => {
  const folder = folderWith({});
  symlinkSync(path.join(folder, "unmounted"), path.join(folder, "older"));
  expect(await runImport(folder)).toMatchObject({ code: 1 });
});

it.each<[number, string, string, Buffer | string]>([
  [0, "an archive, although it is named like a configuration", "a.json", good],
  [1, "no archive", "notes", "text"],
])("import ends with %i for a file that is %s", async (code, _, name, content) => {
  expect(await runImport(path.join(folderWith({ [name]: content }), name))).toMatchObject({ code });
});

it("a file from another archive folder is stored, and only gets the retention of the named cluster", async () => {
  const id = "s-000000000001";
  await runImport(folderWith({ "a.snap": good }));
  await runImport(folderWith({ [`${id}.snap`]: writeArchive({ gzipLevel: 0 }) }), "--cluster", "stage");
  expect(existsSync(path.join(dataFolder, "archives", `${id}.snap`))).toBe(true);
  expect(await db.prisma.snapshot.findUnique({ where: { id } })).toMatchObject({ clusterId: null });
});

it.each([["--dry-run"], ["--reduce-backups"], ["--cluster", " "]])(
  "import stores no archive if it can't follow %s",
  async (...flags) => {
    const before = await db.prisma.snapshot.count();
    const folder = folderWith({ "a.snap": writeArchive({ records: [] }) });
    expect(await runImport(folder, ...flags)).toMatchObject({ code: 2 });
    expect(await db.prisma.snapshot.count()).toBe(before);
  },
);

it.each<[string, { retain: number; flags?: string[]; more?: object }, { code: number; last: number }]>([
  ["keeps more", { retain: 20 }, { code: 0, last: 20 }],
  ["keeps more in a dry run", { retain: 20, flags: ["--dry-run"] }, { code: 0, last: 10 }],
  ["keeps fewer", { retain: 5 }, { code: 1, last: 10 }],
  ["keeps fewer on request", { retain: 5, flags: ["--reduce-backups"] }, { code: 0, last: 5 }],
  [
    "has an unsupported destination",
    { retain: 20, more: { google_storage: { bucket: "b" } } },
    { code: 1, last: 20 },
  ],
])(
  "a cluster that keeps 10 snapshots imports an agent that %s",
  async (_, { retain, flags = [], more }, expected) => {
    const { ports, release } = await reservePorts(1);
    onTestFinished(release);
    const name = randomUUID().slice(0, 8);
    const fileWith = (agent: object) => {
      const text = JSON.stringify({ snapshot_agent: { http_addr: `127.0.0.1:${ports[0]}`, ...agent } });
      return path.join(folderWith({ "agent.json": text }), "agent.json");
    };
    await runImport(fileWith({ snapshot: { retain: 10 } }), "--cluster", name);

    const { code } = await runImport(
      fileWith({ snapshot: { retain }, ...more }),
      "--cluster",
      name,
      ...flags,
    );
    const { id: clusterId } = await db.prisma.cluster.findFirstOrThrow({ where: { name } });
    const { last } = await db.prisma.retention.findFirstOrThrow({ where: { clusterId } });
    expect({ code, last }).toEqual(expected);
  },
);
