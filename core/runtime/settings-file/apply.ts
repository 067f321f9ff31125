import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { type Database, readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { Keyring } from "../keyring/keyring.ts";
import { getSettingsEntryName } from "./ambiguities.ts";
import { applyTeams, keepTeamsWithoutFile, type TeamDeps } from "./apply-teams.ts";
import { addDefaults, listDifferingFields } from "./entry-fields.ts";
import {
  type LastApplied,
  readLastAppliedSettingsFile,
  writeLastAppliedSettingsFile,
} from "./last-applied.ts";
import { removeOrNameLeftovers } from "./leftovers.ts";
import type { MatchedEntry } from "./match-entries.ts";
import { type PlanDeps, type PlannedEdit, planEdits } from "./plan-edits.ts";
import {
  createInvalidSettingsError,
  type EntryKind,
  readSettingsFile,
  type SettingsFile,
} from "./read-settings-file.ts";
import { followCredentials } from "./renewed-credentials.ts";
import { saveEntries } from "./save-entries.ts";
import { type ExecuteSetting, readSavedItems, type SavedItemDeps } from "./saved-items.ts";

const storedMarks = defineStoredJson("which entries of the settings file were applied", z.array(z.string()));

const marksSettingKey = "settings-file";

type Deps = Omit<PlanDeps, "configs"> &
  TeamDeps & {
    db: Database;
    managed: ManagedSettings;
    box: Keyring;
    log: Logger;
    readConfigs: () => Promise<SavedItemDeps["configs"]>;
    /** Runs all of the changes or none. */
    together: (work: (execute: ExecuteSetting, tx: Tx) => Promise<void>) => Promise<void>;
  };
type AppliedEntry = Omit<PlannedEdit, "edit"> & { id: string };

/**
 * Applies the settings file and blocks changes to these settings. Unchanged entries aren't saved again, because saving
 * a schedule or retention restarts its period. Entries removed from the file stay and can be changed on the pages, so
 * that a deleted line doesn't end backups. Only teams end with their entries.
 */
export async function applySettingsFile(file: string | null, deps: Deps): Promise<void> {
  const { db, managed, clusters, log } = deps;
  const before = await readSetting(db.prisma, marksSettingKey);
  if (file === null) {
    const lacksFile = await db.transaction((tx) => keepTeamsWithoutFile(deps, tx));
    managed.setDeviations({ ...managed.getDeviations(), lacksFile });
    if (before === null) return;
    if (before !== "") log.warn("started without the settings file of the last start");
    await writeSetting(db.prisma, marksSettingKey, "");
    await writeLastAppliedSettingsFile(db.prisma, null);
    return;
  }
  const read = readSettingsFile(file);
  const { doubts, fileFields } = read;
  for (const { setting, isEmpty } of fileFields)
    if (isEmpty) log.warn({ setting }, "credential file is empty");
  const applied = await readLastAppliedSettingsFile(db.prisma);
  const { textMark, hasRun, isUnchanged, listMarks } = compareWithLastStart(
    read,
    { before, applied },
    deps.box,
  );
  const plannedEdits = await planEdits(read, applied, { ...deps, configs: await deps.readConfigs() });
  await deps.together(async (execute, tx) => {
    const edits = plannedEdits.map((planned) =>
      isUnchanged(planned) ? { ...planned, edit: null } : planned,
    );
    const { savedEntries, refusals } = await saveEntries(edits, { clusters, execute });
    const configs = await deps.readConfigs();
    const teams = await applyTeams(read, { ...deps, execute, tx, configs });
    const faults = [
      ...(hasRun ? [] : doubts),
      ...refusals.map(({ position, error }) => `${position}: ${error.userMessage}`),
      ...teams.faults,
    ];
    if (faults.length > 0) throw createInvalidSettingsError(file, faults);
    const leftovers = await removeOrNameLeftovers(savedEntries, applied?.ids ?? [], { execute, configs });
    const ids = savedEntries.map(({ id }) => id);
    const fields = Object.fromEntries(savedEntries.map((saved) => [saved.id, listFieldsInEffect(saved)]));
    await writeLastAppliedSettingsFile(db.prisma, {
      file,
      textMark,
      ids,
      hasDoubts: doubts.length > 0,
      fields,
    });
    await writeSetting(db.prisma, marksSettingKey, JSON.stringify(listMarks(savedEntries)));
    managed.markAsManaged(file, [...ids, ...teams.channelIds.values()], doubts);
    managed.followCredentials(followCredentials(read, mapIdsByName(savedEntries), teams.channelIds));
    managed.setDeviations({
      keptFields: await describeKeptFields(savedEntries, { execute, configs }),
      leftovers,
      teams: teams.managedTeams,
      refusedMoves: savedEntries.map(({ refusedMove }) => refusedMove).filter((text) => text !== null),
    });
  });
}

/** After a refused move, the fields of the old location still apply. */
const listFieldsInEffect = ({ fields, earlierFields = [], refusedMove }: AppliedEntry): string[] =>
  refusedMove === null
    ? fields
    : [...new Set([...fields, ...earlierFields.filter((field) => field.startsWith("config."))])];

/** Leaves out refused moves, because their credentials are for the new location. */
function mapIdsByName(entries: readonly AppliedEntry[]) {
  const toIds = (kind: EntryKind) =>
    new Map(
      entries
        .filter((applied) => applied.kind === kind && applied.refusedMove === null)
        .map(({ entry, id }) => [getSettingsEntryName(entry), id]),
    );
  return { clusters: toIds("clusters"), destinations: toIds("destinations"), channels: toIds("channels") };
}

/** Names the saved values that the file doesn't show: `prod under clusters: liveCheck, token`. */
async function describeKeptFields(entries: readonly AppliedEntry[], deps: SavedItemDeps): Promise<string[]> {
  const texts: string[] = [];
  for (const [kind, entriesOfKind] of Map.groupBy(entries, (applied) => applied.kind)) {
    const items = await readSavedItems(kind, deps);
    for (const { id, entry, fields, refusedMove } of entriesOfKind) {
      const saved = items.find((item) => item.id === id);
      if (saved === undefined || refusedMove !== null) continue;
      const keptFields = listDifferingFields(addDefaults(kind, entry, fields), fields, saved);
      if (keptFields.length > 0)
        texts.push(`${getSettingsEntryName(entry)} under ${kind}: ${keptFields.join(", ")}`);
    }
  }
  return texts;
}

/** @param before the stored marks of the entries that were applied. */
function compareWithLastStart(
  { settings, written, text, doubts }: SettingsFile,
  { before, applied }: { before: string | null; applied: LastApplied | null },
  box: Keyring,
) {
  const { sign, translateMark } = createSettingsSigner(box);
  const signEntry = ({ kind, entry }: { kind: string; entry: object }) =>
    sign(`${kind} ${JSON.stringify(entry)}`);
  const marks = Object.entries(settings).flatMap(([kind, entries]) =>
    entries.map((entry) => signEntry({ kind, entry })),
  );
  const textMark = sign(written);
  const hasRun =
    applied === null ? hasRunBeforeUpgrade(before, marks) : translateMark(applied.textMark) === textMark;
  const stored = new Set([...parseAppliedMarks(before, text, marks)].map(translateMark));
  // If the file had duplicate entries, the remaining one may never have been applied. Older rows don't say whether
  // it had any.
  const hadDoubts = applied?.hasDoubts ?? [...stored].some((mark) => !marks.includes(mark));
  const appliedMarks = hadDoubts && doubts.length === 0 ? new Set<string>() : stored;
  return {
    textMark,
    hasRun,
    isUnchanged(planned: PlannedEdit): boolean {
      const { saved, fields, earlierFields = fields, hasEmptyFile } = planned;
      if (saved === undefined) return false;
      // If only a file has become empty, saving the entry would do nothing but erase a secret.
      if (applied !== null && hasRun && hasEmptyFile) return true;
      // A mark includes the defaults, so it doesn't show a field that was added with its default.
      return (
        appliedMarks.has(signEntry(planned)) && isDeepStrictEqual(new Set(fields), new Set(earlierFields))
      );
    },
    /** A refused move gets no mark, so that the next start tries it again. */
    listMarks(entries: readonly (MatchedEntry & Pick<PlannedEdit, "refusedMove">)[]): string[] {
      const refusedMarks = entries.filter(({ refusedMove }) => refusedMove !== null).map(signEntry);
      return marks.filter((mark) => !refusedMarks.includes(mark));
    },
  };
}

/**
 * Gives a command the clusters' renewed credentials, because the database has those of the server's start. An edited
 * file isn't used: its tokens may be meant for other addresses than the saved ones.
 */
export async function followAppliedCredentialFiles(deps: {
  clusters: Pick<ClusterService, "list">;
  db: Database;
  managed: ManagedSettings;
  box: Keyring;
}): Promise<void> {
  const applied = await readLastAppliedSettingsFile(deps.db.prisma);
  if (applied === null) return;
  const ids = { clusters: new Map((await deps.clusters.list()).map(({ id, name }) => [name, id])) };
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
 * Older rows say nothing about the file's own text. Their marks change with a renewed secret or a new field,
 * so only their number is compared.
 */
function hasRunBeforeUpgrade(before: string | null, marks: readonly string[]): boolean {
  if (before?.startsWith("[")) return storedMarks.readOr(before, []).length === marks.length;
  return before !== null && before !== "";
}

/** The stored value is a list of marks, or in older rows one hash of the whole file. */
function parseAppliedMarks(before: string | null, text: string, marks: string[]): ReadonlySet<string> {
  if (before?.startsWith("[")) return new Set(storedMarks.readOr(before, []));
  return new Set(before === createHash("sha256").update(text).digest("hex") ? marks : []);
}
