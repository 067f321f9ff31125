import type { z } from "zod";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import { parseAgeMs } from "#core/kernel/time/age.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import { createEmptyOrVaultFolderFinder } from "./check-folders.ts";
import type { ChangesPage, changesInput, SnapshotChange } from "./contract.ts";
import { createKeyFinder } from "./key-search/find-keys.ts";
import { toSnapshotChange } from "./rows.ts";
import type { IndexAccess } from "./snapshots-before-deletions.ts";
import { createStillMissingKeyFinder } from "./still-missing.ts";
import type { ChangeRecord } from "./store.ts";
import { createFolderSuggestions } from "./suggest-folders.ts";

export type ChangeService = ReturnType<typeof createChangeService>;

/** Returns the changes between snapshots that `summaries.ts` found. */
export function createChangeService(deps: IndexAccess & { clock: Clock }) {
  const { store, clock } = deps;
  const findMissing = createStillMissingKeyFinder(deps);
  const findKeys = createKeyFinder(deps);

  async function toChanges(rows: readonly ChangeRecord[]): Promise<SnapshotChange[]> {
    const ids = rows.flatMap(({ id, beforeId }) => (beforeId === null ? [id] : [id, beforeId]));
    const keptIds = await store.filterGoodIds(ids);
    return rows.map((row) => toSnapshotChange(row, keptIds));
  }

  return {
    findKeys,
    checkFolders: createEmptyOrVaultFolderFinder(deps),
    suggestFolders: createFolderSuggestions(deps),
    async get(id: string): Promise<SnapshotChange | null> {
      const changeRecord = await store.find(id);
      return changeRecord === null ? null : ((await toChanges([changeRecord]))[0] ?? null);
    },

    async listPage(input: z.output<typeof changesInput>, reach: Reach): Promise<ChangesPage> {
      const { clusterId, datacenter, cursor, limit } = input;
      const filter = { clusterId, datacenter, reach, since: parseSince(input.since, clock.nowMs()) };
      const changeRecords = await store.listPage(filter, parseTimeCursor(cursor), limit);
      const { rows, nextCursor } = toTimePage(changeRecords, limit, ({ takenAt }) => takenAt);
      const page = { rows: await toChanges(rows), nextCursor, waiting: await store.countUncompared(filter) };
      const dc = findDatacenterOnFirstPage(input, reach);
      return { ...page, missing: dc && (await findMissing({ ...filter, ...dc })) };
    },
  };
}

/** null unless the request is for the first page of one datacenter that the caller can see. */
function findDatacenterOnFirstPage(
  { clusterId, datacenter, cursor }: z.output<typeof changesInput>,
  reach: Reach,
): Datacenter | null {
  if (clusterId === undefined || datacenter === undefined || cursor !== undefined) return null;
  const dc = { clusterId, datacenter };
  return isPartlyInReach(reach, dc) ? dc : null;
}

/** `24h` ago, or a time. */
export function parseSince(text: string, nowMs: number): Date {
  const ageMs = parseAgeMs(text);
  return new Date(ageMs === null ? text : nowMs - ageMs);
}
