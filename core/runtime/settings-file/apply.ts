import { createHash } from "node:crypto";
import { z } from "zod";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { Keyring } from "../keyring/keyring.ts";
import type { Operations } from "../operations.ts";
import { getSettingsEntryName, type SettingsFileEntry } from "./ambiguities.ts";
import { fillInSavedSecrets, omitEmptyFileFields, type SavedConfigs } from "./empty-files.ts";
import { readLastAppliedSettingsFile, writeLastAppliedSettingsFile } from "./last-applied.ts";
import {
  createInvalidSettingsError,
  type DeclaredSettings,
  filterEntryFileFields,
  readSettingsFile,
} from "./read-settings-file.ts";
import { followCredentials } from "./renewed-credentials.ts";

const storedMarks = defineStoredJson("which entries of the settings file were applied", z.array(z.string()));

/** Runs the operations that apply the file, each with its audit entry. */
export type ApplySettingsDeps = {
  clusters: Pick<ClusterService, "list">;
  execute: <Name extends keyof Operations>(
    name: Name,
    input: z.input<Operations[Name]["input"]>,
  ) => Promise<unknown>;
};
type Execute = ApplySettingsDeps["execute"];

const marksSettingKey = "settings-file";

/**
 * Applies the settings file and blocks changes to these settings. Unchanged entries aren't saved again, because saving
 * a schedule or retention restarts its period. Settings removed from the file stay and can be changed on the pages, so
 * that a deleted line doesn't end backups.
 */
export async function applySettingsFile(
  file: string | null,
  deps: Pick<ApplySettingsDeps, "clusters"> & {
    db: Database;
    managed: ManagedSettings;
    box: Keyring;
    log: Logger;
    savedConfigs: () => Promise<SavedConfigs>;
    /** Runs all of the changes or none. */
    together: (work: (execute: Execute) => Promise<void>) => Promise<void>;
  },
): Promise<void> {
  const { db, managed, box, clusters } = deps;
  const before = await readSetting(db.prisma, marksSettingKey);
  if (file === null) {
    if (before === null) return;
    await writeSetting(db.prisma, marksSettingKey, "");
    await writeLastAppliedSettingsFile(db.prisma, null);
    return;
  }
  const read = readSettingsFile(file);
  const { settings, written, text, doubts } = read;
  const emptyFields = read.fileFields.filter(({ isEmpty }) => isEmpty);
  for (const { setting } of emptyFields) deps.log.warn({ setting }, "credential file is empty");
  const { sign, translateMark } = createSettingsSigner(box);
  const signEntry = (kind: string, entry: object) => sign(`${kind} ${JSON.stringify(entry)}`);
  const marks = Object.entries(settings).flatMap(([kind, entries]) =>
    entries.map((entry) => signEntry(kind, entry)),
  );
  const textMark = sign(written);
  const applied = await readLastAppliedSettingsFile(db.prisma);
  const hasRun =
    applied === null ? hasRunBeforeUpgrade(before, marks) : translateMark(applied.textMark) === textMark;
  if (doubts.length > 0 && !hasRun) throw createInvalidSettingsError(file, doubts.join("; "));
  const stored = new Set([...parseAppliedMarks(before, text, marks)].map(translateMark));
  // If the file had duplicate entries, the remaining one may never have been applied. Earlier versions didn't record
  // that.
  const hadDoubts = applied?.hasDoubts ?? [...stored].some((mark) => !marks.includes(mark));
  const appliedMarks = hadDoubts && doubts.length === 0 ? new Set<string>() : stored;
  // If only a file has become empty, saving the entry would do nothing but erase a secret.
  const hasEmptiedSecretFile = (kind: keyof DeclaredSettings, at: number) =>
    applied !== null && hasRun && filterEntryFileFields(emptyFields, kind, at).length > 0;
  const createChangedEntryFilter =
    (kind: keyof DeclaredSettings) =>
    (entry: SettingsFileEntry, at: number, siblingEntries: readonly SettingsFileEntry[]) =>
      !appliedMarks.has(signEntry(kind, entry)) &&
      !hasEmptiedSecretFile(kind, at) &&
      siblingEntries.findLastIndex(
        (otherEntry) => getSettingsEntryName(otherEntry) === getSettingsEntryName(entry),
      ) === at;
  const saved = await clusters.list();
  const configs = emptyFields.length === 0 ? null : await deps.savedConfigs();
  const listNewWithSecrets = <Configured extends DeclaredSettings["destinations" | "channels"][number]>(
    kind: keyof SavedConfigs,
    configuredEntries: Configured[],
  ) =>
    configuredEntries
      .map((configuredEntry, at) =>
        createChangedEntryFilter(kind)(configuredEntry, at, configuredEntries)
          ? fillInSavedSecrets(
              configuredEntry,
              filterEntryFileFields(emptyFields, kind, at),
              configs?.[kind].get(configuredEntry.name),
            )
          : null,
      )
      .filter((entry) => entry !== null);
  const changed: DeclaredSettings = {
    clusters: settings.clusters
      .filter(createChangedEntryFilter("clusters"))
      .map((cluster) => omitEmptyFileFields(cluster, read, saved)),
    schedules: settings.schedules.filter(createChangedEntryFilter("schedules")),
    retention: settings.retention.filter(createChangedEntryFilter("retention")),
    destinations: listNewWithSecrets("destinations", settings.destinations),
    channels: listNewWithSecrets("channels", settings.channels),
  };
  await deps.together(async (execute) => {
    await applySettings(changed, { clusters, execute });
    const ids = await listConfiguredIds(settings, { clusters, execute });
    managed.markAsManaged(file, ids, doubts);
    managed.followCredentials(followCredentials(read, await readEntryIds(settings, { clusters, execute })));
    await writeLastAppliedSettingsFile(db.prisma, { file, textMark, ids, hasDoubts: doubts.length > 0 });
    await writeSetting(db.prisma, marksSettingKey, JSON.stringify(marks));
  });
}

