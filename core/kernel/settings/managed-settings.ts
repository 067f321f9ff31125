import { createConflictError } from "../errors.ts";
import type { Datacenter } from "../operations/scope.ts";
import type { FollowedFiles } from "./follow-files.ts";

/** The credentials of a cluster, destination or channel that come from files, by field. */
export type FileCredentials = FollowedFiles<Readonly<Record<string, string>>>;
/** `label`: `orders in prod/dc1`. `channelFault`: why the files of its channel weren't used. */
export type ManagedTeam = Datacenter & {
  label: string;
  tokenHashes: readonly string[];
  channelFault: string | undefined;
};
/** Where saved settings differ from the file: fields that it omits, and new locations that weren't applied. */
type Deviations = {
  keptFields: readonly string[];
  refusedMoves: readonly string[];
  leftovers: readonly string[];
  /** Their tokens and datacenters can end at any time, so each check of alerts looks at them. */
  teams?: readonly ManagedTeam[];
  /** There is no file, but teams are left from one. */
  lacksFile?: boolean;
};
export type ManagedSettings = ReturnType<typeof createManagedSettings>;

/** Blocks changes to objects of the settings file: the next start would revert them. */
export function createManagedSettings() {
  let managedIds: ReadonlySet<string> = new Set();
  let credentialsById: ReadonlyMap<string, FileCredentials> = new Map();
  let managedReason = "";
  let doubt: string | null = null;
  let deviations: Deviations = { keptFields: [], refusedMoves: [], leftovers: [] };
  const getManagedReason = (id: string): string | null => (managedIds.has(id) ? managedReason : null);
  return {
    /** @param warnings describe settings in the file that have no effect. */
    markAsManaged(file: string, ids: Iterable<string>, warnings: readonly string[] = []): void {
      doubt = warnings.length === 0 ? null : `In ${file}, ${warnings.join("; ")}.`;
      managedIds = new Set(ids);
      managedReason = `This is managed in ${file}. Change it there and restart Snapkeep.`;
    },
    /** @param credentials by the ID of their object. */
    followCredentials(credentials: ReadonlyMap<string, FileCredentials>): void {
      credentialsById = credentials;
    },
    /** The stored settings of an object, with the credentials that its files have now. */
    applyRenewedCredentials: <Stored extends object>(id: string, stored: Stored): Stored => ({
      ...stored,
      ...credentialsById.get(id)?.read(),
    }),
    /** Why the object's renewed files aren't used, or null. */
    getRenewalProblem: (id: string): string | null => credentialsById.get(id)?.getProblem() ?? null,
    getSettingsFileWarning: (): string | null => doubt,
    setDeviations(currentDeviations: Deviations): void {
      deviations = currentDeviations;
    },
    getDeviations: (): Deviations => deviations,
    /** Returns the reason why the object can't be changed, or null. */
    getManagedReason,
    /** @throws AppError `conflict` */
    assertNotManaged(id: string): void {
      const reason = getManagedReason(id);
      if (reason !== null) throw createConflictError(reason);
    },
  };
}
