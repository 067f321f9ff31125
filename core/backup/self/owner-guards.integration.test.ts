import { expect, it } from "vitest";
import { writeSetting } from "#core/engine/db/index.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures, type RetentionFixture } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { isLastPartKnown, noteLastPart } from "./last-part.ts";
import { isOwnSeries, readOrCreateSeriesOwner } from "./owner.ts";
import { toPartObjectName } from "./series.ts";

const newFixture = prepareRetentionFixtures();
const ownerOf = (r: RetentionFixture) =>
  readOrCreateSeriesOwner({ ...r, store: r.copies, hasBackups: async () => true });
const restore: Step<RetentionFixture> = (r) =>
  r.oldDatabase.markDatabaseOutdated("restored").then(() => ownerOf(r));
const release: Step<RetentionFixture> = (r) => refusal(r.oldDatabase.releaseKeptSnapshots(r.db.prisma));

it.each<[string, boolean, Step<RetentionFixture>[]]>([
  ["nothing has happened", true, []],
  ["the database was restored", false, [restore]],
  ["an administrator has released the earlier snapshots since", true, [restore, release]],
  ["the stored owner is unreadable", false, [(r) => writeSetting(r.db.prisma, "backup.owner", "{")]],
])("if %s, an instance can delete its earlier series: %s", async (_, isOwn, steps) => {
  const fixture = await newFixture();
  await fixture.db.prisma.setting.deleteMany({ where: { key: "backup.owner" } });
  await fixture.addDestinations({ a: {} });
  const series = { owner: await ownerOf(fixture), begunAt: new Date(fixture.clock.nowMs()) };
  await inTurn(...steps)(fixture);
  expect(isOwnSeries(series, await ownerOf(fixture), await fixture.destination("a"))).toBe(isOwn);
});

it.each([
  ["its database had backups before series had owners", true, true, null],
  ["its database never had a backup", false, false, null],
  ["the stored owner is unreadable", false, true, "{"],
])("if %s, an instance can delete a series without an owner: %s", async (_, isOwn, hasBackups, stored) => {
  const fixture = await newFixture();
  await fixture.db.prisma.setting.deleteMany({ where: { key: "backup.owner" } });
  if (stored !== null) await writeSetting(fixture.db.prisma, "backup.owner", stored);
  await fixture.addDestinations({ a: {} });
  const owner = await readOrCreateSeriesOwner({
    ...fixture,
    store: fixture.copies,
    hasBackups: async () => hasBackups,
  });
  const series = { owner: null, begunAt: new Date(fixture.clock.nowMs()) };
  expect(isOwnSeries(series, owner, await fixture.destination("a"))).toBe(isOwn);
});

it.each([
  ["ends with the part that it wrote", true, "a", []],
  ["has a later part", false, "a", [toPartObjectName("own", 2, false)]],
  ["has a later series", false, "a", [toPartObjectName("other", 0, false)]],
  ["it never wrote to", false, "b", []],
])("in a destination that %s, a database knows the last backup: %s", async (_, knows, id, later) => {
  const { db } = await newFixture();
  await noteLastPart(db, "a", { series: "own", parts: [1, 1], isEncrypted: false });
  const names = [toPartObjectName("own", 0, false), toPartObjectName("own", 1, false), ...later];
  const listed = names.map((name, at) => ({ name, bytes: 1, changedAt: new Date(at) }));
  expect(await isLastPartKnown(db, id, listed)).toBe(knows);
});
