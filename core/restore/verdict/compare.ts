import {
  compareRestoredArchive,
  type IdentityReport,
  readRestoreFacts,
} from "#core/engine/archive/identity/index.ts";
import type { ConsulPrimary } from "#core/engine/consul/index.ts";
import { decideRestoreVerdict, type RestoreVerdict } from "./verdict.ts";

type Open = () => Promise<AsyncIterable<Buffer>>;

/** One of the two archives whose data the target can have. */
export type RestoreComparisonSide = {
  open: Open;
  /**
   * Records that Consul removes automatically, with names from `toKindAndIdentityKey`. Includes tokens that expire before this
   * time.
   */
  listExpiringRecords: (endsBeforeMs: number) => Promise<readonly string[]>;
};

export type RestoreComparisonSides = {
  /** The restored snapshot. */
  sent: RestoreComparisonSide;
  /** The target's data before the restore. null: there is no safety snapshot. */
  before: RestoreComparisonSide | null;
  /** The raft index of the target before the restore. Null: unknown. */
  liveIndex: number | null;
  /** The raft index of the restored snapshot. null: unknown. */
  sentIndex: number | null;
  /** Consul responded with 200. Then `before` only matters if the target doesn't match what was sent. */
  isAnswered: boolean;
};

export type RestoreComparison = {
  verdict: RestoreVerdict;
  snapshot: IdentityReport;
  /** Null: there is no safety snapshot, or it didn't have to be compared. */
  safety: IdentityReport | null;
  /** With `both`: the archives differ, but all records in which they do have been written again since. */
  isInconclusive?: boolean;
  /** A leader that was elected after the safety snapshot didn't have the restored data. */
  isMissingOnNewLeader?: boolean;
};

export type RestoreComparisonOptions = {
  endsBeforeMs: number;
  /**
   * The datacenter that replicates ACLs and config entries to the target, which a restore can't change. null: the
   * target owns them.
   */
  primary: ConsulPrimary | null;
  signal: AbortSignal;
  /** If not set, a worker thread does the work. The single-file program can't start one. */
  inProcess?: boolean;
};

/**
 * Compares a new snapshot of the target with the restored snapshot and with the data before the restore.
 * @throws AppError with the reason if an archive can't be read.
 */
export async function compareRestoreSides(
  openTarget: Open,
  { sent, before, liveIndex, sentIndex, isAnswered }: RestoreComparisonSides,
  { endsBeforeMs, primary, signal, inProcess = false }: RestoreComparisonOptions,
): Promise<RestoreComparison> {
  const shared = { primary, inProcess, signal, mayLackLockedKeys: true };
  const compareWithSide = async (
    { open, listExpiringRecords }: RestoreComparisonSide,
    sinceIndex: number | null,
    catalog: { externalNodes?: readonly string[]; previousIndex?: number | null } = {},
  ) =>
    compareRestoredArchive({
      ...shared,
      ...catalog,
      wanted: open,
      found: openTarget,
      sinceIndex,
      endsByItself: await listExpiringRecords(endsBeforeMs),
    });
  const boundaryIndex = computeRestoreBoundaryIndex({ liveIndex, sentIndex, isAnswered });
  /** If nothing else shows whether the archive was applied, the catalog may only differ in what changes automatically. */
  async function compareWithCatalog(): Promise<IdentityReport> {
    const question = { open: sent.open, inThread: !inProcess, signal, sampleKeys: 1, endsBeforeMs };
    const { externalNodes } = await readRestoreFacts(question);
    return compareWithSide(sent, boundaryIndex, { externalNodes, previousIndex: liveIndex });
  }

  let snapshot = await (before === null && !isAnswered
    ? compareWithCatalog()
    : compareWithSide(sent, boundaryIndex));
  if (before === null || (isAnswered && snapshot.matches))
    return { verdict: decideRestoreVerdict(snapshot, null), snapshot, safety: null };
  const safety = await compareWithSide(before, liveIndex);
  if (decideRestoreVerdict(snapshot, safety, isAnswered) === "both") snapshot = await compareWithCatalog();
  const verdict = decideRestoreVerdict(snapshot, safety, isAnswered);
  if (verdict === "both") {
    const { matches } = await compareRestoredArchive({
      ...shared,
      wanted: sent.open,
      found: before.open,
      sinceIndex: null,
    });
    return { verdict, snapshot, safety, isInconclusive: !matches };
  }
  const isMissing = verdict !== "snapshot";
  return { verdict, snapshot, safety, isMissingOnNewLeader: isMissing && safety.hasOtherLeader === true };
}

/**
 * Records with a higher raft index were written after the restore. Raft continues from the higher index of the target and
 * the snapshot. If the target's index is unknown, only a 200 proves that the previous data is gone.
 */
function computeRestoreBoundaryIndex({
  liveIndex,
  sentIndex,
  isAnswered,
}: Pick<RestoreComparisonSides, "liveIndex" | "sentIndex" | "isAnswered">): number | null {
  if (liveIndex === null) return isAnswered ? sentIndex : null;
  return Math.max(liveIndex, sentIndex ?? 0);
}
