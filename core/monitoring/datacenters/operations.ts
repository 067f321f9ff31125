import { z } from "zod";
import { loadDatacenterAuditTarget } from "#core/backup/snapshots/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { alertList } from "#core/monitoring/alerts/contract.ts";
import type { AlertService } from "#core/monitoring/alerts/index.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import {
  type DatacenterList,
  datacenterHealth,
  datacenterList,
  datacenterRef,
} from "#core/platform/clusters/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import {
  cardList,
  changeDetails,
  changeDetailsInput,
  datacenterPage,
  datacenterStatusKinds,
  fleetOverview,
  fleetOverviewInput,
  liveKeyComparison,
  liveKeyInput,
  neededSnapshots,
  neededSnapshotsInput,
  pickedSnapshot,
  pickedSnapshotInput,
  timelineInput,
  timelinePage,
  weekInput,
} from "./contract.ts";
import type { OutageService } from "./outages/service.ts";
import type { DatacenterService } from "./service.ts";

type Deps = {
  datacenters: DatacenterService;
  outages: Pick<OutageService, "dismissOffer">;
  clusters: Pick<ClusterService, "get">;
  health: Pick<HealthMonitor, "listDatacenters">;
  alerts: Pick<AlertService, "list">;
};

/** The results contain names of keys, so they need the same permission as the contents of a snapshot. */
const readDefaults = { permission: "snapshot.read", audit: "none" } as const;
const path = "/clusters/{clusterId}/datacenters/{datacenter}";
const statusKind = z.enum(datacenterStatusKinds);
const toViewer = (caller: Caller) => (caller.kind === "system" ? null : caller);

export const createDatacenterOperations = (deps: Deps) => ({
  ...createPageOperations(deps),
  ...createListOperations(deps),
});

function createPageOperations({ datacenters, outages, clusters }: Deps) {
  const datacenterDefaults = {
    ...readDefaults,
    seenWith: "snapshot.read",
    auditAction: "datacenter.read",
    target: (_: unknown, dc: Datacenter) => loadDatacenterAuditTarget(clusters, dc),
  } as const;
  return {
    "datacenters.get": defineOperation({
      api: [`GET ${path}`, "Get the status of a datacenter, its protection and its live state"],
      input: datacenterRef,
      output: datacenterPage,
      ...datacenterDefaults,
      run: ({ caller }, dc) => datacenters.readPage(toViewer(caller), dc),
    }),
    "datacenters.check": defineOperation({
      api: [
        `POST ${path}/check`,
        "Check a datacenter more often for a while, and query its servers if it has no leader",
      ],
      uses: "answer",
      startsWork: true,
      input: datacenterRef,
      output: datacenterPage,
      ...datacenterDefaults,
      run: ({ caller }, dc) => datacenters.refreshAndReadPage(toViewer(caller), dc),
    }),
    "datacenters.dismissOffer": defineOperation({
      api: [`DELETE ${path}/offers/{snapshotId}`, "Stop offering a snapshot with lost writes"],
      input: datacenterRef.extend({ snapshotId: idInput }),
      output: datacenterRef,
      ...datacenterDefaults,
      permission: "restore.run",
      audit: "change",
      auditAction: "snapshot.dismiss",
      detail: ({ snapshotId }) => `Snapshot ${snapshotId}`,
      run: async ({ tx }, { snapshotId, ...dc }) => {
        await outages.dismissOffer(dc, snapshotId, tx);
        return dc;
      },
    }),
    "datacenters.timeline": defineOperation({
      api: [`GET ${path}/timeline`, "List what happened in a datacenter or to one of its keys, newest first"],
      uses: "contents",
      input: timelineInput,
      output: timelinePage,
      ...datacenterDefaults,
      run: ({ caller }, input) => datacenters.readTimeline(toViewer(caller), input),
    }),
    "datacenters.change": defineOperation({
      api: [
        `GET ${path}/changes/{snapshotId}`,
        "List the folders that changed in a snapshot, and what undoes each",
      ],
      uses: "contents",
      input: changeDetailsInput,
      output: changeDetails,
      ...datacenterDefaults,
      run: (_, input) => datacenters.readChangeDetails(input),
    }),
    "datacenters.liveKey": defineOperation({
      api: [`GET ${path}/live-key`, "Compare a key in Consul with its versions, without returning a value"],
      uses: "contents",
      input: liveKeyInput,
      output: liveKeyComparison,
      ...datacenterDefaults,
      run: (_, input) => datacenters.compareLiveKey(input),
    }),
    "datacenters.neededSnapshots": defineOperation({
      api: ["GET /needed-snapshots", "List which of the given snapshots an open loss or an offer needs"],
      input: neededSnapshotsInput,
      output: neededSnapshots,
      ...readDefaults,
      auditAction: "snapshot.list",
      target: () => ({ kind: "snapshot", id: null, label: "snapshots" }),
      run: ({ reach }, { snapshotId }) =>
        datacenters.listNeededSnapshots(snapshotId.match(/[\w-]+/g) ?? [], reach),
    }),
    "datacenters.pick": defineOperation({
      api: [`GET ${path}/snapshots/{snapshotId}`, "Get what a restore of a snapshot would add and revert"],
      uses: "contents",
      input: pickedSnapshotInput,
      output: pickedSnapshot,
      ...datacenterDefaults,
      run: (_, input) => datacenters.readPickedSnapshot(input),
    }),
  };
}

