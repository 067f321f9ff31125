import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { describeRequestPublicly, listRequestedFolders } from "#core/platform/approvals/index.ts";
import { buildPendingChangeHref } from "../names.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, formatDatacenterInCluster } from "./condition-text.ts";

const requestsByCheck = new WeakMap<ConditionContext, ReturnType<typeof readRequests>>();

async function readRequests({ sources }: ConditionContext) {
  const names = new Map((await sources.clusters.list()).map(({ id, name }) => [id, name]));
  const requests = (await sources.approvals.listOpenChanges()).map((request) => ({
    ...request,
    clusterName: names.get(request.clusterId) ?? "",
  }));
  return Object.groupBy(requests, (request) =>
    listRequestedFolders(request).length > 0 ? "reverts" : "changes",
  );
}

/** Both conditions of a check share one read. */
const readRequestsOnce = (context: ConditionContext) =>
  requestsByCheck.getOrInsertComputed(context, readRequests);

export async function findWaitingRequests(context: ConditionContext): Promise<AlertFinding[]> {
  const { changes = [] } = await readRequestsOnce(context);
  const restores = await context.sources.restoreStore.listWaiting();
  return [
    ...restores.map((request): AlertFinding => {
      const content = {
        severity: "notice",
        title: `A restore of ${formatDatacenterInCluster(request)} is waiting for approval.`,
        detail: `Requested by ${request.byName}. Nothing is sent to Consul until someone else approves.`,
        action: createLinkAction("View", `/restores/${request.id}`),
      } as const;
      return { ...request, content };
    }),
    ...changes.map((request): AlertFinding => {
      const content = {
        severity: "notice",
        title: "A change is waiting for approval.",
        detail: `Requested by ${request.byName}: ${ensureFullStop(describeRequestPublicly(request))}`,
        action: createLinkAction("View", buildPendingChangeHref(request.id)),
      } as const;
      return { ...request, content };
    }),
  ];
}

export async function findWaitingReverts(context: ConditionContext): Promise<AlertFinding[]> {
  const { reverts = [] } = await readRequestsOnce(context);
  return reverts.map((request) => {
    const content = {
      severity: "warning",
      title: "A revert is waiting for approval.",
      detail: `Requested by ${request.byName}: ${ensureFullStop(request.text)}`,
      action: createLinkAction("View", `/recoveries/${request.basis}`),
    } as const;
    return { ...request, content };
  });
}
