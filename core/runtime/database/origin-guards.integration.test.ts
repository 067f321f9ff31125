import { mkdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { createDatabaseImages, readSetting, writeSetting } from "#core/engine/db/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { ago } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { isOnPostgresql } from "#testing/test-records.ts";
import { detectOldDatabaseAndCountStart } from "./database-origin.ts";
import { checkDatabaseWasOnlyMoved } from "./moved-database.ts";

const newFixture = prepareRetentionFixtures();

it.each<[string, string | null, { origin?: object; isRestored?: true; isCounterUnreadable?: true }]>([
  ["is the same", null, {}],
  ["was restored", "restored from a backup", { isRestored: true }],
  ["has missed a start", "an older one", { origin: { count: 0 } }],
  ["is another file", "a copy of another", { origin: { marks: ["other"] } }],
  ["was moved by a command", null, { origin: { marks: [], kind: isOnPostgresql ? "sqlite" : "postgresql" } }],
  ["has an unreadable origin", "can't tell", { origin: { marks: null } }],
  ["has an unreadable counter", "can't tell", { isCounterUnreadable: true }],
])(
  "if the database %s, the reason to keep earlier snapshots is: %s",
  async (_, reason, { origin, isRestored = false, isCounterUnreadable }) => {
    const fixture = await newFixture();
    const { db, folder } = fixture;
    const parent = path.dirname(folder);
    const images = isOnPostgresql
      ? null
      : createDatabaseImages(db, path.join(parent, "snapkeep.db"), () => false);
    const deps = { ...fixture, images, dataFolder: folder, env: readEnv({ SNAPKEEP_DATA: parent }) };
    if (isCounterUnreadable) mkdirSync(path.join(folder, "starts"));
    const key = "database.origin";
    await db.prisma.setting.deleteMany({ where: { key } });
    await detectOldDatabaseAndCountStart({ ...deps, isRestored: false });
    await writeSetting(
      db.prisma,
      key,
      JSON.stringify({ ...JSON.parse((await readSetting(db.prisma, key)) ?? ""), ...origin }),
    );

    await detectOldDatabaseAndCountStart({ ...deps, isRestored });
    expect((await fixture.oldDatabase.readOpenFinding())?.text ?? null).toEqual(
      reason && expect.stringContaining(reason),
    );
  },
);

/** What Snapkeep has seen of a destination since it found that its database is a copy. */
const proof = {
  afterMs: 30 * dayMs,
  enabled: true,
  isFresh: true,
  isListed: true,
  databaseUse: "all",
  backupAt: ago(-1),
  isDoubted: false,
};

it.each<[string, boolean, Partial<typeof proof>, Partial<typeof proof>?]>([
  ["both destinations prove it", true, {}],
  ["the 30 days aren't quite over", false, { afterMs: 30 * dayMs - 1 }],
  ["one is disabled", false, { enabled: false }],
  ["its marker wasn't read", false, { isFresh: false }],
  ["it wasn't listed", false, { isListed: false }],
  ["it has no later backup", false, { backupAt: ago(0) }],
  ["only the other gets backups", true, { databaseUse: "none", backupAt: ago(0) }],
  ["none gets backups", false, { databaseUse: "none" }, { databaseUse: "none" }],
  ["something newer is found during the check", false, { isDoubted: true }],
])("if %s, a copied database counts as moved: %s", async (...[, isMoved, first, second]) => {
  const fixture = await newFixture();
  const getObservations = ({ id }: { id: string }) => ({ ...proof, ...(id === "a" ? first : second) });
  const { enabled, afterMs, isDoubted } = getObservations({ id: "a" });
  await fixture.addDestinations({ a: { enabled }, b: {} });
  await fixture.oldDatabase.markDatabaseOutdated("copied");
  fixture.pass(afterMs);
  const services = {
    ...fixture,
    copyStore: fixture.copies,
    ownership: { wasRecentlyChecked: (destination: { id: string }) => getObservations(destination).isFresh },
    listingTimes: { hasSucceeded: (destination: { id: string }) => getObservations(destination).isListed },
    backups: {
      async readBackupStatus(destination: { id: string }) {
        if (isDoubted) await fixture.oldDatabase.ruleOutMove(destination.id);
        const { databaseUse, backupAt } = getObservations(destination);
        return { databaseUse, backup: { lastAt: backupAt.toISOString() } };
      },
    },
  };
  expect(
    await checkDatabaseWasOnlyMoved(services as unknown as Parameters<typeof checkDatabaseWasOnlyMoved>[0]),
  ).toBe(isMoved);
});
