import { countOf } from "#core/kernel/words.ts";
import { isCopy } from "#core/restore/origin/names.ts";
import type { PreflightLine } from "../contract.ts";
import { type CheckResult, inOrder } from "../preflight/line.ts";
import type { CopyRole } from "./role.ts";

type Words = Pick<PreflightLine, "title" | "detail" | "todo" | "accept">;

/** The one warning of a copy. Its title names no source, because users who can't see the source also read it in errors. */
export const copyWords = (source: string, target: string): Words => ({
  title: `Lookups in ${target} will return another datacenter's live hosts`,
  detail: `${target} loses its data, and gets all secrets and tokens of ${source}. Applications that use ${target} can then connect to the services of ${source}.`,
  todo: "Stop the applications that must not reach those services, or block their access first.",
  accept: `I want to replace ${target} with data from ${source}`,
});

/**
 * Folds the warnings that only say that two datacenters differ, and takes the trip back in time out of their words. They
 * stay warnings, because scripts accept them by name.
 */
export function foldForCopy(lines: readonly CheckResult[], role: CopyRole): CheckResult[] {
  const folded = lines.map((line) => {
    const words = role !== null && line.result === "warning" ? foldedWords(line) : null;
    // Without the warning of a copy, only these two say that data is lost, and which nodes are reaped.
    const isNeeded = (line.name === "age" || line.name === "nodes") && !lines.some(isCopyWarning);
    return words === null || isNeeded ? line : { ...line, ...words, isFolded: true };
  });
  const copyWarning = folded.find(isCopyWarning);
  return copyWarning === undefined
    ? folded
    : inOrder([copyWarning, ...folded.filter((line) => line !== copyWarning)]);
}

const isCopyWarning = ({ origin }: CheckResult): boolean => isCopy(origin ?? null);

function foldedWords({ name, reason, extent }: CheckResult): Partial<Words> | null {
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
            todo: "Don't join them to the target, because that merges the two clusters.",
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
        title: `${countOf(extent, "ACL token")} from the snapshot will be valid in the target`,
        accept: "The target gets the snapshot's ACL tokens",
      };
    default:
      return null;
  }
}
