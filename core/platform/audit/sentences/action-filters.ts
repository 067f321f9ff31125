import type { AuditFacets } from "../contract.ts";
import { blankEntry } from "../search/terms.ts";
import { getActionWording } from "./sentence.ts";
import { auditTargetTexts } from "./target-text.ts";

/** Labels for the groups of actions whose prefix isn't the word that users read. */
const groupLabels = new Map([
  ["audit", "audit log"],
  ["key", "instance key"],
  ["person", "user"],
  ["records", "database"],
  ["recovery", "partial restore"],
  ["removal", "large loss"],
  ["restore", "full restore"],
  ["sign_in_policy", "sign-in policy"],
  ["token", "API token"],
]);

/** Actions whose sentences depend on the entry, so that none of them describes the whole action. */
const labels = new Map([
  ["audit.chain", "start or view the hash chain"],
  ["channel.set", "add or change a notification channel"],
  ["destination.set", "add or change a destination"],
  ["records.backup", "back up Snapkeep"],
  ["records.move", "move Snapkeep's database"],
  ["records.restore", "restore Snapkeep's database"],
  ["restore.run", "restore or roll back a datacenter"],
  ["session.end", "end a session"],
  ["session.second_factor", "sign in with two-factor authentication"],
  ["session.sign_in", "sign in"],
  ["setup.first_admin", "create the first administrator"],
  ["snapshot.pin", "pin or unpin a snapshot"],
]);

function describeAction(action: string): string {
  const requested = /^(.+\..+)\.request$/.exec(action)?.[1];
  if (requested !== undefined) return `ask for approval to ${describeAction(requested)}`;
  const wording = labels.get(action) ?? getActionWording({ ...blankEntry, action });
  return wording.replace(/\{(\w+)\}/g, (_, kind: string) => auditTargetTexts[kind]?.unknown ?? action);
}

const formatActionLabel = (action: string): string =>
  describeAction(action).replace(/^./, (letter) => letter.toUpperCase());

/** The choices of the filter by action. Actions of a group that have the same words share one. */
export function buildActionFilters(actions: readonly string[]): AuditFacets["actionFilters"] {
  const groups = Map.groupBy(actions, (action) => action.replace(/\..*/s, ""));
  return [...groups].flatMap(([group, members]) => [
    { value: `${group}.`, label: `All ${groupLabels.get(group) ?? group} actions` },
    ...[...Map.groupBy(members, formatActionLabel)].map(([label, sameActions]) => ({
      value: sameActions.join(),
      label,
    })),
  ]);
}