/** Every list of datacenters is here, because each has their statuses. */
function createListOperations({ datacenters, health, alerts }: Deps) {
  const target = () => ({ kind: "cluster", id: null, label: "clusters" });
  const healthDefaults = {
    ...readDefaults,
    target,
    auditAction: "cluster.datacenters",
    permission: "cluster.read",
  } as const;
  const alertDefaults = {
    ...readDefaults,
    sharesRun: true,
    auditAction: "alert.list",
    target: () => ({ kind: "alert", id: null, label: "alerts" }),
  } as const;

  async function readHealthWithinReach(reach: Reach): Promise<DatacenterList> {
    const list = await health.listDatacenters();
    return {
      datacenters: list.datacenters.filter((dc) => isPartlyInReach(reach, dc)),
      unreached: list.unreached.filter((cluster) => isPartlyInReach(reach, { ...cluster, datacenter: null })),
      checkedAt: list.checkedAt,
    };
  }
  async function addStatusKinds<One extends Datacenter>(caller: Caller, datacenterRows: readonly One[]) {
    const getStatusKind = await datacenters.readStatusKinds(toViewer(caller));
    return datacenterRows.map((datacenterRow) => ({
      ...datacenterRow,
      verdict: getStatusKind(datacenterRow),
    }));
  }
  return {
    "datacenters.list": defineOperation({
      api: [
        "GET /verdicts",
        "List the status and the protection of each datacenter, and the alerts by cause",
      ],
      input: fleetOverviewInput,
      sharesRun: true,
      output: fleetOverview,
      ...readDefaults,
      target,
      auditAction: "datacenter.read",
      run: ({ caller }, { limit }) => datacenters.list(toViewer(caller), limit),
    }),
    "datacenters.cards": defineOperation({
      api: [
        "GET /verdicts/cards",
        "List the status and the last seven days of each datacenter, if there are at most six",
      ],
      input: weekInput,
      sharesRun: true,
      output: cardList,
      ...readDefaults,
      target,
      auditAction: "datacenter.read",
      run: ({ caller }, { timeZone }) => datacenters.listCards(toViewer(caller), timeZone),
    }),
    "clusters.datacenters": defineOperation({
      api: ["GET /datacenters", "List datacenters and their health"],
      output: datacenterList.extend({
        datacenters: z.array(datacenterHealth.extend({ verdict: statusKind })),
      }),
      ...healthDefaults,
      run: async ({ caller, reach }) => {
        const list = await readHealthWithinReach(reach);
        return { ...list, datacenters: await addStatusKinds(caller, list.datacenters) };
      },
    }),
    "clusters.health": defineOperation({
      api: ["GET /datacenters/health", "List datacenters and their health, without working out their status"],
      output: datacenterList,
      ...healthDefaults,
      run: ({ reach }) => readHealthWithinReach(reach),
    }),
    "alerts.active": defineOperation({
      api: ["GET /alerts/active", "List active alerts with what helps, without the status of datacenters"],
      output: alertList,
      ...alertDefaults,
      run: ({ caller }) => alerts.list(toViewer(caller)),
    }),
    "alerts.list": defineOperation({
      api: ["GET /alerts", "List active alerts with what helps, and whether each datacenter can be restored"],
      output: alertList.extend({
        datacenters: z.array(alertList.shape.datacenters.element.extend({ verdict: statusKind })),
      }),
      ...alertDefaults,
      run: async ({ caller }) => {
        const list = await alerts.list(toViewer(caller));
        return { ...list, datacenters: await addStatusKinds(caller, list.datacenters) };
      },
    }),
  };
}
