import { createTurns } from "#core/kernel/concurrency/turns.ts";
import { createConflictError, nullIfExpected } from "#core/kernel/errors.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import {
  areStillStranded,
  buildNodeRepairPlan,
  type DatacenterAccess,
  findStaleNodes,
  hasSameAddress,
  type ReplacedNode,
  repairStaleNodes,
} from "#core/restore/new-servers/index.ts";
import {
  type NodeRepairPlan,
  type OpenRepairs,
  openRepairs,
  type RepairedNodes,
  type RestoreDetail,
} from "../contract.ts";
import { otherConsulText, wereClusterAddressesReplaced } from "../other-consul.ts";
import { readArchivedNodeFacts } from "../preflight/new-servers-checks.ts";
import { areOtherServersAnswering, assertSameServersAnswer, createRepairClient } from "../same-servers.ts";
import type { RestoreRecord } from "../store.ts";
import type { RepairsDeps } from "./deps.ts";
import { readTokenThatTookSnapshot } from "./previous-token.ts";
import { createSavedTokenRepair, isTokenRejectedByConsul } from "./saved-token.ts";

const storedRepairs = defineStoredJson("the open repairs of a restore", openRepairs);

export type RestoreRepairs = ReturnType<typeof createRestoreRepairs>;

export const parseOpenRepairs = ({
  openRepairsJson,
}: Pick<RestoreRecord, "openRepairsJson">): OpenRepairs | null =>
  openRepairsJson === null ? null : storedRepairs.read(openRepairsJson);

