import { createHash } from "node:crypto";
import type { z } from "zod";
import type { ApprovalStore } from "#core/approvals/index.ts";
import type { ClusterService } from "#core/clusters/index.ts";
import { type Database, readSetting, writeSetting } from "#core/db/index.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import type { Managed } from "#core/kernel/managed-settings.ts";
import { fromFile } from "#core/protection/index.ts";
import type { Keyring } from "../keyring/keyring.ts";
import type { Operations } from "../operations.ts";
import { type Entry, subjectOf } from "./doubts.ts";
import { invalidSettings, readSettings, type Settings } from "./form.ts";
import { readLastApplied, writeLastApplied } from "./last-applied.ts";

/** Runs the operations that apply the file, each with its audit entry. */
export type ApplyDeps = {
  clusters: Pick<ClusterService, "list">;
  execute: <Name extends keyof Operations>(
    name: Name,
    input: z.input<Operations[Name]["input"]>,
  ) => Promise<unknown>;
};
type Execute = ApplyDeps["execute"];

const noted = "settings-file";

/**
 * Applies the settings file and blocks changes to these settings. Unchanged entries aren't saved again, because saving
 * a schedule or retention restarts its period. Settings removed from the file stay and can be changed on the pages, so
 * that a deleted line doesn't end backups. An entry that waits for approval doesn't count as applied, so each start
 * requests it again.
 */
export async function applySettingsFile(
  file: string | null,
  deps: Pick<ApplyDeps, "clusters"> & {
    db: Database;
    managed: Managed;
    box: Keyring;
    requests: Pick<ApprovalStore, "removeWithState">;
    /** Runs all of the changes or none. */
    together: (work: (execute: Execute) => Promise<void>) => Promise<void>;
  },
): Promise<void> {
  const { db, managed, box, clusters } = deps;
  const before = await readSetting(db.prisma, noted);
  if (file === null) {
    if (before === null) return;
    await deps.requests.removeWithState(fromFile);
    await writeSetting(db.prisma, noted, "");
    await writeLastApplied(db.prisma, null);
    return;
  }
  const { settings, written, text, doubts } = readSettings(file);
  const { sign, renewed } = createMarks(box);
  const markOf = (kind: string, entry: object) => sign(`${kind} ${JSON.stringify(entry)}`);
  const marksOf = (without: ReadonlySet<Entry> = new Set()) =>
    Object.entries(settings).flatMap(([kind, entries]) =>
      entries.filter((entry) => !without.has(entry)).map((entry) => markOf(kind, entry)),
    );
  const marks = marksOf();
  const textMark = sign(written);
  const applied = await readLastApplied(db.prisma);
  const hasRun =
    applied === null ? hasRunBeforeUpgrade(before, marks) : renewed(applied.textMark) === textMark;
  if (doubts.length > 0 && !hasRun) throw invalidSettings(file, doubts.join("; "));
  const stored = new Set([...knownMarks(before, text, marks)].map(renewed));
  // Of two entries, the one that is left may never have been applied. Earlier versions didn't record their doubts.
  const hadDoubts = applied?.hasDoubts ?? [...stored].some((mark) => !marks.includes(mark));
  const known = hadDoubts && doubts.length === 0 ? new Set<string>() : stored;
  const isNew = (kind: keyof Settings) => (entry: Entry, at: number, all: readonly Entry[]) =>
    !known.has(markOf(kind, entry)) && all.findLastIndex((one) => subjectOf(one) === subjectOf(entry)) === at;
  const changed: Settings = {
    clusters: settings.clusters.filter(isNew("clusters")),
    schedules: settings.schedules.filter(isNew("schedules")),
    retention: settings.retention.filter(isNew("retention")),
    destinations: settings.destinations.filter(isNew("destinations")),
    channels: settings.channels.filter(isNew("channels")),
  };
  await deps.together(async (execute) => {
    await deps.requests.removeWithState(fromFile);
    const { waiting, postponed } = await applySettings(changed, { clusters, execute });
    const ids = await idsOf(settings, { clusters, execute });
    managed.hold(file, ids, doubts, postponed);
    await writeLastApplied(db.prisma, { file, textMark, ids, hasDoubts: doubts.length > 0 });
    await writeSetting(db.prisma, noted, JSON.stringify(marksOf(waiting)));
  });
}

/** Entries contain secrets, which could be guessed from a plain hash, or from a mark with a replaced key. */
function createMarks({ boxes: [newest, ...earlier] }: Keyring) {
  const successors = new Map<string, string>();
  return {
    sign(text: string): string {
      const mark = newest.sign("settings-file", text);
      for (const box of earlier) successors.set(box.sign("settings-file", text), mark);
      return mark;
    },
    /** Translates a mark from before a rotation, if its text was signed again. */
    renewed: (mark: string): string => successors.get(mark) ?? mark,
  };
}

/**
 * Earlier versions stored nothing about the file's own text. Their marks change with a renewed secret or a new field,
 * so only their number is compared.
 */
