import { z } from "zod";
import { toJson } from "#core/engine/db/index.ts";
import { defineStoredJson, parseIfJson } from "#core/kernel/stored-json.ts";
import {
  raftServer,
  recordCount,
  type SnapshotDetail,
  type SnapshotRow,
  snapshotDetail,
  snapshotRow,
} from "../contract.ts";
import { isFoundCopy } from "../found-copy.ts";
import type { SnapshotRecord } from "../store.ts";
import { toLoadProblem } from "../storing/load-problem.ts";
import type { TransferStatus } from "../storing/transfer-progress.ts";

const headersSchema = z.array(z.tuple([z.string(), z.string()]));
const storedHeaders = defineStoredJson("the response headers of a snapshot", headersSchema);
const recordsSchema = z.array(recordCount);
const storedRecords = defineStoredJson("the record types of a snapshot", recordsSchema);

// The archive engine has validated meta.json. This only selects the fields for screens.
const metaSchema = z.object({
  ID: z.string(),
  Index: z.number(),
  Term: z.number(),
  Version: z.number(),
  ConfigurationIndex: z.number().default(0),
  Size: z.number(),
  Configuration: z
    .object({
      Servers: z
        .array(z.object({ ID: z.string(), Address: z.string(), Suffrage: z.number() }))
        .nullish()
        .transform((servers) => servers ?? []),
    })
    .nullish(),
});

const storedDetail = snapshotDetail.omit({ fetching: true, fetchFault: true });
const suffrages = ["voter", "nonvoter", "staging"] as const;

const toNumber = (value: bigint | null): number | null => (value === null ? null : Number(value));

/** Converts a row for pages and programs. `liveProgress` is newer than the row while an operation runs here. */
export function toSnapshotRow(row: SnapshotRecord, liveProgress: TransferStatus | null): SnapshotRow {
  const inProgress = row.state === "taking" || row.state === "uploading";
  return toJson(snapshotRow, {
    ...row,
    isFoundCopy: isFoundCopy(row),
    recordChanges: toRecordChanges(row.recordChangesJson),
    drill: toDrill(row),
    restored:
      row.restoredBy === null || row.restoredAt === null
        ? null
        : { id: row.restoredBy, at: row.restoredAt.toISOString() },
    loadProblem: toLoadProblem(row.loadProblemJson),
    progress: inProgress ? toRowProgress(row, liveProgress) : null,
  });
}

const recordChanges = z.object({
  added: z.number(),
  changed: z.number(),
  removed: z.number(),
  isFirst: z.boolean(),
});
const storedChanges = defineStoredJson("the changes in a snapshot", recordChanges);
export type StoredRecordChanges = z.infer<typeof recordChanges>;

function toRecordChanges(json: string | null): SnapshotRow["recordChanges"] {
  const changes = storedChanges.readOr(json, null);
  if (changes === null) return null;
  const { isFirst, ...counts } = changes;
  return isFirst ? null : counts;
}

function toDrill(row: SnapshotRecord): SnapshotRow["drill"] {
  const { drillId, drillState, drilledAt, drillMs, drillConsulVersion } = row;
  if (drillId === null || drilledAt === null) return null;
  return {
    id: drillId,
    state: drillState ?? "failed",
    at: drilledAt.toISOString(),
    ms: drillMs ?? 0,
    consulVersion: drillConsulVersion,
  };
}

function toRowProgress(row: SnapshotRecord, liveProgress: TransferStatus | null): SnapshotRow["progress"] {
  return {
    phase: liveProgress?.phase ?? row.phase,
    bytesDone: liveProgress?.bytesDone ?? Number(row.bytesDone),
    bytesExpected: liveProgress?.bytesExpected ?? toNumber(row.bytesExpected),
    bytesPerSecond: liveProgress?.bytesPerSecond ?? null,
    startedAt: row.startedAt.toISOString(),
    firstByteMs: liveProgress?.firstByteMs ?? row.firstByteMs,
    cancellable: liveProgress !== null,
  };
}

export function toSnapshotDetail(
  row: SnapshotRecord,
  liveProgress: TransferStatus | null,
  copies: readonly string[],
): z.output<typeof storedDetail> {
  return toJson(storedDetail, {
    ...row,
    ...toSnapshotRow(row, liveProgress),
    responseHeaders: storedHeaders.readOr(row.responseHeadersJson, []),
    transfer:
      row.transferMs === null || row.transferLimitMs === null
        ? null
        : { ms: row.transferMs, limitMs: row.transferLimitMs },
    meta: row.metaJson === null ? null : parseStoredSnapshotMeta(row.metaJson),
    records: storedRecords.readOr(row.recordsJson, []),
    copies: [...copies],
  });
}

export function parseStoredSnapshotMeta(json: string): SnapshotDetail["meta"] {
  // The text comes from the archive, so another shape is no fault of the database.
  const parsed = metaSchema.safeParse(parseIfJson(json));
  if (!parsed.success) return null;
  const meta = parsed.data;
  return {
    id: meta.ID,
    index: meta.Index,
    term: meta.Term,
    version: meta.Version,
    configurationIndex: meta.ConfigurationIndex,
    sizeBytes: meta.Size,
    createdAt: parseTimeFromRaftId(meta.ID)?.toISOString() ?? null,
    servers: (meta.Configuration?.Servers ?? []).map((server) =>
      raftServer.parse({
        id: server.ID,
        address: server.Address,
        suffrage: suffrages[server.Suffrage] ?? "voter",
      }),
    ),
  };
}

/** The raft IDs of the servers that a snapshot's datacenter had. */
export const parseRaftServerIds = (metaJson: string | null): string[] =>
  parseStoredSnapshotMeta(metaJson ?? "")?.servers.map(({ id }) => id) ?? [];

/** Raft names a snapshot `<term>-<index>-<unix ms>`. @returns null if the ID has no plausible time. */
export function parseTimeFromRaftId(metaId: string): Date | null {
  const ms = Number(/^\d+-\d+-(\d{12,14})$/.exec(metaId)?.[1] ?? Number.NaN);
  return Number.isSafeInteger(ms) ? new Date(ms) : null;
}

/** `consul-dc1-1284113-20260723T023204Z.snap`: a name that describes the contents. */
export function formatSnapshotFileName(datacenter: string | null, raftIndex: number, takenAt: Date): string {
  const stamp = takenAt
    .toISOString()
    .replace(/\.\d+Z$/, "Z")
    .replace(/[-:]/g, "");
  const label = (datacenter ?? "upload").replace(/[^A-Za-z0-9._-]/g, "_");
  return `consul-${label}-${raftIndex}-${stamp}.snap`;
}
