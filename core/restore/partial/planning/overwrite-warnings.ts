// The warnings about what is lost when a plan overwrites an existing record, or adds one whose surroundings have changed.
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { isAclKind, type PlanWarning, warnedNamesMax } from "../contract.ts";
import { findDeletedItemNames } from "../records/entry-items.ts";
import { extractIntentions, isDeny } from "../records/wildcards.ts";
import type { PlannedRecords } from "./plan-records.ts";
import type { SurroundingsChange } from "./surroundings.ts";

type Planned = { records: PlannedRecords };
export type PlanWarningTexts = Omit<PlanWarning, "name"> | null;

export function checkChangedAcls({ records }: Planned): PlanWarningTexts {
  const changed = records.restored.filter(({ kind, live }) => isAclKind(kind) && live !== null);
  if (changed.length === 0) return null;
  const names = changed.map(({ label, parts }) => `${label} (${parts.join(", ")})`);
  return {
    title: `${formatCountWithNoun(changed.length, "ACL record is", "ACL records are")} reset to the snapshot`,
    detail: `${formatShortList(names, warnedNamesMax)}. Permissions that were revoked since then come back, and newer ones are removed.`,
    todo: "Find out why they were changed, or create a plan without them.",
    accept: "None of these records was changed on purpose",
  };
}

export function checkDroppedFields({ records }: Planned): PlanWarningTexts {
  const unwritten = checkUnwrittenFields(records);
  const changed = checkChangedSettings(records);
  if (unwritten === null || changed === null) return unwritten ?? changed;
  return {
    title: unwritten.title,
    detail: `${unwritten.detail} ${changed.title}: ${changed.detail}`,
    todo: `${unwritten.todo} ${changed.todo}`,
    accept: "These fields may be lost, and the current settings apply",
  };
}

function checkChangedSettings(records: PlannedRecords): PlanWarningTexts {
  const names = [...groupChangesByItem(records, "setting")].map(([item, fields]) => `${item} (${fields})`);
  if (names.length === 0) return null;
  return {
    title: `${formatCountWithNoun(names.length, "intention or service comes", "intentions or services come")} back with other settings`,
    detail: `${formatShortList(names, warnedNamesMax)}. These fields of the config entry have changed since the snapshot, and stay as they are now.`,
    todo: "Find out why these fields were changed. To restore them too, select the whole config entry in the snapshot.",
    accept: "I accept restoring them with the current settings",
  };
}

function checkUnwrittenFields({ dropped }: PlannedRecords): PlanWarningTexts {
  if (dropped.length === 0) return null;
  const remainingCount = dropped.length - warnedNamesMax;
  return {
    title: "The plan drops stored fields",
    detail: [
      ...dropped.slice(0, warnedNamesMax),
      ...(remainingCount > 0 ? [`The plan drops ${remainingCount} more.`] : []),
    ].join(" "),
    todo: "If programs need them, write these records manually, or restore the whole snapshot. An undo doesn't restore them.",
    accept: "These fields may be lost",
  };
}

export function checkDeletedEntryItems({ records }: Planned): PlanWarningTexts {
  const names = records.restored.flatMap(({ wanted, live }) =>
    findDeletedItemNames(wanted.body, live?.body ?? {}),
  );
  if (names.length === 0) return null;
  return {
    title: `${formatCountWithNoun(names.length, "newer intention or service is", "newer intentions or services are")} deleted`,
    detail: `${formatShortList(names, warnedNamesMax)}. A selected config entry is restored as a whole.`,
    todo: "Add them again afterwards, or create a plan without their config entry.",
    accept: "These intentions and services may be deleted",
  };
}

export function checkLiftedDenies({ records }: Planned): PlanWarningTexts {
  const overwritten = records.restored.flatMap(({ wanted, live }) => {
    const denied = new Set(
      extractIntentions(live?.body ?? {})
        .filter(isDeny)
        .map(({ name }) => name),
    );
    return extractIntentions(wanted.body)
      .filter((intention) => !isDeny(intention) && denied.has(intention.name))
      .map(({ name }) => name);
  });
  const overriding = groupChangesByItem(records, "deny");
  const names = [
    ...overwritten.filter((name) => !overriding.has(name)),
    ...[...overriding].map(([item, denies]) => `${item} (despite ${denies})`),
  ];
  if (names.length === 0) return null;
  return {
    title: `${formatCountWithNoun(names.length, "denied connection is", "denied connections are")} allowed again`,
    detail: `${formatShortList(names, warnedNamesMax)}. Someone added the deny after the snapshot.`,
    todo: "Find out why these intentions were changed, or create a plan without them.",
    accept: "None of these connections was denied on purpose",
  };
}

/** For each intention or service, the names of the wildcard denies or settings that have changed. */
function groupChangesByItem(
  { restored }: PlannedRecords,
  type: SurroundingsChange["type"],
): Map<string, string> {
  const changes = restored
    .flatMap(({ wanted }) => wanted.surroundings?.changes ?? [])
    .filter((change) => change.type === type);
  return new Map(
    [...Map.groupBy(changes, ({ item }) => item)].map(([item, itemChanges]) => [
      item,
      formatShortList(itemChanges.map(({ name }) => name)),
    ]),
  );
}
