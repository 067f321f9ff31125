import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Database } from "#core/engine/db/index.ts";
import { runInProcess } from "#testing/command-in-process.ts";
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
  if (isWaiting)
    await snapshot.create({
      data: {
        ...taken,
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
  expect(await run("changes", "--exit-code")).toMatchObject({ code });
});