function hasRunBeforeUpgrade(before: string | null, marks: readonly string[]): boolean {
  if (before?.startsWith("[")) return (JSON.parse(before) as string[]).length === marks.length;
  return before !== null && before !== "";
}

/** Earlier versions stored one hash of the whole file. */
function knownMarks(before: string | null, text: string, marks: string[]): ReadonlySet<string> {
  if (before?.startsWith("[")) return new Set(JSON.parse(before) as string[]);
  return new Set(before === createHash("sha256").update(text).digest("hex") ? marks : []);
}

/**
 * Creates missing settings and updates different ones.
 * @returns the entries that aren't saved until an approval, and words for those of them that have no request.
 */
export async function applySettings(settings: Settings, { clusters, execute }: ApplyDeps) {
  const waiting = new Set<Entry>();
  const postponed: string[] = [];
  const note = (entry: Entry, saved: unknown) =>
    (saved as { waiting?: boolean }).waiting && waiting.add(entry);
  const known = new Map((await clusters.list()).map((cluster) => [cluster.name, cluster]));
  for (const wanted of settings.clusters) {
    const before = known.get(wanted.name);
    if (before === undefined) await execute("clusters.create", wanted);
    else note(wanted, await execute("clusters.update", { ...wanted, id: before.id }));
  }
  const idOf = await namesToIds(clusters);
  for (const entry of settings.schedules)
    note(entry, await execute("schedules.save", { ...entry, clusterId: idOf(entry.cluster) }));
  for (const entry of settings.retention)
    note(entry, await execute("retention.save", { ...entry, clusterId: idOf(entry.cluster) }));
  const whereOf = (
    { name, cluster }: { name: string; cluster?: string | undefined },
    ids: Map<string, string>,
  ) => {
    const id = ids.get(name);
    return { clusterId: cluster === undefined ? null : idOf(cluster), ...(id === undefined ? {} : { id }) };
  };
  const destinations =
    settings.destinations.length === 0 ? new Map() : await idsByName("destinations", execute);
  for (const entry of settings.destinations) {
    // The file is complete, so rules removed from it are removed here, too.
    const whole = { ...entry, ...whereOf(entry, destinations), rules: entry.rules ?? null };
    const saved = await execute("copies.saveDestination", whole).catch((error: unknown) => {
      // Its locks follow retention rules that may still be waiting. That must not keep Snapkeep from starting.
      const waitsForRules = settings.retention.some((rules) => waiting.has(rules));
      if (!waitsForRules || toAppError(error).field !== "lockBy") throw error;
      postponed.push(`the destination ${entry.name}`);
      return { waiting: true };
    });
    note(entry, saved);
  }
  const channels = settings.channels.length === 0 ? new Map() : await idsByName("channels", execute);
  for (const entry of settings.channels)
    note(entry, await execute("alerts.saveChannel", { ...entry, ...whereOf(entry, channels) }));
  return { waiting, postponed };
}

async function namesToIds(clusters: Pick<ClusterService, "list">): Promise<(name: string) => string> {
  const ids = new Map((await clusters.list()).map(({ id, name }) => [name, id]));
  return (name) => {
    const id = ids.get(name);
    if (id !== undefined) return id;
    const userMessage = `The settings refer to an unknown cluster: ${name}.`;
    throw new AppError({ code: "invalid_input", userMessage });
  };
}

/** The ids of channels or destinations by their names. */
async function idsByName(kind: "channels" | "destinations", execute: Execute): Promise<Map<string, string>> {
  const found = await execute(kind === "channels" ? "alerts.channels" : "copies.destinations", {});
  const all = (found as Record<typeof kind, { id: string; name: string }[]>)[kind];
  return new Map(all.map(({ id, name }) => [name, id]));
}

async function idsOf(settings: Settings, { clusters, execute }: ApplyDeps): Promise<string[]> {
  type Placed = { id: string; clusterId: string; datacenter: string | null };
  const idOf = await namesToIds(clusters);
  const { schedules } = (await execute("schedules.list", {})) as { schedules: Placed[] };
  const { retentions } = (await execute("retention.list", {})) as { retentions: Placed[] };
  const channels = settings.channels.length === 0 ? null : await idsByName("channels", execute);
  const destinations = settings.destinations.length === 0 ? null : await idsByName("destinations", execute);
  const among = (all: Placed[], wanted: { cluster: string; datacenter: string | null }[]): string[] =>
    wanted.flatMap(({ cluster, datacenter }) =>
      all
        .filter((one) => one.clusterId === idOf(cluster) && one.datacenter === datacenter)
        .map(({ id }) => id),
    );
  return [
    ...settings.clusters.map(({ name }) => idOf(name)),
    ...among(schedules, settings.schedules),
    ...among(retentions, settings.retention),
    ...settings.destinations.flatMap(({ name }) => destinations?.get(name) ?? []),
    ...settings.channels.flatMap(({ name }) => channels?.get(name) ?? []),
  ];
}
