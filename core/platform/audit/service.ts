import type { z } from "zod";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { AuditedAction, Caller } from "#core/kernel/operations/operation.ts";
import { createStoppingError, isAbandoned } from "#core/kernel/rounds.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { createApprovalReader } from "./approvals/approvals.ts";
import { listChainBreaks, noteChainBreak } from "./chain/breaks.ts";
import { createChainSigners, type EarlierKey } from "./chain/canonical.ts";
import { upgradeChainAndCheckEnd } from "./chain/prepare.ts";
import { verifyAuditChain } from "./chain/verify.ts";
import type {
  AuditEntry,
  AuditOutcome,
  auditFilter,
  ChainReport,
  ExportFormat,
  LastChainReport,
} from "./contract.ts";
import { type AnchorSettings, createAnchors } from "./outside/anchors.ts";
import { exportRows } from "./outside/export.ts";
import { type AuditReceiver, createFeeds } from "./outside/feeds.ts";
import { createFolderFiles } from "./outside/folder-files.ts";
import { createSegments } from "./outside/segments.ts";
import { listAuditClusters } from "./reading/clusters.ts";
import { buildOpenIntentsSql } from "./reading/lookups-sql.ts";
import { readMentions } from "./reading/mentions.ts";
import { createAuditReads } from "./reading/reads.ts";
import { toAuditEntry, toStoredTime } from "./reading/rows.ts";
import { listAuditTokens } from "./reading/tokens.ts";
import { createAuditStore, type NewAuditEntry } from "./store.ts";
import { createSystemSubject } from "./system-subject.ts";
import { createUploadScopeResolver, findSecondScope } from "./upload-scope.ts";

export type AuditSubject = AuditedAction;
export type AuditService = ReturnType<typeof createAuditService>;

export type AuditDeps = {
  db: Database;
  clock: Clock;
  log: Logger;
  /** Seals the chain. An attacker with this key and the database can write a new log. */
  chainKey: string;
  /** The keys from before rotations, oldest first. */
  earlierKeys?: readonly EarlierKey[];
  /** Throws if a rotation has replaced `chainKey` since this process read it. */
  assertKey?: () => Promise<void>;
  /** The folder for archived segments. */
  folder: string;
  anchors?: AnchorSettings;
  receivers?: readonly AuditReceiver[];
  /** Only for tests. */
  entriesPerSegment?: number;
  /** Only for tests: the name of this host. */
  host?: string;
};

/** The migration that added the chain. It is applied once, so removing all hashes later can't repeat that start. */
const chainMigration = "20261122192616_access_and_audit";
/** Below this entry every intent has its outcome; so a log of a million rows isn't searched at each start. */
const openFromKey = "audit.openFrom";
const noAnchors: AnchorSettings = {
  file: null,
  url: null,
  everyMs: 0,
  post: () => Promise.resolve(),
  own: false,
};

