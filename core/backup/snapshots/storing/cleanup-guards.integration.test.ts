import { expect, it } from "vitest";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures, type RetentionFixture } from "#testing/fixtures/retention-fixture.ts";

type Event = Step<RetentionFixture>;
const newFixture = prepareRetentionFixtures();
const fail = () => Promise.reject(new Error("EIO"));

const round: Event = ({ snapshots }) => snapshots.cleanUp();
const start: Event = ({ snapshots }) => snapshots.cleanUpAfterCrash();
const diskFails: Event = ({ disk }) => Object.assign(disk, { remove: fail });
const diskWorks: Event = ({ disk, local }) => Object.assign(disk, { remove: local.remove });
const failedDeletion = inTurn<RetentionFixture>(
  diskFails,
  ({ snapshots }) => expect(snapshots.remove("s")).rejects.toThrow("EIO"),
  diskWorks,
);
const taking: Event = ({ setSnapshot }) => setSnapshot("s", { state: "taking" });

it.each<[string, Event[], string | undefined, string[]]>([
  ["a deletion that failed", [failedDeletion, round, round], undefined, []],
  [
    "a deletion that failed twice",
    [failedDeletion, diskFails, round, round, diskWorks, round],
    undefined,
    [],
  ],
  ["a deletion that may still be running", [failedDeletion, round], "deleting", ["s"]],
  [
    "a broken archive that the start couldn't remove",
    [taking, diskFails, start, round, diskWorks, round],
    "failed",
    [],
  ],
  ["a snapshot that is being taken", [start, taking, round, round], "taking", ["s"]],
  ["a good snapshot", [start, round, round], "verified", ["s"]],
])("the cleanup leaves the right row and archive after %s", async (_, events, state, archives) => {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: {} });
  await inTurn(...events)(fixture);
  expect((await fixture.db.prisma.snapshot.findFirst())?.state).toBe(state);
  expect(await fixture.archives()).toEqual(archives);
});

it("the audit log says that a failed deletion was finished after all", async () => {
  const fixture = await newFixture();
  const where = { action: "snapshot.delete", targetId: "s", outcome: "ok" } as const;
  const before = await fixture.db.prisma.auditEntry.count({ where });
  await fixture.addSnapshots({ s: {} });
  await inTurn(failedDeletion, round, round)(fixture);
  expect(await fixture.db.prisma.auditEntry.count({ where })).toBe(before + 1);
});

it.each([
  ["before", true],
  ["after", false],
])("an archive whose removal fails %s its file is gone counts as local: %s", async (_, isLocal) => {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: {} });
  await fixture.addDestinations({ a: {} });
  await fixture.addCopies({ "s@a": {} });
  await fixture.read("s@a");
  fixture.disk.remove = isLocal ? fail : (id) => fixture.local.remove(id).then(fail);
  await expect(fixture.snapshots.removeLocalArchive(await fixture.copy("s@a"))).rejects.toThrow("EIO");
  expect(await fixture.db.prisma.snapshot.count({ where: { awayAt: null } })).toBe(Number(isLocal));
});
