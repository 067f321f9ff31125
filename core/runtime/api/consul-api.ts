import { formatSnapshotAuditLabel, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { readAgentSelf, readDatacenters } from "#core/engine/consul/index.ts";
import { AppError, createNotFoundError } from "#core/kernel/errors.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import type {
  AuditedAction,
  Caller,
  RequestContext,
  TicketOwner,
} from "#core/kernel/operations/operation.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { computeReach, evaluateAccess, isPartlyInReach } from "#core/platform/access/contract.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import { formatInterruptedDetail } from "#core/platform/audit/names.ts";
import type { AgentQuestion } from "#core/platform/clusters/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { ExecuteByName } from "../operations.ts";

/** The values in the address of a request; null: not given. */
type RequestedDatacenterNames = { cluster: string | null; datacenter: string | null };
type AgentRequest = Pick<AgentQuestion, "path" | "query">;

/** The functions that `server/` needs to respond to clients of Consul's own API. */
export function createConsulApi(deps: {
  clusters: ClusterService;
  health: Pick<HealthMonitor, "listDatacenterNames">;
  snapshots: SnapshotService;
  tokens: Pick<TokenService, "recordUnsupportedRequest">;
  audit: AuditService;
  baseUrl: string;
  execute: ExecuteByName;
}) {
  const { clusters, health, snapshots, audit, baseUrl, execute } = deps;

  /** Clients of Consul before 1.13 can't add a prefix to the path, so the token determines the cluster. */
  async function loadSoleClusterId(caller: TicketOwner): Promise<string> {
    const reach = computeReach(caller, "snapshot.save");
    const allowedClusters = (await clusters.list()).filter(({ id }) =>
      isPartlyInReach(reach, { clusterId: id, datacenter: null }),
    );
    const [first, ...others] = allowedClusters;
    if (first === undefined) throw createNotFoundError("cluster");
    if (others.length === 0) return first.id;
    const addresses = allowedClusters
      .map(({ name }) => `${baseUrl}/consul/${encodeURIComponent(name)}`)
      .join(" or ");
    throw new AppError(
      "invalid_input",
      `This token is for several clusters. Use ${addresses} as the address, or a token for one cluster.`,
    );
  }

  /** Like Consul, uses the agent's own datacenter by default. */
  async function resolveDatacenter(
    caller: TicketOwner,
    clusterId: string,
    requestedDatacenter: string | null,
  ): Promise<string> {
    const reach = computeReach(caller, "snapshot.save");
    // The operation rejects it and records that.
    if (!isPartlyInReach(reach, { clusterId, datacenter: null })) return requestedDatacenter ?? "unknown";
    const seen = health.listDatacenterNames(clusterId);
    if (requestedDatacenter !== null) {
      const isKnown =
        seen.includes(requestedDatacenter) ||
        (await readDatacenters(await clusters.getClient(clusterId))).includes(requestedDatacenter);
      // Otherwise, a typing mistake would add a datacenter without a good snapshot to the list.
      if (!isKnown) throw new AppError("consul_unknown_datacenter", "No path to datacenter");
      return requestedDatacenter;
    }
    const clusterScopes = reach?.filter((scope) => scope.clusterId === clusterId) ?? [];
    const [only, ...others] =
      clusterScopes.length === 1 && clusterScopes[0]?.datacenter ? [clusterScopes[0].datacenter] : seen;
    if (only !== undefined && others.length === 0) return only;
    return (await readAgentSelf(await clusters.getClient(clusterId))).datacenter;
  }

  async function resolveClusterId(caller: TicketOwner, requestedCluster: string | null): Promise<string> {
    const clusterId =
      requestedCluster === null
        ? await loadSoleClusterId(caller)
        : await clusters.findIdByNameOrId(requestedCluster);
    if (clusterId === null) throw createNotFoundError("cluster");
    return clusterId;
  }

  async function resolveAddressedDatacenter(
    caller: TicketOwner,
    { cluster, datacenter }: RequestedDatacenterNames,
  ): Promise<Datacenter> {
    const clusterId = await resolveClusterId(caller, cluster);
    return { clusterId, datacenter: await resolveDatacenter(caller, clusterId, datacenter) };
  }

  /**
   * Lets the operation reject a caller without the permission, so that the audit log records it.
   * @throws AppError `forbidden`
   */
  async function assertRole(
    name: "snapshots.save" | "clusters.agent",
    caller: Caller,
    request: RequestContext,
  ) {
    if (caller.kind !== "system" && !evaluateAccess(caller, "snapshot.save").allowed)
      await execute(name, caller, null, request);
  }

  return {
    /** The address for restores, which clients of Consul's API can't start here. */
    restoreUrl: `${baseUrl}/restores/new`,

    /** Notes on a token that its script has requested a path that Snapkeep doesn't serve. */
    noteUnserved: deps.tokens.recordUnsupportedRequest,

    /** Asks Consul about its servers, or for the datacenters that the caller can save. */
    async answerAgentRequest(
      caller: TicketOwner,
      { path, query, ...where }: RequestedDatacenterNames & AgentRequest,
      request: RequestContext,
    ) {
      await assertRole("clusters.agent", caller, request);
      if (path !== "catalog/datacenters")
        return execute(
          "clusters.agent",
          caller,
          { ...(await resolveAddressedDatacenter(caller, where)), path, query },
          request,
        );
      const reach = computeReach(caller, "snapshot.save");
      const clusterId = await resolveClusterId(caller, where.cluster);
      // The list is the same in every datacenter, so any that the caller has will do.
      const allowedDatacenter = reach?.find((scope) => scope.clusterId === clusterId)?.datacenter;
      const datacenter = allowedDatacenter ?? (await resolveDatacenter(caller, clusterId, null));
      const answer = await execute("clusters.agent", caller, { clusterId, datacenter, path, query }, request);
      const datacenters = Array.isArray(answer.json) ? answer.json.map(String) : [];
      return {
        ...answer,
        json: datacenters.filter((name) => isPartlyInReach(reach, { clusterId, datacenter: name })),
      };
    },

    /** Takes a snapshot. @returns the archive, readable while it is being stored */
    async takeAndOpenSnapshot(
      caller: TicketOwner,
      snapshotRequest: RequestedDatacenterNames & { isStale: boolean },
      request: RequestContext,
    ) {
      await assertRole("snapshots.save", caller, request);
      const dc = await resolveAddressedDatacenter(caller, snapshotRequest);
      const mode = snapshotRequest.isStale ? "stale" : "consistent";
      const { id } = await execute("snapshots.save", caller, { ...dc, mode }, request);
      const auditSubject: AuditedAction = {
        action: "snapshot.download",
        caller,
        request,
        target: { id, label: formatSnapshotAuditLabel(dc.datacenter, id), scopes: [dc] },
        reason: null,
        correlationId: newCorrelationId(),
      };
      return {
        delivery: snapshots.claimDelivery(id),
        /** Called before the first byte is sent. */
        begun: () => audit.write(auditSubject, "intent"),
        finished: (sentBytes: number, isComplete: boolean) =>
          audit.write(
            auditSubject,
            isComplete ? "ok" : "failed",
            isComplete ? formatByteSize(sentBytes) : formatInterruptedDetail(sentBytes),
          ),
      };
    },
  };
}
