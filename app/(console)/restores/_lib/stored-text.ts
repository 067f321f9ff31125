import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";

/** Only a sentence's subject, because a datacenter can have an ordinary word as its name, such as `primary`. */
const subject = /\S+(?= (?:still ha[sd]|has|matches|doesn't match|could not be compared)\b)/g;

/** The outcome of a restore is stored with the bare name of its datacenter. */
export function relabelOutcomeDatacenter(
  text: string,
  row: Pick<RestoreRow, "clusterName" | "datacenter">,
): string {
  return text.replace(subject, (word) => (word === row.datacenter ? formatDatacenterLabel(row) : word));
}

/** The stored outcome, unless the page's own sentences say it all. */
export function findOutcomeDetails(
  row: Pick<
    RestoreRow,
    "clusterName" | "datacenter" | "state" | "requestState" | "isRolledBack" | "outcomeText"
  >,
): string | null {
  const isSaid = row.state === "succeeded" || row.isRolledBack || row.requestState === "withdrawn";
  return isSaid || row.outcomeText === null ? null : relabelOutcomeDatacenter(row.outcomeText, row);
}
