import { sumBy } from "#core/kernel/collections/sum.ts";
import { AppError } from "#core/kernel/errors.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { compareArchives } from "../compare/compare-archives.ts";
import {
  type CompareResult,
  type CompareSummary,
  classifyKindChurn,
  type KindCounts,
  type ReplicatingDatacenter,
} from "../compare/contract.ts";
import type { VerifyReport } from "../contract.ts";
import type { RecordKind } from "../records/visitor.ts";
import { createDifferenceLines, type DifferenceLine, runArchiveJobInThread } from "../thread/index.ts";
import { createAutomaticChangeGroups } from "./automatic-changes.ts";
import type { IdentityReport, KindIdentity } from "./contract.ts";
import { toKindAndIdentityKey, toNodeIdentity } from "./restore-facts.ts";
import { createTombstoneSet } from "./tombstone-set.ts";

type IdentityOptions = {
  /** Reads the archive that should be there, from its beginning. */
  readonly wanted: () => Promise<AsyncIterable<Buffer>>;
  /** Reads the archive that was fetched. */
  readonly found: () => Promise<AsyncIterable<Buffer>>;
  /**
   * The target's raft index before the restore. Records with a higher index were written since. null: no difference is
   * explained that way.
   */
  readonly sinceIndex: number | null;
  /** Records that Consul removes automatically, see ArchiveRestoreFacts. Their absence is explained. */
  readonly endsByItself?: readonly string[];
  /**
   * Nodes that stay until a user removes them, see ArchiveRestoreFacts. If they or their services are missing, that is
   * unexplained.
   */
  readonly externalNodes?: readonly string[];
  /**
   * A raft index that the target had before the restore. An additional catalog record that isn't newer is left from the
   * previous data, so it is unexplained.
   */
  readonly previousIndex?: number | null;
  /** A locked key can be deleted with its session. If set, it needs no tombstone, which Consul only keeps for 15 minutes. */
  readonly mayLackLockedKeys?: boolean;
  /** The Consul version of the restored datacenter, if known, for the explanations. */
  readonly version?: string;
  /** The primary datacenter, if ACLs and config entries come from another one. */
  readonly primary?: ReplicatingDatacenter | null;
  /** If not set, a worker thread does the work. The single-file program can't start one. */
  readonly inProcess?: boolean;
  readonly signal?: AbortSignal;
};

/**
 * Kinds that change automatically: agents register and deregister, sessions end, and locks with them. Their differences
 * don't show which archive was restored.
 */
const movingKinds: ReadonlySet<RecordKind> = new Set([
  "node",
  "service",
  "check",
  "session",
  "service-virtual-ip",
  "free-virtual-ip",
  // The parts of a large write that raft has not received completely. It has no index, and Consul before 1.7 didn't
  // write this record.
  "chunking-state",
]);
/** Names of removed keys are kept until the tombstones, which come last, show when the keys were deleted. */
const removedKeysMax = 200_000;
const examplesMax = 10;

/**
 * Compares two archives record by record in a worker thread, and looks for a reason for every difference.
 * @throws AppError `archive_invalid` if the wanted archive does not verify, `consul_broken_stream` if the fetched one
 * does not.
 */
export async function compareRestoredArchive(options: IdentityOptions): Promise<IdentityReport> {
  const judge = createDifferenceClassifier(options);
  const result = await (options.inProcess === true ? compareInProcess : compareInThread)(options, judge.take);
  if (result.summary === null) throw createNotComparedError(result.reports, result.outcome);
  const [{ meta: wanted }, { meta: fetchedMeta }] = result.reports;
  const hasOtherLeader = wanted !== null && wanted.servers.length > 1 && wanted.term !== fetchedMeta?.term;
  return {
    ...judge.report(result.summary, fetchedMeta?.index ?? null),
    ...(hasOtherLeader && { hasOtherLeader }),
  };
}

type OnLine = (line: DifferenceLine) => void;

async function compareInThread(options: IdentityOptions, take: OnLine): Promise<CompareResult> {
  const { signal, wanted, found, version, primary } = options;
  const onOutput = createLineReader(take).write;
  const job = { kind: "compare", version, primary } as const;
  return (await runArchiveJobInThread(job, [wanted, found], { signal, onOutput })).result;
}

