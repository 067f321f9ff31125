import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Inspection, LoadFault } from "#core/engine/archive/contract.ts";
import {
  describeLoadFaults,
  judgeLoad,
  judgeLoadOnSourceVersion,
} from "#core/engine/archive/loadable/index.ts";
import {
  createPassedCheck,
  createPreflightBlocker,
  createPreflightWarning,
  type PreflightCheckResult,
} from "./check-result.ts";

/** The problems that were found when the archive's index was created. */
export function getLoadFaults(index: ContentsIndex): readonly LoadFault[] {
  return (index.facts.inspection as unknown as Inspection).loadFaults;
}

const crashText =
  "The leader crashes when it reads them, and every server crashes again each time it starts with this data.";

/** Whether the target can load each record of the archive. Unknown types and kinds have their own check. */
export function checkRecordsLoadable(
  faults: readonly LoadFault[],
  targetVersion: string | null,
  serverBuild: string | null,
): PreflightCheckResult {
  const { stops, mayStop } = judgeLoad(faults, targetVersion, serverBuild);
  if (stops.length > 0) {
    const { detail, fix } = describeLoadFaults(stops);
    const consul = targetVersion === null ? "Consul" : `Consul ${targetVersion}`;
    return createPreflightBlocker("records", `${consul} can't load some records in this snapshot`, {
      detail: `${detail} ${crashText}`,
      todo: describeRequiredFix(fix),
    });
  }
  if (mayStop.length > 0) {
    const { detail, fix } = describeLoadFaults(mayStop);
    return createPreflightWarning(
      "records",
      "The target may not be able to load some records in this snapshot",
      {
        reason: joinFaultRules(mayStop),
        detail: `${detail} A Consul server that can't load them crashes.`,
        todo: `Run a drill with the target's Consul version first. ${describeRequiredFix(fix)}`,
        accept: "The target's Consul can load these records",
      },
    );
  }
  return createPassedCheck("records", "Snapkeep found no records that would crash Consul");
}

/**
 * Whether the target could load its own state again, which the safety snapshot will contain. Never blocks, because the
 * restore may be the way to fix the target.
 */
export function checkRollbackPossible(
  liveFaults: readonly LoadFault[],
  targetVersion: string | null,
): PreflightCheckResult {
  const { stops, mayStop } = judgeLoadOnSourceVersion(liveFaults, targetVersion);
  const faults = [...stops, ...mayStop];
  if (faults.length === 0)
    return createPassedCheck("way_back", "Nothing in the current data would prevent a rollback");
  const { detail, fix } = describeLoadFaults(faults);
  const can = stops.length > 0 ? "can't" : "may not be able to";
  return createPreflightWarning("way_back", `The target ${can} reload its current data`, {
    reason: joinFaultRules(faults),
    detail: `${detail} The safety snapshot will contain these records, so a rollback ${stops.length > 0 ? "isn't" : "may not be"} possible.`,
    todo:
      fix === null
        ? "Use a partial restore instead. It leaves all other data unchanged."
        : `In the target, before the restore: ${fix}`,
    accept: "I accept that I can't roll back",
  });
}

const describeRequiredFix = (fix: string | null): string =>
  fix === null
    ? "Consul never writes such records. Choose another snapshot, or use a partial restore."
    : `In the source cluster: ${fix} Then take a new snapshot.`;

const joinFaultRules = (faults: readonly LoadFault[]): string =>
  faults
    .map(({ rule }) => rule)
    .sort()
    .join(" ");
