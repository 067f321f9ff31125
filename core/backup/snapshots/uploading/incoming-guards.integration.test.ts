import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { createAuditService, createSystemSubject } from "#core/platform/audit/index.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { loadCases } from "#testing/data/load-cases.ts";
import { content, daysAgo, type SnapshotChange } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures, type RetentionFixture } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createImporter, type ImportOptions } from "./import.ts";
import { findArchiveDatacenter, uploadContext } from "./upload.ts";

const newFixture = prepareRetentionFixtures();
const id = "s-000000000001";
const name = `${id}.snap`;
const subject = createSystemSubject({
  action: "snapshot.upload",
  by: "snapkeep",
  target: { id, label: name },
});
const origin = { clusterId: "c", clusterName: "prod", byName: "ada", requestId: "r", correlationId: "x" };
const good = writeArchive({ records: [{ type: 0, value: { Node: "a", Address: "a", Datacenter: "dc1" } }] });
const sameBytes = { archiveSha256: createHash("sha256").update(good).digest("hex") };
const takenAt = daysAgo(10);

const sourceOf = (bytes: Buffer) => Readable.from([Buffer.from(bytes)]);
const rowsOf = ({ db }: RetentionFixture) => db.prisma.snapshot.findMany();
const filesOf = ({ folder }: RetentionFixture) =>
  readdirSync(path.join(folder, "archives")).filter((file) => file.includes(id));

const adopt = ({ snapshots }: RetentionFixture, bytes = good) =>
  snapshots.adopt({
    ...origin,
    source: sourceOf(bytes),
    name,
    destinationName: "a",
    foundIn: "a",
    changedAt: daysAgo(0),
    own: { snapshotId: id, takenAt },
    signal: new AbortController().signal,
    subject,
    saveLocation: async () => {},
  });

function upload({ snapshots }: RetentionFixture, bytes = good, change = {}) {
  const context = uploadContext.parse({ ...origin, fileName: name, bytes: bytes.length, ...change });
  return snapshots.receiveUpload(
    { id, context, source: sourceOf(bytes), correlationId: "x", userId: null, reach: null },
    subject,
  );
}

const importerOf = (fixture: RetentionFixture) =>
  createImporter({
    ...fixture,
    archives: fixture.deletion.archives,
    audit: createAuditService({ ...fixture, chainKey: testChainKey }),
    fingerprintKey: testChainKey,
    mayBeNew: false,
    findOtherWriter: async () => null,
    holdEarlier: () => fixture.oldDatabase.markDatabaseOutdated("newer archives"),
  });

function importFile(fixture: RetentionFixture, bytes = good, change: Partial<ImportOptions> = {}) {
  const file = path.join(fixture.folder, "source");
  const cluster = { clusterId: origin.clusterId, clusterName: origin.clusterName };
  const options = {
    ...origin,
    cluster,
    file,
    name,
    isScratch: false,
    isInStore: false,
    onBytes: () => {},
    ...change,
  };
  writeFileSync(options.file, bytes, { mode: 0o600 });
  return importerOf(fixture).importFile(options, subject);
}

const ways = Object.entries({ "a found": adopt, "an uploaded": upload, "an imported": importFile });

it.each(ways)("%s archive that is intact is good", async (_, add) => {
  const fixture = await newFixture();
  await add(fixture);
  expect(await rowsOf(fixture)).toMatchObject([
    { id, state: "verified", mode: "file", loadProblemJson: null },
  ]);
});

const server = { Suffrage: 0, ID: "server-1", Address: "127.0.0.1:8300" };
const meta = { Configuration: { Servers: [server] } };

it.each<[string, object, string, string | null]>([
  ["its servers are known", { findDatacenter: true }, server.ID, "c"],
  ["the sender doesn't ask for that", {}, server.ID, null],
  ["its servers are unknown", { findDatacenter: true }, "server-9", null],
])("an upload without a label gets a label and a pin if %s: %j", async (_, change, ID, clusterId) => {
  const fixture = await newFixture();
  await fixture.addCluster("c");
  const metaJson = JSON.stringify({ Configuration: { Servers: [{ ...server, ID }] } });
  await fixture.addSnapshots({ taken: { clusterId: "c", metaJson } });
  await upload(fixture, writeArchive({ meta }), { ...change, clusterId: null });
  expect(await fixture.snapshots.get(id)).toMatchObject({ clusterId, pinned: clusterId !== null });
});

it.each(ways)("%s archive that is cut off leaves no row and no file", async (_, add) => {
  const fixture = await newFixture();
  const outcome = await refusal(add(fixture, good.subarray(0, -4)));
  expect(outcome).toMatch(add === upload ? /^archive_invalid/ : /^ok$/);
  expect([await rowsOf(fixture), filesOf(fixture)]).toEqual([[], []]);
});

it.each(ways)("%s archive that Consul can't load says so", async (_, add) => {
  const fixture = await newFixture();
  const records = loadCases.flatMap(({ rule, bad }) => (rule === "check-of-missing-service" ? bad : []));
  await add(fixture, writeArchive({ records }));
  expect(await rowsOf(fixture)).toMatchObject([{ loadProblemJson: expect.any(String) }]);
});

