import type { RestoreFacts } from "#core/engine/archive/identity/index.ts";
import type { Inspection } from "#core/engine/archive/index.ts";
import {
  describeLoadFaults,
  findUnknownRecords,
  hasDowngradeMode,
  judgeLoad,
  newestOf,
} from "#core/engine/archive/loadable/index.ts";
import { isEnterprise, parseConsulVersion } from "#core/kernel/consul-version.ts";
import { AppError } from "#core/kernel/errors.ts";
import { someOf } from "#core/kernel/words.ts";

/** Why this Consul version crashes when it loads the file. Empty if it doesn't, as far as Snapkeep knows. */
export function crashesOf(
  { report, versions, edition }: Pick<RestoreFacts, "report" | "versions" | "edition">,
  { loadFaults, configEntriesByKind }: Pick<Inspection, "loadFaults" | "configEntriesByKind">,
  version: string,
): string[] {
  const { refused } = findUnknownRecords({
    types: report.records.byType,
    configKinds: configEntriesByKind.names.map(({ name }) => name),
    snapshotVersion: newestOf(versions),
    targetVersion: version,
  });
  const { stops } = judgeLoad(loadFaults, version);
  return [
    ...(refused.length > 0 ? [`It doesn't know these record types: ${someOf(refused)}.`] : []),
    ...(stops.length > 0 ? [describeLoadFaults(stops).detail] : []),
    ...(enterpriseFault(edition, version) === "crashes"
      ? ["The file contains Consul Enterprise records."]
      : []),
  ];
}

/** What this Consul does when it loads Enterprise records. null: the file has none, or it is Consul Enterprise. */
export function enterpriseFault(
  edition: RestoreFacts["edition"],
  version: string,
): "crashes" | "needs downgrade mode" | null {
  const target = parseConsulVersion(version);
  if (edition !== "enterprise" || target === null || isEnterprise(version)) return null;
  return hasDowngradeMode(target) ? "needs downgrade mode" : "crashes";
}

/**
 * The leader would crash, then the next one, and each again whenever it starts.
 * @throws AppError `archive_invalid`
 */
export function assertLoadable(crashes: readonly string[], version: string): void {
  if (crashes.length === 0) return;
  const userMessage = `Consul ${version} crashes when it loads this file. ${crashes.join(" ")} Use a version that can load it, or a partial restore.`;
  throw new AppError({ code: "archive_invalid", userMessage });
}
