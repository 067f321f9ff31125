import { existsSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import type { RemovableDriver } from "#core/engine/storage/index.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { readEnv } from "#core/kernel/env.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { content, type DestinationChange, daysAgo } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { readOrCreateSeriesOwner } from "./owner.ts";
import { createSeriesId, filesPrefix, toPartObjectName } from "./series.ts";
import { createBackupStates } from "./state.ts";
import { createDestinationBackups } from "./to-destinations.ts";

type BackupDeps = Parameters<typeof createDestinationBackups>[0];
type VisitChange = {
  destination?: DestinationChange;
  ownership?: Partial<BackupDeps["ownership"]>;
  /** The address changes after the backup has begun. */
  isMoved?: true;
  around?: (driver: RemovableDriver) => RemovableDriver;
};

const newFixture = prepareRetentionFixtures();
const image = {
  bytes: content.length,
  keyMark: null,
  lastEntry: 0,
  read: async () => content,
  findDamage: async () => null,
};
const unwantedFile = `${filesPrefix}restores/checks/r-1~0123456789abcdef`;
const yesterday = daysAgo(1);
const knownConfigOf = ({ sealedConfig }: { sealedConfig: string }) =>
  ({ kind: "folder", path: sealedConfig }) as const;

/** Runs a round for a folder that has a backup of yesterday and a file that no backup needs. */
async function afterRound({ destination = {}, ownership, isMoved, around }: VisitChange) {
  const fixture = await newFixture();
  const { db, folder, copies: store } = fixture;
  await fixture.addDestinations({ a: destination });
  const driver = await fixture.open("a");
  const owner = await readOrCreateSeriesOwner({ ...fixture, store, hasBackups: async () => false });
  const earlierPart = toPartObjectName(createSeriesId(yesterday, owner), 0, false);
  for (const name of [earlierPart, unwantedFile])
    await driver.put(name, Readable.from([content]), { bytes: content.length, lock: "none" });

  const env = readEnv({ SNAPKEEP_DATA: folder }, false);
  async function open() {
    const opened = await fixture.open("a", around);
    if (isMoved) await db.prisma.destination.update({ where: { id: "a" }, data: { sealedConfig: "/moved" } });
    return opened;
  }
  const drivers = {
    open,
    isEncrypted: () => false,
    computeRecoveryKitId: () => null,
    tryDecryptConfig: knownConfigOf,
  };
  const backupStates = createBackupStates({ db, env, drivers });
  await backupStates.noteBackupSucceeded(await fixture.destination("a"), yesterday);
  await createDestinationBackups({
    ...fixture,
    store,
    backupStates,
    drivers: drivers as Partial<BackupDeps["drivers"]> as BackupDeps["drivers"],
    ownership: {
      refreshHoldReason: async () => null,
      mayDelete: () => true,
      mayBelongToOriginalInstance: () => false,
      ...ownership,
    },
    images: { read: (use) => use(image), readChangeMark: async () => "" } as BackupDeps["images"],
    box: createSecretBox(testChainKey),
    dataFolder: folder,
    version: "1.0.0",
  }).runRound();

  const isGone = (name: string) => !existsSync(path.join(folder, "copies", "a", name));
  return {
    isDone: (await backupStates.readLastBackupTime("a")) !== yesterday.toISOString(),
    isFileDeleted: isGone(unwantedFile),
    isBackupDeleted: isGone(earlierPart),
  };
}

const misreading = (driver: RemovableDriver): RemovableDriver => ({
  ...driver,
  open: async () => Readable.from([content]),
});

it.each<[string, boolean, boolean, VisitChange]>([
  ["is in order", true, true, {}],
  ["is switched off", false, false, { destination: { enabled: false } }],
  ["is held", false, false, { destination: { heldFor: "shared" } }],
  [
    "may be used by the original of this database",
    false,
    false,
    { ownership: { mayBelongToOriginalInstance: () => true } },
  ],
  ["was only just claimed", true, false, { ownership: { mayDelete: () => false } }],
  ["returns other bytes than it got", false, true, { around: misreading }],
])(
  "a destination that %s counts as backed up: %s, and loses unwanted files: %s",
  async (_, isDone, isFileDeleted, change) => {
    expect(await afterRound(change)).toEqual({ isDone, isFileDeleted, isBackupDeleted: false });
  },
);

it("a backup doesn't count for an address that was saved while it was written", async () => {
  expect(await afterRound({ isMoved: true })).toMatchObject({ isDone: false });
});

it.each<[string, boolean, VisitChange]>([
  ["an administrator has decided so", true, {}],
  [
    "its location belongs to another installation now",
    false,
    { ownership: { refreshHoldReason: async () => "foreign" } },
  ],
])("if %s, a destination for one cluster loses its backups: %s", async (_, isDeleted, change) => {
  const destination: DestinationChange = { clusterId: "c", databaseChoice: "refused" };
  expect(await afterRound({ ...change, destination })).toMatchObject({ isBackupDeleted: isDeleted });
});