it.each<[string, string, boolean, Record<string, SnapshotChange>]>([
  ["a failed snapshot has its ID", "new", true, { [id]: { state: "failed" } }],
  ["a snapshot with other bytes has its ID", "new", false, { [id]: {} }],
  ["another snapshot has its bytes", "known", false, { twin: sameBytes }],
  [
    "its own snapshot is damaged",
    "known",
    true,
    { twin: sameBytes, [id]: { ...sameBytes, state: "corrupt" } },
  ],
])("if %s, a found archive is %s, and has the ID in its name: %s", async (_, kind, hasId, rows) => {
  const fixture = await newFixture();
  await fixture.addSnapshots(rows);
  const snapshot = { ...sameBytes, id: hasId ? id : expect.not.stringContaining(id) };
  expect(await adopt(fixture)).toMatchObject({ kind, snapshot });
  expect(filesOf(fixture).join()).not.toContain("partial");
});

it.each([
  ["its size", true, good],
  ["another size", false, content],
])(
  "adding a found archive keeps an existing file of %s, and uses it as the local archive: %s",
  async (_, isLocal, bytes) => {
    const fixture = await newFixture();
    writeFileSync(fixture.archiveFile(id), bytes);
    await adopt(fixture);
    expect(await rowsOf(fixture)).toMatchObject([{ takenAt, awayAt: isLocal ? null : daysAgo(0) }]);
    expect(readFileSync(fixture.archiveFile(id))).toEqual(bytes);
  },
);

it.each([
  ["longer", "but has more", good.length - 1],
  ["shorter", "was interrupted", good.length + 1],
])("an upload that is %s than announced isn't stored", async (_, reason, bytes) => {
  const fixture = await newFixture();
  expect(await refusal(upload(fixture, good, { bytes }))).toContain(reason);
  expect([await rowsOf(fixture), filesOf(fixture)]).toEqual([[], []]);
});

it("an upload stays in the datacenter for which it was allowed", async () => {
  const fixture = await newFixture();
  await upload(fixture, good, { datacenter: "dc2" });
  expect(await rowsOf(fixture)).toMatchObject([{ datacenter: "dc2" }]);
});

it.each([
  [{ names: ["dc1"], hasMore: false }, "dc1"],
  [{ names: ["dc1", "dc2"], hasMore: false }, null],
  [{ names: ["dc1"], hasMore: true }, null],
])("an archive with the datacenters %j belongs to %s", (datacenters, datacenter) => {
  expect(findArchiveDatacenter(datacenters)).toBe(datacenter);
});

it.each<[string, string | RegExp, SnapshotChange, boolean]>([
  ["the same archive", /^ok$/, sameBytes, true],
  ["the same archive as a copy", /^ok$/, { ...sameBytes, awayAt: takenAt }, false],
  ["lost the same archive", "folder doesn't have it", sameBytes, false],
  ["its archives in another folder", "contains none", {}, false],
])("if the history has %s, an import adds nothing and gets %s", async (_, outcome, row, hasFile) => {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: row });
  if (!hasFile) await fixture.local.remove("s");
  expect(await refusal(importFile(fixture))).toMatch(outcome);
  expect(await rowsOf(fixture)).toMatchObject([{ id: "s" }]);
});

it.each([
  ["the same bytes", [good], good],
  ["other bytes", [content, good], content],
])("an import keeps an unlisted archive with its ID and %s", async (_, stored, bytes) => {
  const fixture = await newFixture();
  writeFileSync(fixture.archiveFile(id), bytes);
  await importFile(fixture);
  expect((await fixture.archives()).map((one) => readFileSync(fixture.archiveFile(one)))).toEqual(stored);
});

it("an import doesn't take the ID of a snapshot that only has copies", async () => {
  const fixture = await newFixture();
  await fixture.addSnapshots({ [id]: { awayAt: takenAt } });
  expect(await importFile(fixture)).toMatchObject({ kind: "imported", id: expect.not.stringContaining(id) });
});

it.each([
  [id, "left"],
  ["monday", "copied"],
])("the file %s.snap in the archive folder is %s, and never linked", async (stem, how) => {
  const fixture = await newFixture();
  const file = fixture.archiveFile(stem);
  expect(await importFile(fixture, good, { file, name: `${stem}.snap`, isInStore: true })).toMatchObject({
    how,
  });
  expect(readFileSync(file)).toEqual(good);
});

it("a file that changes during its import isn't stored", async () => {
  const fixture = await newFixture();
  const file = path.join(fixture.folder, "changing");
  fixture.disk.stat = (...given) => {
    writeFileSync(file, writeArchive());
    return fixture.local.stat(...given);
  };
  expect(await refusal(importFile(fixture, good, { file }))).toContain("changed during the import");
  expect([await rowsOf(fixture), filesOf(fixture)]).toEqual([[], []]);
});

it("the cleanup of imports keeps the index of a snapshot that only has copies", async () => {
  const fixture = await newFixture();
  await adopt(fixture);
  await importerOf(fixture).removePartials();
  expect(await fixture.local.stat(id, "contents")).not.toBeNull();
});
