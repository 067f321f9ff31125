import { z } from "zod";
import { keepRules, rulesInUrl } from "#core/backup/retention/contract.ts";
import { destinationKinds, driverConfig, driverConfigEdit } from "#core/engine/storage/contract.ts";
import { booleanInput } from "#core/kernel/operations/boolean-input.ts";
import { datacenterInput, idInput, pageInputs } from "#core/kernel/operations/common-inputs.ts";
import { scopeFields } from "#core/kernel/operations/common-outputs.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import {
  coverageStates,
  databaseUses,
  destinationHoldReasons,
  encryptionStates,
  listedCopyStates,
  restoreNeeds,
  sharedLossKinds,
} from "./names.ts";

export * from "./names.ts";

export const saveDestinationInput = z.object({
  /** If unset, creates a destination. */
  id: z.string().max(60).optional(),
  name: z.string().trim().min(1, "Enter a name").max(60, "At most 60 characters"),
  /** null: snapshots of every cluster. */
  clusterId: idInput.nullable().default(null),
  datacenter: datacenterInput.nullable().default(null),
  checkDays: z.number().int().min(1).max(3_650).default(30),
  /**
   * How long a copy stays after its snapshot was deleted. If the destination has its own rules, this only applies to
   * archives without a datacenter.
   */
  outliveDays: z.number().int().min(0).max(3_650).default(30),
  /** Older local archives with a good copy are removed and downloaded when needed. null: never. */
  giveUpDays: z.number().int().min(0).max(3_650).nullable().default(null),
  /** Whether archives of other programs are added to the history. */
  adopts: z.boolean().default(false),
  /**
   * Rules for copies, independent of their snapshots. null: use outliveDays. If unset, a saved destination keeps its
   * rules.
   */
  rules: keepRules.nullable().optional(),
  enabled: z.boolean().default(true),
  /**
   * An age public key, whose private key takes the recovery kit's place, or `none`. A new destination needs this or a
   * recovery kit before it is enabled. null withdraws `none`. Nothing ends encryption.
   */
  encryption: z
    .string()
    .trim()
    // Bech32 has no 1 in its data, so a second one ends the name of another type, as in age1pq1… and age1yubikey1….
    .refine(
      (key) => !/^(?:age1[a-z][a-z0-9-]{0,20}1|ssh-)/.test(key),
      "This is a post-quantum, plugin or SSH key, which Snapkeep can't use. Create a key with age-keygen, without -pq",
    )
    .max(200)
    .regex(/^(?:none|age1[a-z0-9]{58})$/, 'Enter "none" or an age public key, which starts with age1')
    .nullable()
    .optional(),
  /** Write-only. If unset, a saved destination keeps its settings. */
  config: driverConfig.optional(),
  /** The changed fields of a saved destination, instead of `config`. All others stay, including secrets. */
  placeChanges: z
    .record(z.string().max(40), z.string().trim().max(2_000))
    .refine((fields) => Object.keys(fields).length <= 100, "must have at most 100 fields")
    .meta({ maxProperties: 100 })
    .optional(),
});
export const editDestinationInput = z.object({
  ...toEditShape(saveDestinationInput.shape),
  rules: z.object(toEditShape(keepRules.shape)).nullable().optional(),
  config: driverConfigEdit.optional(),
});
export type SaveDestinationInput = z.input<typeof editDestinationInput>;
export const tryDestinationInput = z.object({ name: saveDestinationInput.shape.name, config: driverConfig });
export const destinationRef = z.object({ id: idInput });
export const copyOlderInput = destinationRef.extend({
  /** Copies only the latest good snapshot of each datacenter. */
  onlyLatest: z.boolean().default(false),
});

export const chooseDatabaseInput = destinationRef.extend({
  /**
   * true: it gets Snapkeep's database, which has the addresses and encrypted tokens of all clusters, password hashes and
   * the audit log. If it is encrypted, its recovery kit opens all of that. false: its backups of the database are deleted.
   */
  getsDatabase: z.boolean(),
});

