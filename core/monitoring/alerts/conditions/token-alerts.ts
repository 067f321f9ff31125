import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { parseOpenRepairs } from "#core/restore/full/index.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, createPerDatacenterFinder, findExpiryAlerts } from "./condition-text.ts";

/** Two more health checks. A single one can fall between the end of a token and the reading of its renewed file. */
const renewalMs = 30_000;

/** Finds the datacenters that reject their cluster's ACL token, and the tokens that expire. */
export async function findTokenProblems(context: ConditionContext): Promise<AlertFinding[]> {
  const { sources, snapkeep, nowMs } = context;
  // A restore replaces all tokens, and has its own alert if it leaves Snapkeep without one.
  const restored = new Set([
    ...(await sources.restoreStore.listBusyDatacenters()),
    ...(await sources.restoreStore.listWithOpenRepairs())
      .filter((row) => !parseOpenRepairs(row)?.hasOtherServers)
      .map(toScopeKey),
  ]);
  const open = new Map(
    (await sources.alertStore.listOpenAlerts()).map(({ key, since }) => [key, since.getTime()]),
  );
  const rejected = createPerDatacenterFinder(({ health: { tokenProblem }, ...dc }, name) => {
    if (tokenProblem === undefined) return null;
    if (restored.has(toScopeKey(dc))) return "as before";
    const sinceMs = open.get(`${dc.clusterId}/${dc.datacenter}/token`) ?? nowMs;
    return {
      severity: Math.abs(nowMs - sinceMs) < renewalMs ? "notice" : "warning",
      title: `${name} rejects Snapkeep's ACL token.`,
      detail: `${ensureFullStop(tokenProblem)} No snapshots can be taken. If the servers were rebuilt, restore a snapshot. Otherwise, replace the token.`,
      action: createLinkAction("Open", buildDatacenterHref(dc)),
    };
  });
  return [
    ...rejected(context),
    ...findExpiryAlerts(
      snapkeep.tokens,
      nowMs,
      "ACL token",
      "Snapshots can't be taken without a valid token.",
    ),
  ];
}