async function compareInProcess(options: IdentityOptions, take: OnLine): Promise<CompareResult> {
  const { signal, wanted, found, version, primary } = options;
  const lineWriter = createDifferenceLines();
  const lines = createLineReader(take);
  return compareArchives(await wanted(), await found(), {
    includeChurn: true,
    version,
    primary,
    onDifference: (difference) => lines.write(lineWriter.next(difference)),
    ...(signal !== undefined && { signal }),
  });
}

type Tally = {
  moved: number;
  writtenSince: number;
  migrated: number;
  lost: number;
  replicated: number;
  unexplained: number;
  /** Records that exist on only one side and don't matter. They don't count as equal. */
  ignoredOneSided: number;
};

const catalogKinds: ReadonlySet<RecordKind> = new Set(["node", "service", "check"]);

/** 0 if the found archive lacks the record, or if the record has no index. */
const getFoundIndex = ({ after }: DifferenceLine): number => after?.modifyIndex ?? 0;

/** A record that the load has migrated, or of which it has dropped a part, is still the archive's own. */
const isFromElsewhere = (line: DifferenceLine): boolean =>
  getFoundIndex(line) > 0 &&
  classifyKindChurn(line.kind) !== "always" &&
  (line.byConsul === undefined || line.byConsul.act === "replicated");

function createDifferenceClassifier(options: IdentityOptions) {
  const { sinceIndex, previousIndex = null, mayLackLockedKeys = false } = options;
  const endsByItself = new Set(options.endsByItself);
  const externalNodes = new Set(options.externalNodes);
  let fromElsewhere = 0;
  let missing = 0;
  const tallies = new Map<string, Tally>();
  const examples: string[] = [];
  const automaticChanges = createAutomaticChangeGroups();
  /** With each key, whether a session had locked it. */
  const removedKeys = new Map<string, boolean>();
  const newerTombstones = createTombstoneSet();
  const isWrittenSinceRestore = (index: number | null | undefined) =>
    sinceIndex !== null && index !== null && index !== undefined && index > sinceIndex;

  function getOrCreateTally(line: Pick<DifferenceLine, "kind" | "typeName">): Tally {
    const name = `${line.kind}\0${line.typeName}`;
    const existingTally = tallies.get(name);
    if (existingTally !== undefined) return existingTally;
    const newTally = {
      moved: 0,
      writtenSince: 0,
      migrated: 0,
      lost: 0,
      replicated: 0,
      unexplained: 0,
      ignoredOneSided: 0,
    };
    tallies.set(name, newTally);
    return newTally;
  }

  function noteUnexplained(line: Pick<DifferenceLine, "kind" | "typeName" | "change">, label: string): void {
    getOrCreateTally(line).unexplained += 1;
    if (examples.length < examplesMax) examples.push(`${changeLabels[line.change]} ${line.kind} ${label}`);
  }

  function noteUnexplainedKeyRemoval(id: string): void {
    noteUnexplained({ kind: "kv", typeName: "KVS", change: "removed" }, decodeKeyText(id));
  }

  /** Whether agents and the leader can't have caused this difference in the catalog. */
  function isLastingCatalogDifference(line: DifferenceLine): boolean {
    if (!catalogKinds.has(line.kind)) return false;
    if (line.change === "removed") return externalNodes.has(toNodeIdentity(line.kind, line.id));
    const index = getFoundIndex(line);
    return line.change === "added" && index > 0 && index <= (previousIndex ?? 0);
  }

  return {
    take(line: DifferenceLine): void {
      if (isFromElsewhere(line)) fromElsewhere += 1;
      if (line.kind === "tombstone") {
        // A key that was deleted after the restore leaves a newer tombstone.
        if (line.change !== "removed" && isWrittenSinceRestore(line.after?.modifyIndex))
          newerTombstones.add(Buffer.from(line.id));
        return;
      }
      const tally = getOrCreateTally(line);
      if (line.churn) {
        if (line.change === "added" || line.change === "removed") tally.ignoredOneSided += 1;
        return;
      }
      if (line.byConsul !== undefined) {
        tally[line.byConsul.act] += 1;
        automaticChanges.add(line.byConsul, `${line.kind} ${line.id}`);
        return;
      }
      const isLockOnly =
        line.kind === "kv" &&
        line.parts.length > 0 &&
        line.parts.every((part) => part === "session" || part === "lockIndex");
      const hasEnded =
        line.change === "removed" && endsByItself.has(toKindAndIdentityKey(line.kind, line.id));
      const isMoving = movingKinds.has(line.kind) && !isLastingCatalogDifference(line);
      if (isMoving || isLockOnly || hasEnded) tally.moved += 1;
      else if (isWrittenSinceRestore(line.after?.modifyIndex)) tally.writtenSince += 1;
      else if (
        line.kind === "kv" &&
        line.change === "removed" &&
        sinceIndex !== null &&
        line.ns === "" &&
        removedKeys.size < removedKeysMax
      )
        removedKeys.set(line.id, Boolean(line.before?.session));
      else {
        if (line.change === "removed") missing += 1;
        const ns = line.ns === "" ? "" : ` (${line.ns})`;
        noteUnexplained(line, line.kind === "kv" ? `${decodeKeyText(line.id)}${ns}` : line.id);
      }
    },

    report(summary: CompareSummary, foundIndex: number | null): IdentityReport {
      for (const [id, wasLocked] of removedKeys) {
        const tally = getOrCreateTally({ kind: "kv", typeName: "KVS" });
        if (newerTombstones.covers(Buffer.from(id, "base64url"))) tally.writtenSince += 1;
        else if (wasLocked && mayLackLockedKeys) tally.moved += 1;
        else noteUnexplainedKeyRemoval(id);
      }
      const comparedKinds = summary.kinds.filter(({ kind }) => classifyKindChurn(kind) !== "always");
      const kinds = comparedKinds
        .map((counts) => toKindIdentity(counts, tallies.get(`${counts.kind}\0${counts.typeName}`)))
        .filter(({ wanted, found }) => wanted + found > 0);
      const sum = (name: Exclude<keyof Tally, "ignoredOneSided"> | "wanted" | "found" | "equal") =>
        sumBy(kinds, (kind) => kind[name]);
      const unexplainedTotal = sum("unexplained");
      return {
        matches: unexplainedTotal === 0,
        missing,
        isExact: summary.identical,
        wanted: sum("wanted"),
        found: sum("found"),
        equal: sum("equal"),
        moved: sum("moved"),
        writtenSince: sum("writtenSince"),
        migrated: sum("migrated"),
        lost: sum("lost"),
        replicated: sum("replicated"),
        unexplained: unexplainedTotal,
        fromElsewhere,
        byConsul: automaticChanges.result(),
        kinds,
        examples,
        foundIndex,
      };
    },
  };
}

