import type { AuditedAction, Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import { findWeakenings } from "#core/monitoring/protection/index.ts";
import { createLocalSettingsOperations } from "../commands/settings-operations.ts";
import { executeAllOrNone } from "../execution/all-or-none.ts";
import { assignOperationNames } from "../execution/operation-names.ts";
import type { Operations } from "../operations.ts";
import type { BackupServices } from "../services.ts";
import { readLastAppliedSettingsFile } from "./last-applied.ts";
import { matchEntries } from "./match-entries.ts";
import type { DeclaredSettings } from "./read-settings-file.ts";
import { saveEntries } from "./save-entries.ts";
import type { ExecuteSetting } from "./saved-items.ts";

/** A setting that an import replaces. */
type SettingChange = { setting: string; before: unknown; after: unknown };
/** `reductions`: how the changes reduce backups, as parts of a sentence. */
type SettingsImportResult = { changes: SettingChange[]; reductions: string[] };

type Deps = {
  executing: Parameters<typeof executeAllOrNone>[0];
  services: BackupServices;
  caller: Caller;
  createLocalRequest: () => RequestContext;
};

const rolledBack = new Error("The settings were only tried.");

/**
 * Applies settings from the command line: all or none. A running server uses them within a minute. They are always
 * applied in a transaction first, so a dry run finds the same changes and errors as a real one.
 */
export function createSettingsImporter({ executing, services, caller, createLocalRequest }: Deps) {
  const { clock, clusters, health, managed, readSettings } = services;
  const operations = assignOperationNames(createLocalSettingsOperations(services)) as Operations;
  /** @param isWanted decides whether the changes stay. */
  return async (
    settings: DeclaredSettings,
    isWanted: (result: SettingsImportResult) => boolean,
  ): Promise<SettingsImportResult> => {
    // The server applies only changed entries of its file, so it would never revert such a change.
    const applied = await readLastAppliedSettingsFile(services.db.prisma);
    if (applied !== null) managed.markAsManaged(applied.file, applied.ids);
    const changes: SettingChange[] = [];
    let reductions: string[] = [];
    const getImportResult = () => ({ changes, reductions });
    const { audit } = executing;
    const auditAndCollectChanges: typeof audit.write = (subject, outcome, ...rest) => {
      if (outcome === "ok") changes.push(...extractSettingChanges(subject));
      return audit.write(subject, outcome, ...rest);
    };
    await executeAllOrNone(
      { ...executing, audit: { ...audit, write: auditAndCollectChanges } },
      async (run) => {
        const before = await readSettings();
        const execute: ExecuteSetting = (name, input) =>
          run(operations[name], caller, input, createLocalRequest());
        const matchDeps = { clusters, health, execute, configs: new Map() };
        const entries = await matchEntries({ settings, rawSettings: settings }, [], matchDeps);
        const { refusals } = await saveEntries(
          entries.map((matched) => ({ ...matched, edit: matched.entry })),
          { clusters, execute },
        );
        if (refusals[0] !== undefined) throw refusals[0].error;
        // `describeSurprisingChanges` describes the changes of the cluster itself.
        const weaker = findWeakenings(before, await readSettings(), new Date(clock.nowMs()));
        const texts = weaker.filter(({ topic }) => topic !== "cluster").map(({ text }) => text);
        reductions = [...new Set([...texts, ...describeSurprisingChanges(changes)])];
        if (!isWanted(getImportResult())) throw rolledBack;
      },
    ).catch((error: unknown) => (error === rolledBack ? undefined : Promise.reject(error)));
    return getImportResult();
  };
}

const isSame = (value: unknown, other: unknown): boolean => JSON.stringify(value) === JSON.stringify(other);

/** A new key or lock for a destination needs no confirmation. `findWeakenings` finds those that reduce protection. */
const connectionFields = ["location", "config"];

/** The values that an operation has replaced, from its audit entry, which has no secrets. */
function extractSettingChanges({
  action,
  changes,
}: Pick<AuditedAction, "action" | "changes">): SettingChange[] {
  const { before, after } = changes ?? {};
  if (!before || !after) return [];
  const [kind] = action.split(".");
  return Object.keys(after)
    .filter((field) => field in before && !connectionFields.includes(field))
    .filter((field) => !isSame(before[field], after[field]))
    .map((field) => ({ setting: `${kind}.${field}`, before: before[field], after: after[field] }));
}

/** Changes that an operator doesn't expect of an import, even if they weaken nothing. */
function describeSurprisingChanges(changes: readonly SettingChange[]): string[] {
  return changes
    .map(({ setting, before, after }) => {
      if (setting === "cluster.addresses" && Array.isArray(before) && Array.isArray(after))
        return before.every((address) => after.includes(address))
          ? null
          : "replace the addresses of the cluster";
      if (setting === "cluster.objectiveMinutes")
        return Number(after) > Number(before) ? "alert later if snapshots stop" : null;
      const isDestinationSetting = setting.startsWith("destination.") && setting !== "destination.adopts";
      return isDestinationSetting ? "replace the settings of a destination" : null;
    })
    .filter((weakening) => weakening !== null);
}
