import { z } from "zod";
import { defineOperation } from "#core/engine/db/index.ts";
import { haveSameServer } from "#core/kernel/consul/consul-servers.ts";
import { type Datacenter, everywhere } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { isPartlyInReach } from "#core/platform/access/contract.ts";
import { answerAgentApiRequest } from "./agent-facts.ts";
import { clusterAuditFields, toAuditedCluster } from "./audit-fields.ts";
import {
  agentAnswer,
  agentQuestion,
  clusterList,
  clusterRef,
  clusterView,
  connectionReport,
  datacenterRef,
  editClusterInput,
  newClusterInput,
  serverAnswers,
  testConnectionInput,
} from "./contract.ts";
import type { HealthMonitor } from "./health.ts";
import { readServerStatuses } from "./server-answers.ts";
import type { ClusterService } from "./service.ts";

const allClustersTarget = { kind: "cluster", id: null, label: "clusters" };

/** True if nothing has changed yet because another user must approve it. */
const waiting = z.boolean().default(false);

/** The removed cluster that an input continues, from before its transaction. */
const continuedIds = new WeakMap<object, string | null>();

export function createClusterOperations(deps: {
  clusters: ClusterService;
  health: Pick<
    HealthMonitor,
    | "dismissServerChange"
    | "listKnownServers"
    | "readSnapshotServers"
    | "refreshAfterChange"
    | "remove"
    | "getAddressSides"
  >;
  clock: Clock;
}) {
  const { clusters, health, clock } = deps;
  const loadClusterTarget = async (id: string) => {
    const cluster = await clusters.get(id);
    return { kind: "cluster", id, label: cluster.name, scopes: [{ clusterId: id, datacenter: null }] };
  };
  const loadDatacenterTarget = async ({ clusterId, datacenter }: Datacenter) => {
    const target = await loadClusterTarget(clusterId);
    return { ...target, label: `${datacenter} in ${target.label}`, scopes: [{ clusterId, datacenter }] };
  };
  const seenWith = "cluster.read" as const;

  return {
    "clusters.list": defineOperation({
      api: ["GET /clusters", "List clusters"],
      output: clusterList,
      permission: "cluster.read",
      audit: "none",
      auditAction: "cluster.list",
      target: () => allClustersTarget,
      async run({ reach }) {
        const allClusters = await clusters.list();
        const isVisible = ({ id }: { id: string }) =>
          isPartlyInReach(reach, { clusterId: id, datacenter: null });
        const visible = allClusters
          .filter(isVisible)
          .map((cluster) =>
            cluster.asideAddresses ? { ...cluster, sides: health.getAddressSides(cluster) } : cluster,
          );
        const currentIds = new Set(allClusters.map(({ id }) => id));
        const formerNames = (await clusters.listFormerNames()).filter(isVisible);
        return {
          clusters: visible,
          hasOthers: visible.length < allClusters.length,
          removed: formerNames.filter(({ id }) => !currentIds.has(id)),
          renamed: formerNames.filter(({ id }) => currentIds.has(id)),
        };
      },
    }),
    "clusters.servers": defineOperation({
      api: [
        "GET /clusters/{clusterId}/datacenters/{datacenter}/servers",
        "Query each server of a datacenter",
      ],
      uses: "answer",
      input: datacenterRef,
      output: serverAnswers,
      permission: "cluster.read",
      audit: "none",
      startsWork: true,
      auditAction: "cluster.servers",
      seenWith,
      target: async (_, input) => ({
        ...(await loadClusterTarget(input.clusterId)),
        scopes: [{ clusterId: input.clusterId, datacenter: input.datacenter }],
      }),
      run: async (_, input) =>
        readServerStatuses(await clusters.getClient(input.clusterId), input.datacenter, clock.nowMs()),
    }),
    "clusters.agent": defineOperation({
      uses: "answer",
      input: agentQuestion,
      output: agentAnswer,
      permission: "snapshot.save",
      audit: "none",
      startsWork: true,
      auditAction: "cluster.agent",
      seenWith,
      target: async (_, input) => ({
        ...(await loadClusterTarget(input.clusterId)),
        scopes: [{ clusterId: input.clusterId, datacenter: input.datacenter }],
      }),
      run: async (_, input) => answerAgentApiRequest(await clusters.getClient(input.clusterId), input),
    }),
    "clusters.create": defineOperation({
      api: ["POST /clusters", "Add a cluster"],
      input: newClusterInput,
      output: clusterView,
      permission: "cluster.manage",
      audit: "change",
      signIn: "recent",
      auditAction: "cluster.add",
      auditFields: clusterAuditFields,
      target: (_, input) => ({
        kind: "cluster",
        id: null,
        label: input.name,
        scopes: [everywhere],
      }),
      async before(input) {
        continuedIds.set(input, await clusters.findContinuedId(input, health.readSnapshotServers));
      },
      run: async (context, input) => {
        const created = await clusters.create(input, context.tx, continuedIds.get(input));
        const scopes = [{ clusterId: created.id, datacenter: null }];
        context.subject.target = { ...context.subject.target, id: created.id, scopes };
        context.changed(null, toAuditedCluster(created));
        context.afterCommit(() => health.refreshAfterChange(created.id));
        return created;
      },
    }),
    "clusters.update": defineOperation({
      api: ["PUT /clusters/{id}", "Update a cluster"],
      input: editClusterInput,
      output: clusterView.extend({ waiting }),
      whileWaiting: async (_, { id }) => ({ ...(await clusters.get(id)), waiting: true }),
      permission: "cluster.manage",
      audit: "change",
      signIn: "recent",
      auditAction: "cluster.edit",
      seenWith,
      auditFields: clusterAuditFields,
      target: (_, input) => loadClusterTarget(input.id),
      run: async (context, input) => {
        const before = toAuditedCluster(await clusters.get(input.id), await clusters.readSecrets(input.id));
        const updated = await clusters.update(input.id, input, context.tx);
        context.changed(before, toAuditedCluster(updated, await clusters.readSecrets(input.id)));
        context.afterCommit(() => health.refreshAfterChange(input.id));
        return updated;
      },
    }),
    "clusters.remove": defineOperation({
      api: ["DELETE /clusters/{id}", "Remove a cluster; its snapshots are kept"],
      input: clusterRef,
      output: clusterRef.extend({ waiting }),
      whileWaiting: (_, { id }) => ({ id, waiting: true }),
      permission: "cluster.manage",
      audit: "change",
      signIn: "recent",
      auditAction: "cluster.remove",
      seenWith,
      auditFields: clusterAuditFields,
      target: (_, input) => loadClusterTarget(input.id),
      run: async (context, input) => {
        const before = await clusters.get(input.id);
        await clusters.remove(input.id, context.tx);
        context.changed(toAuditedCluster(before), null);
        context.afterCommit(() => health.refreshAfterChange(input.id));
        return { id: input.id };
      },
    }),
    "clusters.removeDatacenter": defineOperation({
      api: [
        "DELETE /clusters/{clusterId}/datacenters/{datacenter}",
        "Remove a datacenter that Consul no longer lists; its snapshots are kept",
      ],
      input: datacenterRef,
      output: datacenterRef,
      permission: "cluster.manage",
      audit: "change",
      signIn: "recent",
      auditAction: "cluster.remove_datacenter",
      seenWith,
      target: (_, input) => loadDatacenterTarget(input),
      run: async (context, input) => {
        await health.remove(input, context.tx);
        context.afterCommit(() => health.refreshAfterChange(input.clusterId));
        return input;
      },
    }),
    "clusters.dismissMove": defineOperation({
      api: [
        "POST /clusters/{clusterId}/datacenters/{datacenter}/servers/accept",
        "Dismiss the alert that a datacenter now has the servers of another connected one",
      ],
      input: datacenterRef,
      output: datacenterRef,
      permission: "cluster.manage",
      audit: "act",
      auditAction: "cluster.accept_servers",
      seenWith,
      target: (_, input) => loadDatacenterTarget(input),
      run: async (_, input) => {
        await health.dismissServerChange(input);
        return input;
      },
    }),
    "clusters.test": defineOperation({
      api: ["POST /clusters/test", "Test a connection without saving the cluster"],
      uses: "answer",
      input: testConnectionInput,
      output: connectionReport,
      permission: "cluster.manage",
      audit: "act",
      auditAction: "cluster.test",
      seenWith,
      target: (_, input) => ({
        kind: "cluster",
        id: input.id ?? null,
        label: input.addresses.join(", "),
        scopes: [{ clusterId: input.id ?? null, datacenter: null }],
      }),
      judge: ({ ok, checks }) => {
        const failedCheck =
          checks.find(({ result }) => result === "block") ?? checks.find(({ result }) => result !== "pass");
        return ok || failedCheck === undefined
          ? { outcome: "ok" }
          : { outcome: "failed", detail: failedCheck.title };
      },
      run: async (_, input) => {
        const knownServers = await health.listKnownServers();
        // A saved cluster isn't reported as a duplicate again with each change.
        const connected = input.id === undefined ? knownServers : [];
        return clusters.test(
          input,
          (servers) => connected.find((dc) => haveSameServer(dc.servers, servers))?.clusterName ?? null,
          knownServers.filter(({ clusterId }) => clusterId === input.id),
        );
      },
    }),
  };
}