/** What is still wrong after a restore has succeeded: nodes with old addresses, and a rejected token of Snapkeep. */
export function createRestoreRepairs(deps: RepairsDeps) {
  const { hasTokenWorkedSinceRestore, findPreviousTokenObstacle, savePreviousToken, saveToken } =
    createSavedTokenRepair(deps);
  const { store, clusters, snapshots, contents, clock, log } = deps;
  /** One change of a restore's repairs at a time, so that an older result can't replace a newer one. */
  const { inTurn } = createTurns();
  const rounds = createRounds(refreshAllOpenRepairs, {
    name: "open repairs",
    everyMs: 30_000,
    firstAfterMs: 0,
    log,
    failure: "open repairs could not be checked",
  });
  let isStopped = false;

  async function loadConsulAccess(
    { clusterId, datacenter }: RestoreRecord,
    token?: string,
  ): Promise<DatacenterAccess> {
    return { client: await clusters.getClient(clusterId ?? ""), datacenter, token };
  }

  async function readReplacedNodes(row: RestoreRecord): Promise<ReplacedNode[]> {
    return (await store.readPreflightChecks(row)).flatMap(({ replaced }) => replaced ?? []);
  }

  /**
   * Asks Consul which repairs are still needed. If a request fails, that part keeps its stored value, and all parts do
   * if other servers answer. Only a snapshot with the saved token still ends its rejection. The stored value is only read
   * then, so that a complete result can replace an unreadable one.
   */
  async function findOpenRepairs(row: RestoreRecord, token: string | undefined): Promise<OpenRepairs> {
    const replaced = await readReplacedNodes(row);
    // Until a check has seen otherwise, the nodes that the preflight found count as stale.
    const getLastKnownRepairs = () =>
      parseOpenRepairs(row) ?? {
        staleNodes: row.state === "succeeded" ? 0 : replaced.length,
        unsyncedNodes: 0,
        isTokenRejected: false,
      };
    const savedAccess = await loadConsulAccess(row);
    const { hasToken } = await clusters.get(row.clusterId ?? "");
    const hasWorked = await hasTokenWorkedSinceRestore(row);
    const wasRejected = () => getLastKnownRepairs().isTokenRejected && !hasWorked;
    const isRejectedNow = hasToken && ((await isTokenRejectedByConsul(savedAccess)) ?? wasRejected());
    // If snapshots have worked since the restore, a new rejection has another cause, such as replaced servers.
    const isTokenRejected = isRejectedNow && (!hasWorked || getLastKnownRepairs().isTokenRejected);
    const workingToken = isTokenRejected
      ? (token ?? (await readTokenThatTookSnapshot(deps, row)) ?? undefined)
      : undefined;
    const findStaleNodesWithToken = (usedToken: string | undefined) =>
      findStaleNodes({ ...savedAccess, token: usedToken }, replaced).catch(nullIfExpected);
    const nodes =
      (await findStaleNodesWithToken(workingToken)) ??
      (token === workingToken ? null : await findStaleNodesWithToken(token));
    for (const usedToken of new Set([workingToken, token]))
      if (await areOtherServersAnswering(deps, row, usedToken))
        return { ...getLastKnownRepairs(), isTokenRejected: wasRejected(), hasOtherServers: true };
    if (nodes === null) return { ...getLastKnownRepairs(), isTokenRejected };
    const stranded = areStillStranded(nodes.members, clock.nowMs() - row.startedAt.getTime())
      ? (await store.readPreflightChecks(row)).flatMap((line) => line.stranded ?? [])
      : [];
    const absentNodes = Math.max(nodes.absent.length, stranded.length);
    return {
      staleNodes: nodes.stale.length,
      sameAddressNodes: nodes.stale.filter(hasSameAddress).length,
      unsyncedNodes: nodes.unsynced.length - nodes.absent.length + absentNodes,
      absentNodes,
      isTokenRejected,
    };
  }

  async function refreshOpenRepairs(id: string, token: string | undefined): Promise<void> {
    const row = await store.find(id);
    if (row === null) return;
    const exists = (await clusters.list()).some((cluster) => cluster.id === row.clusterId);
    const open = exists && !(await store.isSucceededSince(row)) ? await findOpenRepairs(row, token) : null;
    const isOpen = open !== null && (open.staleNodes + open.unsyncedNodes > 0 || open.isTokenRejected);
    const openRepairsJson = isOpen ? JSON.stringify(open) : null;
    if (openRepairsJson !== row.openRepairsJson) await store.update(id, { openRepairsJson });
  }

  /** Saves the repairs that this restore still needs. */
  const queueOpenRepairsRefresh = (id: string, token?: string): Promise<void> =>
    inTurn(() => refreshOpenRepairs(id, token), id);

  async function dismissOpenRepairs(id: string): Promise<void> {
    const row = await store.find(id);
    if (row === null || !parseOpenRepairs(row)?.hasOtherServers)
      throw createConflictError("Only open repairs can be dismissed, and only while other servers answer.");
    await store.update(id, { openRepairsJson: null });
  }

  /** @throws AppError `conflict` unless the datacenter may have this restore's data, and nothing else writes there. */
  async function assertRepairable(row: RestoreRecord): Promise<void> {
    if (row.state !== "succeeded" && row.state !== "unknown")
      throw createConflictError("This restore hasn't replaced any data, so there is nothing to repair.");
    if (await wereClusterAddressesReplaced(clusters, row)) throw createConflictError(`${otherConsulText}.`);
    if ((await store.countBusyRestores(row.clusterId ?? "", row.datacenter)) > 0)
      throw createConflictError("A restore is running. Wait until it finishes.");
  }

  async function readRepairBasis(row: RestoreRecord) {
    // Without the snapshot, nodes can still be repaired. Only its sessions are unknown.
    const archive = await snapshots.findStoredArchive(row.snapshotId).catch(nullIfExpected);
    const archived =
      archive === null
        ? { nodes: new Map(), sessions: new Map() }
        : await readArchivedNodeFacts(await contents.loadIndex(archive));
    return { archived, replaced: await readReplacedNodes(row) };
  }

  async function refreshAllOpenRepairs(): Promise<void> {
    for (const { id } of await store.listWithOpenRepairs()) if (!isStopped) await queueOpenRepairsRefresh(id);
  }

  async function writeNodes(
    row: RestoreRecord,
    token: string | undefined,
    options: { endSessions: boolean },
  ) {
    const client = await createRepairClient(deps, row, token);
    return repairStaleNodes(
      { client, datacenter: row.datacenter, token },
      await readRepairBasis(row),
      options,
    );
  }

  return {
    queueOpenRepairsRefresh,
    dismiss: (id: string): Promise<void> => inTurn(() => dismissOpenRepairs(id), id),
    /** For the running restore. These skip `assertRepairable`, which would refuse because of that very restore. */
    withinRun: { findOpenRepairs, savePreviousToken, saveToken, writeNodes },

    /** Checks the restores that have open repairs in the background, also after their monitoring. */
    start: rounds.start,
    async stop(): Promise<void> {
      isStopped = true;
      await rounds.stop();
    },

    /** For the page of a restore. */
    async readOpenRepairs(row: RestoreRecord): Promise<RestoreDetail["openRepairs"]> {
      const open = row.state === "succeeded" ? parseOpenRepairs(row) : null;
      return open && { ...open, whyNoPreviousToken: await findPreviousTokenObstacle(row) };
    },

    async planNodeRepairs(row: RestoreRecord, token: string | undefined): Promise<NodeRepairPlan> {
      await assertRepairable(row);
      await assertSameServersAnswer(deps, row, token);
      const { stale, unsynced, members, sessions } = await buildNodeRepairPlan(
        await loadConsulAccess(row, token),
        await readRepairBasis(row),
      );
      return {
        nodes: stale.map(({ listed, live }) => ({
          name: live.name,
          oldAddress: listed.Address,
          address: live.address,
        })),
        unsynced,
        source: members === null ? "preflight" : "members",
        sessions,
      };
    },

    async repairNodes(
      row: RestoreRecord,
      token: string | undefined,
      endSessions: boolean,
    ): Promise<RepairedNodes> {
      await assertRepairable(row);
      try {
        return await writeNodes(row, token, { endSessions });
      } finally {
        if (row.state === "succeeded") await queueOpenRepairsRefresh(row.id, token);
      }
    },

    async switchClusterToPreviousToken(row: RestoreRecord): Promise<string> {
      await assertRepairable(row);
      const accessorId = await savePreviousToken(row);
      await queueOpenRepairsRefresh(row.id);
      return accessorId;
    },
  };
}