/** Writes and reads the audit log. A failed write is always thrown, because no action may happen without its entry. */
export function createAuditService(deps: AuditDeps) {
  const { db, clock, log, folder, entriesPerSegment } = deps;
  const seals = createChainSigners(deps.chainKey, deps.earlierKeys);
  const store = createAuditStore(db, seals, deps.assertKey);
  const reads = createAuditReads(store);
  const filing = createUploadScopeResolver(store);
  const folderFiles = createFolderFiles({ store, folder, host: deps.host });
  const settings = deps.anchors ?? noAnchors;

  const feeds = createFeeds({ store, clock, log, receivers: deps.receivers ?? [] });
  const stopping = new AbortController();
  const { signal } = stopping;
  const chainDeps = { store, seals, clock, log, folder, folderFiles, signal };
  const anchors = createAnchors({ ...chainDeps, settings });
  const segments = createSegments({
    ...chainDeps,
    entriesPerSegment,
    readLastSentEntry: feeds.readLastSentEntry,
  });
  let verifying: Promise<ChainReport> | null = null;
  let lastReport: ChainReport | null = null;
  let nextCheckMs = 0;
  /** Archiving and checking wait for each other, because the check needs all rows. */
  const { inTurn, idle } = createTurns();

  /** @param detail details of the outcome; must not contain secrets */
  async function write(
    subject: AuditSubject,
    outcome: AuditOutcome,
    detail: string | null = null,
    tx?: Tx,
  ): Promise<number> {
    const target = await filing.resolveTarget(subject, tx);
    const at = toStoredTime(new Date(clock.nowMs()));
    const row = {
      ...toActorFields(subject.caller),
      ...toSubjectFields({ ...subject, target }),
      outcome,
      detail: truncateText(detail),
    };
    const entry = await store.append({ at, ...row }, tx);
    const second = findSecondScope({ ...subject, target }, outcome);
    if (second !== null)
      await store.append({ at, ...row, clusterId: second.clusterId, datacenter: second.datacenter }, tx);
    return entry;
  }

  const service = {
    ...reads,
    write,
    listClusters: () => listAuditClusters(store),
    listChainBreaks: () => listChainBreaks(store),
    listTokens: () => listAuditTokens(store),
    readMentions: (entries: readonly AuditEntry[]) => readMentions(store, entries),
    approvals: createApprovalReader(db),
    setWriterLookup: filing.setWriterLookup,

    anchors,
    feeds,

    /** Writes the last entry with this key, and hands the log over to the next. @returns the number of that entry. */
    async logKeyChangeAndResign(
      subject: AuditSubject,
      detail: string,
      nextKey: string,
      tx: Tx,
    ): Promise<number> {
      const entry = await write(subject, "ok", detail, tx);
      await store.resignHeadAndSegments(createChainSigners(nextKey), tx);
      return entry;
    },

    /**
     * Call it before anything is written. Adds the older rows to the chain in the start that upgrades, and checks the
     * chain's end.
     */
    async prepareChainAndSearchIndex(): Promise<void> {
      const isUpgrade = db.migration.applied.includes(chainMigration);
      const { chained, fault } = await upgradeChainAndCheckEnd(store, seals, isUpgrade);
      await store.fillSearch();
      if (fault !== null) log.warn({ fault }, "unexpected end of the audit log hash chain; verify the log");
      if (chained === 0) return;
      log.warn({ entries: chained }, "entries from before the chain were chained");
      await write(
        createSystemSubject({
          action: "audit.chain",
          by: "snapkeep",
          target: { id: null, label: "audit log" },
        }),
        "ok",
        `${chained} entries from before the chain`,
      );
    },

    /**
     * Actions without an outcome, with the data for their outcome entry. They are in progress or were interrupted by a
     * crash.
     */
    async listOpenIntents(): Promise<AuditSubject[]> {
      const from = Number((await store.readSetting(openFromKey)) ?? 0);
      const { head } = await store.readBounds();
      const intents = (await store.queryRows(buildOpenIntentsSql(store.dialect, from))).map(toAuditEntry);
      const openFrom = intents[0]?.entry ?? (head?.entry ?? 0) + 1;
      if (openFrom > from) await store.putSetting(openFromKey, String(openFrom));
      return intents.map(toOpenActionSubject);
    },

    /** A call during a running check gets its result. */
    verify(): Promise<ChainReport> {
      verifying ??= inTurn(async () => {
        lastReport = await verifyAuditChain({ ...chainDeps, readAnchors: anchors.read });
        nextCheckMs = clock.monotonicMs() + restPerCheck * lastReport.durationMs;
        if (lastReport.broken !== null)
          await noteChainBreak(store, lastReport.broken, lastReport.checkedAt).catch((error: unknown) =>
            log.error({ err: error }, "break of the hash chain could not be saved"),
          );
        return lastReport;
      }).finally(() => {
        verifying = null;
      });
      return verifying;
    },
    /**
     * The result of the last check, and the number of entries since then.
     * @param mayCheck checks them now, unless a long check has just ended
     */
    async readStatusAndVerifyIfDue({ mayCheck }: { mayCheck: boolean }): Promise<LastChainReport> {
      const { last } = await store.readBounds();
      const unchecked = Math.max(
        0,
        (last ?? 0) - (lastReport?.lastEntry ?? lastReport?.archivedThrough ?? 0),
      );
      if (mayCheck && unchecked > 0 && verifying === null && clock.monotonicMs() >= nextCheckMs)
        void service.verify().catch((error: unknown) => {
          if (!isAbandoned(error)) log.error({ err: error }, "hash chain could not be verified");
        });
      return { report: lastReport, unchecked, isChecking: verifying !== null };
    },
    export: (filter: z.output<typeof auditFilter>, format: ExportFormat) => exportRows(reads, filter, format),
    listSegments: segments.list,
    archive: (keepDays: number) => inTurn(() => segments.archiveAndDeleteOldEntries(keepDays)),
    /** Abandons checking and archiving, whether a round, a page or a user has started it. Entries can still be written. */
    async stopChecks(): Promise<void> {
      stopping.abort(createStoppingError());
      await idle();
    },
  };
  return service;
}

/** An open page requests this every half minute, and checking years of entries can take that long. */
const restPerCheck = 20;

function toOpenActionSubject(row: AuditEntry): AuditSubject {
  const { action, clusterId, datacenter, reason, correlationId } = row;
  const target = {
    id: row.targetId,
    label: row.target,
    snapshotId: row.snapshotId,
    ...(clusterId === null ? {} : { scopes: [{ clusterId, datacenter }] }),
  };
  return createSystemSubject({ action, by: "restart", target, reason, correlationId });
}

function toActorFields(
  caller: Caller | null,
): Pick<NewAuditEntry, "actorKind" | "actorId" | "actorName" | "role" | "signedInWith"> {
  if (caller === null)
    return { actorKind: "unknown", actorId: null, actorName: "unknown", role: "none", signedInWith: null };
  const { kind, name } = caller;
  switch (kind) {
    case "system":
      return { actorKind: kind, actorId: null, actorName: name, role: "system", signedInWith: null };
    case "token":
      return {
        actorKind: kind,
        actorId: caller.tokenId,
        actorName: name,
        role: caller.role,
        signedInWith: null,
      };
    case "person": {
      const { userId, role, signedInWith } = caller;
      return { actorKind: kind, actorId: userId, actorName: name, role, signedInWith };
    }
    default:
      return kind satisfies never;
  }
}

/**
 * More than any input allows. The entry of a rejected request contains the requested target, which the caller can
 * choose.
 */
const textCharsMax = 2_000;

function truncateText<Text extends string | null>(text: Text): Text | string {
  return text === null || text.length <= textCharsMax ? text : `${text.slice(0, textCharsMax - 1)}…`;
}

function toSubjectFields({ action, request, target, reason, correlationId, changes }: AuditSubject) {
  const { requestId, address, userAgent, door } = request;
  // One side of a comparison can be an upload without a cluster.
  const scope = target.scopes?.find(({ clusterId }) => clusterId !== null) ?? target.scopes?.[0];
  return {
    address,
    userAgent,
    door,
    action,
    target: truncateText(target.label),
    targetId: truncateText(target.id),
    snapshotId: target.snapshotId ?? null,
    clusterId: scope?.clusterId ?? null,
    datacenter: scope?.datacenter ?? null,
    reason: truncateText(reason),
    changesJson: changes === undefined || changes === null ? null : JSON.stringify(changes),
    requestId,
    correlationId,
  };
}
