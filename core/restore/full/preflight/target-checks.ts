import {
  type ConsulClient,
  hasConsulErrorText,
  readAclPermissions,
  readAgentNodes,
} from "#core/engine/consul/index.ts";
import { isAppError, nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { formatCount, formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import {
  type DatacenterHealth,
  describeLeader,
  findRestoreObstacle,
  hasOnlyTwoVoters,
  twoVotersText,
} from "#core/platform/clusters/contract.ts";
import {
  createPassedCheck,
  createPreflightBlocker,
  createPreflightWarning,
  type PreflightCheckResult,
} from "./check-result.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";
import { readTokenInUse } from "./token-access-checks.ts";

/** Whether the target responds, has a leader, and has healthy servers. */
export function checkTargetHealth(health: DatacenterHealth, label: string): PreflightCheckResult[] {
  const { state, problem } = health;
  const obstacle = findRestoreObstacle(health) ?? state;
  switch (obstacle) {
    case "no_leader":
      return [
        createPreflightBlocker("target", "The target has no leader", {
          detail: `${ensureFullStop(problem ?? "No cluster leader")} Consul can't restore without a leader.`,
          todo: "Start the servers that are down, or follow the steps on the datacenter's page. Then run the checks again.",
        }),
      ];
    case "unknown":
      return [
        createPreflightBlocker("target", `${label} is rate-limiting requests`, {
          detail: problem ?? "Its leader is unknown.",
          todo: "Run the checks again in a moment. If this continues, raise the limit, or add the address of another server to the cluster.",
        }),
      ];
    case "unreachable":
      return [
        createPreflightBlocker("target", `${label} is unreachable`, {
          detail: problem ?? "No response.",
          todo: hasConsulErrorText("unknownDatacenter", problem)
            ? "If the datacenter was renamed, choose its new name as the target."
            : "Check the cluster's addresses, then run the checks again.",
        }),
      ];
    case "ok":
      return [
        createPassedCheck(
          "target",
          "The target is reachable and has a leader",
          `Leader: ${describeLeader(health)}`,
        ),
        checkServerHealth(health),
      ];
    default:
      return obstacle satisfies never;
  }
}

export const twoVotersReason = "two voters";

export function checkServerHealth(
  health: Partial<Pick<DatacenterHealth, "serversHealthy" | "serversTotal" | "serversVoting">>,
): PreflightCheckResult {
  const { serversHealthy: healthy = null, serversTotal: total = null } = health;
  if (healthy === null || total === null)
    return createPreflightWarning("servers", "Server health unknown", {
      reason: "unknown",
      detail: "Autopilot requires operator:read and isn't available right after an election.",
      todo: "Check the servers manually, or use a token with operator:read.",
      accept: "I have checked that the servers are healthy",
    });
  const detail = `Autopilot reports ${healthy} of ${total} as healthy`;
  // It is no warning, because scripts that restore into two servers would have to accept it.
  if (healthy === total && hasOnlyTwoVoters(health))
    return {
      ...createPassedCheck("servers", `Only two servers vote, so ${twoVotersText}`, detail),
      reason: twoVotersReason,
    };
  if (healthy === total) return createPassedCheck("servers", "All servers are healthy", detail);
  return createPreflightWarning(
    "servers",
    `${formatCount(total - healthy)} of ${formatCountWithNoun(total, "server")} unhealthy`,
    {
      reason: "unhealthy",
      // How many more servers can fail according to autopilot if every server votes.
      extent: Math.floor(total / 2) + 1 - healthy,
      detail:
        "During a restore, the leader is ahead of its followers. With fewer healthy servers, there is less redundancy if it fails.",
      todo: "Fix the unhealthy servers first if you can.",
      accept: "I accept restoring with unhealthy servers",
    },
  );
}

/** Nodes of the snapshot whose agents are not members now. */
export async function checkMissingNodes(
  client: ConsulClient,
  datacenter: string,
  facts: Pick<SnapshotFacts, "agentNodes">,
  token: string | undefined,
): Promise<PreflightCheckResult> {
  const agents = await readAgentNodes(client, { datacenter, token }).catch(toAppError);
  if (isAppError(agents)) {
    const detail = `Could not read the catalog. ${ensureFullStop(agents.userMessage)}`;
    return createUnknownMembersWarning(
      detail,
      agents.code === "consul_denied" ? otherToken : "run the checks again",
    );
  }
  // Consul ignores the case of node names.
  const members = new Set(agents.map(({ node }) => node.toLowerCase()));
  const missingNodes = facts.agentNodes.filter((node) => !members.has(node.toLowerCase()));
  if (missingNodes.length === 0)
    return createPassedCheck(
      "nodes",
      "All nodes in the snapshot are current members",
      `${formatCount(facts.agentNodes.length)} of ${formatCount(facts.agentNodes.length)}`,
    );
  // Consul silently leaves out nodes that the token can't read.
  const rights = await readAclPermissions(
    client,
    { datacenter, token },
    missingNodes.map((node) => ({ Resource: "node", Access: "read", Segment: node })),
  ).catch(nullIfExpected);
  // Without ACLs, Consul reports no permissions either, but it hides nothing.
  if (rights === null && (await readTokenInUse(client, datacenter, token)).acl)
    return createUnknownMembersWarning(
      `Consul didn't list ${formatCountWithNoun(missingNodes.length, "node")} in the snapshot: ${formatShortList(missingNodes)}. It didn't report whether the token can read ${missingNodes.length === 1 ? "that node" : "those nodes"}.`,
      "run the checks again",
    );
  const hiddenNodes = missingNodes.filter((_, at) => rights?.[at] === false);
  const goneNodes = missingNodes.filter((_, at) => rights?.[at] !== false);
  const hiddenNodesText = `The token can't read ${formatCountWithNoun(hiddenNodes.length, "node")} in the snapshot: ${formatShortList(hiddenNodes)}.`;
  if (goneNodes.length === 0) return createUnknownMembersWarning(hiddenNodesText, otherToken);
  return createPreflightWarning(
    "nodes",
    `${formatCountWithNoun(goneNodes.length, "node")} in the snapshot ${goneNodes.length === 1 ? "is no longer a member" : "are no longer members"}`,
    {
      reason: "gone",
      detail: `${formatShortList(goneNodes)}. Consul reaps ${goneNodes.length === 1 ? "it" : "them"} with all services after the restore.${hiddenNodes.length === 0 ? "" : ` ${hiddenNodesText}`}`,
      todo: "This is expected after replacing nodes. Agents register their services again.",
      accept: `${goneNodes.length === 1 ? "That node" : "Those nodes"} may be reaped`,
    },
  );
}

const otherToken = "use a token that can read all nodes";

const createUnknownMembersWarning = (detail: string, remedy: string) =>
  createPreflightWarning("nodes", "Current members unknown", {
    reason: "unknown",
    detail,
    todo: `Compare the members with the snapshot manually, or ${remedy}.`,
    accept: "Nodes that no longer exist may be reaped",
  });

/** Other operations in the same datacenter. */
export function checkRunningOperations(running: {
  restores: number;
  takes: number;
  partialRestores: number;
}): PreflightCheckResult {
  if (running.restores > 0)
    return createPreflightBlocker("others", "Another restore is running", {
      detail: "With two restores at once, the result would be undefined.",
      todo: "Wait until it finishes, then run the checks again.",
    });
  if (running.partialRestores > 0)
    return createPreflightBlocker("others", "A partial restore is running", {
      detail: "A full restore would overwrite the keys that the partial restore writes.",
      todo: "Wait until it finishes, then run the checks again.",
    });
  if (running.takes > 0)
    return createPreflightWarning("others", "A snapshot is being taken", {
      reason: "taking",
      detail: "It may contain the data from before or after the restore.",
      todo: "Wait a moment, then run the checks again.",
      accept: "That snapshot may have the data from before or after the restore",
    });
  return createPassedCheck("others", "No other jobs are running");
}