const destinationView = z.object({
  id: z.string(),
  name: z.string(),
  kind: z.enum(destinationKinds),
  /** The location without secrets. */
  place: z.string(),
  /**
   * For `snapkeep backup --restore`: the address, the service's host if the address doesn't tell it, and the whole command
   * without credentials. null: the settings can't be read.
   */
  location: z
    .object({ address: z.string(), service: z.string().nullable(), restoreCommand: z.string() })
    .nullable(),
  /** The location as separate fields, as entered. */
  placeFields: z.record(z.string(), z.string()),
  clusterId: z.string().nullable(),
  datacenter: z.string().nullable(),
  checkDays: z.number(),
  outliveDays: z.number(),
  giveUpDays: z.number().nullable(),
  adopts: z.boolean(),
  /** When Snapkeep last searched the destination for other programs' archives. `searchText` is the error. */
  searchedAt: z.string().nullable(),
  searchText: z.string().nullable(),
  /** The folders that the last listing left out, because Snapkeep has no permission to read them. */
  skippedFolders: z.array(z.string()),
  /** null: copies stay as long as their snapshots, and outliveDays more. */
  rules: keepRules.nullable(),
  enabled: z.boolean(),
  /** Whether copies are encrypted there. */
  isSealed: z.boolean(),
  encryptionState: z.enum(encryptionStates),
  /** Set if the destination is managed in the settings file and can't be changed here. */
  fixed: z.string().nullable(),
  byName: z.string(),
  /** Whether the copies would be lost together with the archive disk or this host. null: neither. */
  lostWith: z.enum(sharedLossKinds).nullable(),
  /**
   * The folder's file system, as Linux names it: `nfs4`, `fuse.rclone`. null: unknown, or the destination isn't a
   * folder.
   */
  fileSystem: z.string().nullable(),
  counts: z.object({ good: z.number(), waiting: z.number(), bad: z.number() }),
  bytes: z.number(),
  /** In an encrypted destination, Snapkeep's files that weren't encrypted at the last listing. */
  unencrypted: z.object({ copies: z.number(), backupFiles: z.number() }),
  /** Whether and why it gets Snapkeep's own database. */
  databaseUse: z.enum(databaseUses),
  /** Backups of that database. Null if it gets none, as on PostgreSQL, whose administrator backs it up. */
  backup: z
    .object({
      /** When the latest one was written, and why the next one can't be. */
      lastAt: z.string().nullable(),
      fault: z.string().nullable(),
      needs: z.enum(restoreNeeds),
    })
    .nullable(),
  /** Matching snapshots from before the destination was added. They are only copied on request. */
  older: z.number(),
  /** Snapshots with Snapkeep's names that were found there. No rule applies to them until they are accepted. */
  unaccepted: z.number(),
  /** When the latest copy was made. */
  copiedAt: z.string().nullable(),
  /** The oldest verification time among the good copies. */
  checkedAt: z.string().nullable(),
  /** The latest end of all locks. */
  lockedUntil: z.string().nullable(),
  /** Why Snapkeep writes nothing there, and its copies don't count. null: it is in use. */
  hold: z.object({ reason: z.enum(destinationHoldReasons), text: z.string(), since: z.string() }).nullable(),
  /** The last unresolved error. */
  fault: z.string().nullable(),
});
export type Destination = z.infer<typeof destinationView>;
/**
 * Unsaved rules. With `outliveDays`, the rules are ignored, and copies are deleted that many days after their
 * snapshots.
 */
export const copyRulesPreviewInput = z.object({
  id: idInput,
  ...rulesInUrl,
  outliveDays: z.coerce.number().int().min(0).max(3_650).optional(),
});
export type CopyRulesPreviewInput = z.input<typeof copyRulesPreviewInput>;

export const removableArchivesInput = z.object({
  id: idInput,
  giveUpDays: z.coerce.number().int().min(0).max(3_650),
});
/** It is an upper limit, because an archive that a loss or a restore needs stays. */
export const removableArchives = z.object({ count: z.number(), bytes: z.number() });
export type RemovableArchives = z.infer<typeof removableArchives>;

/** The snapshots that neither the archive disk nor another destination has, including deleted ones. */
export const soleCopies = z.object({
  count: z.number(),
  /** The first five, newest first. */
  latest: z.array(
    z.object({
      snapshotId: z.string(),
      ...scopeFields,
      takenAt: z.string(),
    }),
  ),
  /** Why the destination can't be removed now, or null. */
  removalObstacle: z.string().nullable(),
});
export type SoleCopies = z.infer<typeof soleCopies>;