/**
 * Gives a command the clusters' renewed credentials, because the database has those of the server's start. An edited
 * file isn't used: its tokens may be meant for other addresses than the saved ones.
 */
export async function followAppliedCredentialFiles(
  deps: Pick<ApplySettingsDeps, "clusters"> & { db: Database; managed: ManagedSettings; box: Keyring },
): Promise<void> {
  const applied = await readLastAppliedSettingsFile(deps.db.prisma);
  if (applied === null) return;
  const ids = { clusters: await readClusterIdsByName(deps.clusters) };
  try {
    const read = readSettingsFile(applied.file);
    const isApplied = deps.box.boxes.some(
      (box) => box.sign("settings-file", read.written) === applied.textMark,
    );
    if (isApplied) deps.managed.followCredentials(followCredentials(read, ids));
  } catch {
    // Perhaps only the server can read the files. The saved credentials are the next best.
  }
}

/** Entries contain secrets, which could be guessed from a plain hash, or from a mark with a replaced key. */
function createSettingsSigner({ boxes: [newest, ...earlier] }: Keyring) {
  const successors = new Map<string, string>();
  return {
    sign(text: string): string {
      const mark = newest.sign("settings-file", text);
      for (const box of earlier) successors.set(box.sign("settings-file", text), mark);
      return mark;
    },
    /** Translates a mark from before a rotation, if its text was signed again. */
    translateMark: (mark: string): string => successors.get(mark) ?? mark,
  };
}

/**
 * Earlier versions stored nothing about the file's own text. Their marks change with a renewed secret or a new field,
 * so only their number is compared.
 */
function hasRunBeforeUpgrade(before: string | null, marks: readonly string[]): boolean {
  if (before?.startsWith("[")) return storedMarks.readOr(before, []).length === marks.length;
  return before !== null && before !== "";
}

/** Earlier versions stored one hash of the whole file. */
function parseAppliedMarks(before: string | null, text: string, marks: string[]): ReadonlySet<string> {
  if (before?.startsWith("[")) return new Set(storedMarks.readOr(before, []));
  return new Set(before === createHash("sha256").update(text).digest("hex") ? marks : []);
}

