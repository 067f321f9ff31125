import type { Origin } from "#core/inspect/origin/contract.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { PreflightCheckView } from "../contract.ts";
import { type PreflightCheckResult, sortChecksBySeverity } from "../preflight/check-result.ts";
import type { CopyRole } from "./role.ts";
import { copiedVaultText } from "./steps.ts";

type WarningTexts = Pick<PreflightCheckView, "title" | "detail" | "todo" | "accept">;

/** The one warning of a copy. Its title names no source, because users who can't see the source also read it in errors. */
export function describeCopyWarning(source: string, target: string, origin: Origin | null): WarningTexts {
  const replaced = `${target} loses its data, and gets all secrets and tokens of ${source}.`;
  const accept = `I want to replace ${target} with data from ${source}`;
  if (origin?.sourceServers === "unavailable")
    return {
      title: "The snapshot is from another datacenter, where Snapkeep sees no leader",
      detail: `${replaced} Its lookups then return that datacenter's hosts, which may still be running.`,
      todo: `That is expected if ${target} takes its place. Otherwise, first stop the applications that must not reach those hosts.`,
      accept,
    };
  return {
    title: `Lookups in ${target} will return another datacenter's live hosts`,
    detail: `${replaced} Applications that use ${target} can then connect to the services of ${source}.`,
    todo: "Stop the applications that must not reach those services, or block their access first.",
    accept,
  };
}

/**
 * Folds the warnings that only say that two datacenters differ, and rewords those that speak of going back in time. They
 * stay warnings, because scripts accept them by name.
 */
export function adaptWarningsForCopy(
  lines: readonly PreflightCheckResult[],
  role: CopyRole,
  target: string,
): PreflightCheckResult[] {
  if (role === null) return [...lines];
  const originLine = role === "copy" ? lines.find(({ origin }) => origin !== undefined) : undefined;
  const otherChecks = lines
    .filter((line) => line !== originLine)
    .map((line) => {
      if (line.result !== "warning") return line;
      const texts = describeFoldedWarning(line);
      // Without the warning of a copy, only these two say that data is lost, and which nodes are reaped.
      const mustStayVisible = (line.name === "age" || line.name === "nodes") && originLine === undefined;
      return texts === null || mustStayVisible
        ? { ...line, ...describeStandaloneWarning(line, role, target) }
        : { ...line, ...texts, isFolded: true };
    });
  return originLine === undefined
    ? otherChecks
    : sortChecksBySeverity([toCopyWarning(originLine, target), ...otherChecks]);
}

/** Reversing a rollback copies again, although its snapshot is the target's own. */
function toCopyWarning(line: PreflightCheckResult, target: string): PreflightCheckResult {
  if (isCopyOrigin(line.origin ?? null)) return line;
  // The snapshot has the target's cluster ID, so a check that had passed takes the other name.
  const name = line.result === "pass" ? "origin" : line.name;
  return {
    ...line,
    name,
    result: "warning",
    isExpected: false,
    ...describeCopyWarning("another datacenter", target, null),
  };
}

function describeStandaloneWarning(
  { name, reason }: PreflightCheckResult,
  role: CopyRole,
  target: string,
): Partial<WarningTexts> {
  if (name === "node_ids")
    return {
      todo: "Both datacenters use these node names. A restore that you start in the console repairs the target's nodes. That needs a token from the snapshot with node:write.",
    };
  if (name !== "vault" || role !== "copy") return {};
  return {
    ...(reason === "found" && {
      title: "The snapshot contains the storage of the source's Vault",
      detail: copiedVaultText,
    }),
    todo: `If a Vault stores its data in ${target}, stop that Vault before the restore.`,
    accept: `No running Vault stores its data in ${target}`,
  };
}

function describeFoldedWarning({ name, reason, extent }: PreflightCheckResult): Partial<WarningTexts> | null {
  const common = {
    detail: "The snapshot and the target's current data come from different datacenters.",
    todo: "Review the impact.",
  };
  switch (name) {
    case "age":
      return { detail: common.detail };
    case "fewer":
      return common;
    case "nodes":
      return reason === "gone"
        ? {
            title: "The snapshot has nodes that aren't members of the target",
            todo: "Unless their servers are gone for good, don't join them to the target: that merges the two clusters.",
          }
        : {};
    case "workloads":
      return {
        ...common,
        title: "The target's service registrations and workload tokens are replaced",
        accept: "The target gets the snapshot's registrations and workload tokens",
      };
    case "deleted_tokens":
      return {
        ...common,
        title: `${formatCountWithNoun(extent, "ACL token")} from the snapshot will be valid in the target`,
        accept: "The target gets the snapshot's ACL tokens",
      };
    default:
      return null;
  }
}
