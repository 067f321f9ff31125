import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Database } from "#core/engine/db/index.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { databaseUrlOf, isOnPostgresql, openTestDatabase } from "#testing/test-records.ts";

let folder: string;
let db: Database;

beforeAll(async () => {
  folder = makeTempFolder("snapkeep-commands-");
  db = await openTestDatabase(folder);
  const times = { createdAt: new Date(), updatedAt: new Date() };
  for (const name of ["prod", "stage"])
    await db.prisma.cluster.create({
      data: { id: `c-${name}`, name, source: "console", addressesJson: "[]", ...times },
    });
});
afterAll(() => db.close());

const run = (...args: string[]) =>
  runInProcess(folder, args, {
    SNAPKEEP_SECRET: "a key for tests, and for nothing else",
    ...(isOnPostgresql && { SNAPKEEP_DATABASE_URL: databaseUrlOf(folder) }),
  });
const createToken = (...flags: string[]) =>
  run("token", "create", "--name", randomUUID(), "--role", "viewer", "--json", ...flags);

it("a token only gets the named datacenter, and expires", async () => {
  const { out } = await createToken("--cluster", "stage", "--datacenter", "dc2");
  expect(JSON.parse(out).token).toMatchObject({
    grants: [{ role: "viewer", clusterId: "c-stage", datacenter: "dc2" }],
    expiresAt: expect.any(String),
  });
});

it.each([
  [["--datacenter", "dc2"], "requires --cluster"],
  [["--days", "1", "--never"], "not both"],
])("the flags %j create no token", async (flags, words) => {
  expect(await createToken(...flags)).toMatchObject({
    code: 2,
    out: "",
    errors: expect.stringContaining(words),
  });
});

it("an unknown name revokes no token", async () => {
  await createToken();
  expect((await run("token", "revoke", "unknown")).errors).toContain("No token with");
});

it("a user has no break-glass account without the flag, and another name doesn't reset it", async () => {
  const name = randomUUID().slice(0, 8);
  await run("user", "create", name, "--role", "administrator");
  expect(JSON.parse((await run("user", "list", "--json")).out)).toContainEqual(
    expect.objectContaining({ name, breakGlass: false }),
  );
  expect((await run("user", "reset", "unknown")).errors).toContain("No user named");
});

it("the verification of a damaged audit file fails", async () => {
  const file = path.join(folder, "damaged.jsonl.gz");
  writeFileSync(file, "half");
  expect(await run("audit", "verify", file)).toMatchObject({
    code: 1,
    out: expect.stringContaining("broken"),
  });
});

const createSnapshot = (now: Date) =>
  db.prisma.snapshot.create({
    data: {
      clusterId: "c-prod",
      datacenter: "dc1",
      takenAt: now,
      id: "s-3",
      clusterName: "prod",
      state: "verified",
      source: "manual",
      mode: "consistent",
      startedAt: now,
      seenAt: now,
      byName: "ada",
      requestId: "req-1",
      correlationId: "x-1",
      requestLine: "",
    },
  });

it.each<[number, string, { counts?: object; isWaiting?: true }]>([
  [0, "nothing has changed", {}],
  [1, "a key was added", { counts: { added: 1 } }],
  [1, "a key was changed", { counts: { changed: 1 } }],
  [1, "a key was removed", { counts: { removed: 1 } }],
  [1, "a snapshot hasn't been compared yet", { isWaiting: true }],
])("changes --exit-code ends with %i if %s", async (code, _, { counts, isWaiting }) => {
  const { snapshot, snapshotChange } = db.prisma;
  onTestFinished(async () => {
    await snapshotChange.deleteMany();
    await snapshot.deleteMany();
  });
  const now = new Date();
  const taken = { clusterId: "c-prod", datacenter: "dc1", takenAt: now };
  const keys = { kind: "kv", before: 9, after: 9, added: 0, changed: 0, removed: 0, churn: 0, ...counts };
  await snapshotChange.create({
    data: {
      ...taken,
      id: "s-2",
      beforeId: "s-1",
      beforeAt: now,
      kindsJson: JSON.stringify([keys]),
      mostlyInJson: "[]",
      removedFromJson: "[]",
    },
  });
  if (isWaiting) await createSnapshot(now);
  expect(await run("changes", "--exit-code")).toMatchObject({ code });
});