/** Creates missing settings and updates different ones. */
export async function applySettings(
  settings: DeclaredSettings,
  { clusters, execute }: ApplySettingsDeps,
): Promise<void> {
  const clustersByName = new Map((await clusters.list()).map((cluster) => [cluster.name, cluster]));
  for (const wanted of settings.clusters) {
    const before = clustersByName.get(wanted.name);
    if (before === undefined) await execute("clusters.create", wanted);
    else await execute("clusters.update", { objectiveFollows: false, ...wanted, id: before.id });
  }
  const getClusterId = await loadClusterIdLookup(clusters);
  for (const { cluster, ...rest } of settings.schedules)
    await execute("schedules.save", { ...rest, clusterId: getClusterId(cluster) });
  for (const { cluster, ...rest } of settings.retention)
    await execute("retention.save", { ...rest, clusterId: getClusterId(cluster) });
  const destinations =
    settings.destinations.length === 0 ? null : await readIdsByName("destinations", execute);
  for (const { cluster, ...rest } of settings.destinations) {
    const id = destinations?.get(rest.name);
    const clusterId = cluster === undefined ? null : getClusterId(cluster);
    // The file is complete, so rules removed from it are removed here, too.
    const whole = { ...rest, clusterId, rules: rest.rules ?? null };
    await execute("copies.saveDestination", { ...whole, ...(id === undefined ? {} : { id }) });
  }
  if (settings.channels.length === 0) return;
  const channels = await readIdsByName("channels", execute);
  for (const { cluster, ...rest } of settings.channels) {
    const id = channels.get(rest.name);
    const clusterId = cluster === undefined ? null : getClusterId(cluster);
    await execute("alerts.saveChannel", { ...rest, clusterId, ...(id === undefined ? {} : { id }) });
  }
}

const readClusterIdsByName = async (clusters: ApplySettingsDeps["clusters"]) =>
  new Map((await clusters.list()).map(({ id, name }) => [name, id]));

async function readEntryIds(settings: DeclaredSettings, { clusters, execute }: ApplySettingsDeps) {
  const readIdsIfConfigured = (kind: "channels" | "destinations") =>
    settings[kind].length === 0 ? new Map<string, string>() : readIdsByName(kind, execute);
  return {
    clusters: await readClusterIdsByName(clusters),
    destinations: await readIdsIfConfigured("destinations"),
    channels: await readIdsIfConfigured("channels"),
  };
}

async function loadClusterIdLookup(
  clusters: Pick<ClusterService, "list">,
): Promise<(name: string) => string> {
  const ids = await readClusterIdsByName(clusters);
  return (name) => {
    const id = ids.get(name);
    if (id !== undefined) return id;
    const userMessage = `The settings refer to an unknown cluster: ${name}.`;
    throw new AppError({ code: "invalid_input", userMessage });
  };
}

/** The ids of channels or destinations by their names. */
async function readIdsByName(
  kind: "channels" | "destinations",
  execute: Execute,
): Promise<Map<string, string>> {
  const response = await execute(kind === "channels" ? "alerts.channels" : "copies.destinations", {});
  const entries = (response as Record<typeof kind, { id: string; name: string }[]>)[kind];
  return new Map(entries.map(({ id, name }) => [name, id]));
}

async function listConfiguredIds(
  settings: DeclaredSettings,
  { clusters, execute }: ApplySettingsDeps,
): Promise<string[]> {
  type Scoped = { id: string; clusterId: string; datacenter: string | null };
  const getClusterId = await loadClusterIdLookup(clusters);
  const { schedules } = (await execute("schedules.list", {})) as { schedules: Scoped[] };
  const { retentions } = (await execute("retention.list", {})) as { retentions: Scoped[] };
  const { channels, destinations } = await readEntryIds(settings, { clusters, execute });
  const findMatchingIds = (
    savedEntries: Scoped[],
    wanted: { cluster: string; datacenter: string | null }[],
  ): string[] =>
    wanted.flatMap(({ cluster, datacenter }) =>
      savedEntries
        .filter(
          (savedEntry) =>
            savedEntry.clusterId === getClusterId(cluster) && savedEntry.datacenter === datacenter,
        )
        .map(({ id }) => id),
    );
  return [
    ...settings.clusters.map(({ name }) => getClusterId(name)),
    ...findMatchingIds(schedules, settings.schedules),
    ...findMatchingIds(retentions, settings.retention),
    ...settings.destinations.map(({ name }) => destinations.get(name)).filter((id) => id !== undefined),
    ...settings.channels.map(({ name }) => channels.get(name)).filter((id) => id !== undefined),
  ];
}
