import { toJson } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { stripVersionSuffix } from "#core/restore/temp-consul/index.ts";
import { type DrillPhase, type DrillRow, drillReport, drillRow } from "./contract.ts";
import type { DrillRecord } from "./store.ts";

const storedReport = defineStoredJson("the report of a restore drill", drillReport);

/** A row for pages and programs. @param livePhase the current phase; null: the drill doesn't run in this process. */
export function toDrillRow(row: DrillRecord, livePhase: DrillPhase | null): DrillRow {
  return toJson(drillRow, {
    ...row,
    phase: livePhase ?? row.phase,
    sameVersion: isSameConsulVersion(row.consulVersion, row.snapshotVersion),
    report: toReport(row.reportJson),
    // While its files are removed, there is nothing left to cancel.
    cancellable: livePhase !== null && livePhase !== "removing" && livePhase !== "done",
  });
}

export function isSameConsulVersion(version: string | null, otherVersion: string | null): boolean | null {
  return version === null || otherVersion === null
    ? null
    : stripVersionSuffix(version) === stripVersionSuffix(otherVersion);
}

/** Another version of Snapkeep may have saved the report in another format. */
function toReport(json: string | null): DrillRow["report"] {
  return storedReport.readOr(json, null);
}