// The data folder is empty, so a command that continues fails with other words.
it.each([
  ["key show", "Use key rotate."],
  ["key rotate my-new-key", "takes no arguments"],
  ["destination remove disk", "Use destination list or confirm."],
  ["destination confirm old disk", "Too many arguments"],
  ["records --to other.db", "Enter the database"],
  ["records back", "Too many arguments"],
  ["release s-1 --yes", "Too many arguments"],
  ["evidence prod", "Too many arguments"],
  ["backup DATA/a.tar DATA/b.tar", "Too many arguments"],
  ["backup DATA/a.tar --rehearsal", "only works with --restore"],
  ["backup DATA --at 2026-01-01", "only work with --restore and a destination"],
  ["backup --restore DATA --prefix consul", "--prefix only works with --restore and a bucket or container"],
  ["backup --restore DATA --addressing-style path", "only works with --restore and a bucket"],
  ["backup --restore DATA/a.tar --at 2026-01-01", "only work with --restore and a destination"],
  ["backup --restore DATA/a.tar --installation 1f2e3d4c", "only work with --restore and a destination"],
])("%s is a usage error, and writes nothing", async (line, words) => {
  const empty = folderWith({});
  const args = line.split(" ").map((word) => word.replace("DATA", empty));
  expect(await runInProcess(empty, args)).toMatchObject({ code: 2, errors: expect.stringContaining(words) });
  expect(readdirSync(empty)).toEqual([]);
});

it.each([
  ["--cluster unknown", "No cluster named unknown."],
  ["--from yesterday", "--from: "],
])("evidence %s writes no report", async (flags, words) => {
  expect(await run("evidence", ...flags.split(" "))).toMatchObject({
    code: 2,
    out: "",
    errors: expect.stringContaining(words),
  });
});

it.each([
  ["prod", true],
  ["stage", false],
])("evidence for %s counts a snapshot of prod: %s", async (cluster, isCounted) => {
  const { id } = await createSnapshot(new Date("2026-01-01T12:00:00Z"));
  onTestFinished(async () => void (await db.prisma.snapshot.delete({ where: { id } })));
  const { code, out } = await run(
    "evidence",
    `--cluster=${cluster}`,
    "--from=2026-01-01",
    "--to=2026-01-01",
    "--json",
  );
  expect([code, out.includes('"dc1"')]).toEqual([0, isCounted]);
});

it("release reports no release if nothing is kept", async () => {
  expect(JSON.parse((await run("release", "--yes", "--json")).out)).toMatchObject({ isReleased: false });
});

it.each([
  [0, "only a warning", []],
  [1, "a fault before that warning", ["The disk is full."]],
])("doctor ends with %i if it finds %s", async (code, _, faults) => {
  // The server's readiness needs a build, so this listener sends it.
  const server = createServer((_request, response) => response.end(JSON.stringify({ version: "1", faults })));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const env = { SNAPKEEP_HOST: "127.0.0.1", SNAPKEEP_PORT: String((server.address() as AddressInfo).port) };
  expect(await runInProcess(folderWith({}), ["doctor"], env)).toMatchObject({
    code,
    out: expect.stringContaining("! database"),
  });
});

it("a role for a datacenter that its cluster doesn't have comes with a warning", async () => {
  const now = new Date();
  const dc1 = { clusterId: "c-stage", clusterName: "stage", datacenter: "dc1" };
  await db.prisma.snapshot.create({
    data: {
      id: "s-stage",
      mode: "consistent",
      correlationId: "x-2",
      ...dc1,
      state: "verified",
      source: "manual",
      byName: "ada",
      takenAt: now,
      startedAt: now,
    },
  });
  expect((await createToken("--cluster", "stage", "--datacenter", "dc1")).errors).not.toContain(
    "no datacenter",
  );
  expect(await createToken("--cluster", "stage", "--datacenter", "cd1")).toMatchObject({
    code: 0,
    errors: expect.stringContaining(
      "stage has no datacenter named cd1, so the role allows nothing yet. Datacenters: dc1.",
    ),
  });
});