/** The key of the recovery kit, shown this once. */
export const recoveryKit = z.object({ recoveryKey: z.string() });
export const confirmKitInput = z.object({
  id: idInput,
  recoveryKey: z.string().trim().min(1, "Enter the key from the recovery kit").max(200),
});

export const destinationList = z.object({
  destinations: z.array(destinationView),
  /** The folder of the local archives. */
  archivesFolder: z.string(),
  /** false: Snapkeep's database is on PostgreSQL, and isn't backed up to destinations. */
  backsUpDatabase: z.boolean(),
});
export type DestinationList = z.infer<typeof destinationList>;

/** What would be left after the loss of this host. */
const copyCoverage = z.object({
  destinations: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      lostWith: z.enum(sharedLossKinds).nullable(),
      /** Whether its copies can only be decrypted with a recovery kit. */
      isSealed: z.boolean(),
    }),
  ),
  /** Each datacenter that has snapshots. `datacenter` is null for uploaded archives without one. */
  datacenters: z.array(
    z.object({
      ...scopeFields,
      snapshots: z.number(),
      /** How many of them have no good copy outside of this host. */
      onlyHere: z.number(),
      /** The latest good snapshot, and the latest one with a good copy outside of this host. */
      latestAt: z.string().nullable(),
      latestAwayAt: z.string().nullable(),
      copies: z.array(
        z.object({
          destinationId: z.string(),
          state: z.enum(coverageStates),
          /** The latest snapshot with a good copy there, and the number of newer ones without. */
          latestAt: z.string().nullable(),
          behind: z.number(),
        }),
      ),
    }),
  ),
  /** Damaged, missing and failed copies, grouped by destination and datacenter. */
  troubles: z.array(
    z.object({
      destinationId: z.string(),
      clusterName: z.string(),
      datacenter: z.string().nullable(),
      state: z.enum(listedCopyStates),
      copies: z.number(),
      bytes: z.number(),
      /** The latest of these snapshots, and the problem of its copy. */
      takenAt: z.string(),
      text: z.string().nullable(),
      nextTryAt: z.string().nullable(),
    }),
  ),
});
export type CopyCoverage = z.infer<typeof copyCoverage>;

/** Whether everything could be restored after the loss of this host. */
const hostLossAnswer = z.object({
  tone: z.enum(["good", "warn", "idle"]),
  title: z.string(),
  detail: z.string(),
  /** The best fix for an existing destination. */
  help: z.object({ act: z.enum(["edit", "older", "retry"]), destinationId: z.string() }).nullable(),
});
export type HostLoss = z.infer<typeof hostLossAnswer>;
export const assessedCoverage = copyCoverage.extend({ answer: hostLossAnswer });
export type AssessedCoverage = z.infer<typeof assessedCoverage>;

export const copyView = z.object({
  id: z.string(),
  destinationId: z.string(),
  destinationName: z.string(),
  /** Whether the copy survives the loss of this host: in a bucket, or in a folder on a file server. */
  isElsewhere: z.boolean(),
  snapshotId: z.string(),
  ...scopeFields,
  takenAt: z.string(),
  bytes: z.number(),
  state: z.enum(listedCopyStates),
  copiedAt: z.string().nullable(),
  checkedAt: z.string().nullable(),
  /** When its snapshot was deleted. It can be restored to the history. */
  leftAt: z.string().nullable(),
  /** Until when the bucket prevents a deletion. */
  lockedUntil: z.string().nullable(),
  /** Whether even users with a special permission can't remove the lock. */
  isLockFinal: z.boolean(),
  text: z.string().nullable(),
});
export const copyPage = z.object({ rows: z.array(copyView), nextCursor: z.string().nullable() });
export type CopyPage = z.infer<typeof copyPage>;
export const copyListInput = z.object({
  /** Commas separate several. */
  snapshotId: z.string().max(1_000).optional(),
  destinationId: z.string().max(60).optional(),
  clusterId: z.string().max(60).optional(),
  datacenter: z.string().max(200).optional(),
  /** Only damaged, missing or unreadable copies. */
  bad: booleanInput.optional(),
  ...pageInputs,
});
export type CopyListInput = z.input<typeof copyListInput>;
export const copyRef = z.object({ id: z.string().min(1).max(200) });
export const snapshotFromCopy = z.object({ snapshotId: z.string() });
