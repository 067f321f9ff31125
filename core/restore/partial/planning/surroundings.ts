// What an intention, or a service of a gateway, does also depends on what surrounds it: the other fields of its config
// entry, and the wildcard intentions. If those have changed, it comes back with another effect than it had.
import { listEntryItemNames } from "#core/engine/archive/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { StoredRecord, Surroundings } from "../plan-files/plan-item.ts";
import { configEntry } from "../records/config-entry.ts";
import { findDifferingFields } from "../records/differences.ts";
import { getPlainList, omitFields, type PlainFields } from "../records/kind.ts";
import {
  extractIntentions,
  findNewerDenies,
  findOverriddenConnections,
  type Intention,
  isDeny,
  readIntentionsTo,
} from "../records/wildcards.ts";
import type { WantedRecord } from "./plan-archive.ts";

export type SurroundingsChange = Surroundings["changes"][number];

/** The items, and the fields that have no effect on them. */
const notSettings = new Set(["Sources", "Services", "Listeners", "Meta", "Namespace", "Partition"]);

const findDifferingSettings = (older: PlainFields, live: PlainFields): string[] =>
  findDifferingFields(omitFields(older, notSettings), omitFields(live, notSettings));

/** @param entry of the snapshot, with only this item. A listener that is gone comes back with its settings. */
async function fetchChangedSettings(
  reading: PlanConnection,
  entry: PlainFields,
): Promise<SurroundingsChange[]> {
  const live = (await configEntry.find(reading, entry, ""))?.body ?? entry;
  const listenerFields = getPlainList(entry, "Listeners").flatMap((listener) => {
    const liveListener =
      getPlainList(live, "Listeners").find(({ Port }) => Port === listener.Port) ?? listener;
    return findDifferingSettings(listener, liveListener).map((field) => `${field} of port ${listener.Port}`);
  });
  const [item = ""] = listEntryItemNames(entry);
  return [...findDifferingSettings(entry, live), ...listenerFields].map((name) => ({
    item,
    type: "setting",
    name,
  }));
}

async function findNewDeniesAndSettings(
  reading: PlanConnection,
  body: PlainFields,
  { entry, wildcards }: Omit<Surroundings, "changes">,
): Promise<SurroundingsChange[]> {
  const allowingIntentions = extractIntentions(body).filter((intention) => !isDeny(intention));
  const live =
    allowingIntentions[0] === undefined
      ? []
      : await readIntentionsTo(reading, allowingIntentions[0].destination);
  const denies = allowingIntentions.flatMap((intention) =>
    findNewerDenies(intention, live, wildcards).map(
      ({ name }): SurroundingsChange => ({ item: intention.name, type: "deny", name }),
    ),
  );
  return entry === null ? denies : [...denies, ...(await fetchChangedSettings(reading, entry))];
}

/**
 * Compares the surroundings of a record that a plan writes with those in its snapshot.
 * @param olderWildcards all wildcard intentions of the snapshot.
 * @returns null for a record that has none.
 */
export async function compareDeniesAndSettings(
  reading: PlanConnection,
  { fields, isEntryItem }: WantedRecord,
  body: PlainFields,
  olderWildcards: readonly Intention[],
): Promise<Surroundings | null> {
  const intentions = extractIntentions(body);
  if (intentions.length === 0 && !isEntryItem) return null;
  const older = {
    entry: isEntryItem ? configEntry.toBody(fields, new Map()) : null,
    wildcards: olderWildcards.filter((other) =>
      intentions.some((intention) => findOverriddenConnections(intention, other) !== null),
    ),
  };
  return { ...older, changes: await findNewDeniesAndSettings(reading, body, older) };
}

/** Whether the record's surroundings have changed in a way that the plan didn't warn about. A plan can be a day old. */
export async function hasUnwarnedDeniesOrSettings(
  reading: PlanConnection,
  { body, surroundings }: StoredRecord,
): Promise<boolean> {
  if (surroundings === undefined) return false;
  const toChangeKey = ({ item, type, name }: SurroundingsChange): string => `${item}\n${type}\n${name}`;
  const warnedKeys = new Set(surroundings.changes.map(toChangeKey));
  return (await findNewDeniesAndSettings(reading, body, surroundings)).some(
    (change) => !warnedKeys.has(toChangeKey(change)),
  );
}