const changeLabels = { added: "unknown", changed: "other", removed: "missing", touched: "touched" } as const;

function decodeKeyText(id: string): string {
  return Buffer.from(id, "base64url").toString("utf8");
}

function toKindIdentity(counts: KindCounts, tally: Tally | undefined): KindIdentity {
  const { kind, typeName, added, changed, removed, churn, identical } = counts;
  // Churn means that a record was written again with the same content, so both sides have it.
  const equal = identical + churn - (tally?.ignoredOneSided ?? 0);
  return {
    kind,
    typeName,
    wanted: equal + changed + removed,
    found: equal + changed + added,
    equal,
    moved: tally?.moved ?? 0,
    writtenSince: tally?.writtenSince ?? 0,
    migrated: tally?.migrated ?? 0,
    lost: tally?.lost ?? 0,
    replicated: tally?.replicated ?? 0,
    unexplained: tally?.unexplained ?? 0,
  };
}

/** Parses lines of JSON from chunks that can end within a line. */
function createLineReader(take: (line: DifferenceLine) => void) {
  let rest = "";
  const decoder = new TextDecoder();
  return {
    write(bytes: Buffer): void {
      const parts = (rest + decoder.decode(bytes, { stream: true })).split("\n");
      rest = parts.pop() ?? "";
      for (const part of parts) take(parseTransientJson<DifferenceLine>(part));
    },
  };
}

function createNotComparedError(reports: readonly [VerifyReport, VerifyReport], outcome: string): AppError {
  const bad = reports.findIndex((report) => !report.ok);
  const isFetched = bad === 1;
  const why = reports[bad]?.findings[0]?.text ?? `the comparison ended with ${outcome}`;
  return new AppError(
    isFetched ? "consul_broken_stream" : "archive_invalid",
    `${isFetched ? "The downloaded archive" : "The archive"} does not verify: ${why}`,
  );
}
