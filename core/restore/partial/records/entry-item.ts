import { listEntryItemNames, toEntryItemKind } from "#core/engine/archive/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { WantedRecord } from "../planning/plan-archive.ts";
import { configEntry, unwrapSnapshotEntry } from "./config-entry.ts";
import { addEntryItems, filterEntryItemsByName, narrowToItem } from "./entry-items.ts";
import {
  type ConsulResponse,
  casAttemptsMax,
  casFailed,
  getPlainList,
  hashRecordAsVersion,
  isCasFailure,
  type KindEndpoint,
  type LiveRecord,
  omitFields,
  type PlainFields,
} from "./kind.ts";
import { shouldUseOldApi, toWritableEntry } from "./old-intentions.ts";

const getItemName = (body: PlainFields): string => listEntryItemNames(body)[0] ?? "";
const findEntry = (reading: PlanConnection, body: PlainFields) => configEntry.find(reading, body, "");

/** One item of a snapshot's config entry as a record of its own. */
export const toEntryItem = ({ identity, fields }: WantedRecord, name: string): WantedRecord => ({
  kind: toEntryItemKind(fields),
  identity: `${identity}/${name}`,
  fields: {
    ...fields,
    Entry: filterEntryItemsByName(unwrapSnapshotEntry(fields), (itemName) => itemName === name),
  },
  isEntryItem: true,
});

function extractLiveItem(entry: LiveRecord | null, name: string): LiveRecord | null {
  if (entry === null || !listEntryItemNames(entry.body).includes(name)) return null;
  const body = narrowToItem(entry.body, name);
  return { body, index: entry.index, mark: hashRecordAsVersion(body), ref: entry.ref };
}

/** Adds the listener's settings, which are needed if the listener was deleted with the service. */
function withListenerSettings(planned: PlainFields): PlainFields {
  const settings = getPlainList(planned, "ListenerSettings");
  const body = omitFields(planned, new Set(["ListenerSettings"]));
  const Listeners = getPlainList(body, "Listeners").map((listener, at) => ({ ...settings[at], ...listener }));
  return Listeners.length === 0 ? body : { ...body, Listeners };
}

const erasesIdsResponse: ConsulResponse = {
  status: 409,
  text: "the other intentions of its destination are from the old API, and would lose their IDs. Select the whole config entry",
};

/** Tries or writes the live entry with the item. */
function writeMergedEntry(
  entry: LiveRecord,
  body: PlainFields,
  write: (merged: PlainFields) => Promise<ConsulResponse>,
): Promise<ConsulResponse> {
  const merged = addEntryItems(entry.body, withListenerSettings(body));
  return entry.intentionIds !== undefined && !shouldUseOldApi(merged, entry)
    ? Promise.resolve(erasesIdsResponse)
    : write(merged);
}

/**
 * Writes the entry with check-and-set. Retries if someone changed other items of the entry, but not if they changed
 * this one.
 */
async function writeEntryWithCas(
  reading: PlanConnection,
  body: PlainFields,
  expected: LiveRecord | null,
  write: (entry: LiveRecord) => Promise<ConsulResponse>,
): Promise<ConsulResponse> {
  for (let attempt = 0; attempt < casAttemptsMax; attempt += 1) {
    const entry = await findEntry(reading, body);
    if (entry === null || extractLiveItem(entry, getItemName(body))?.mark !== expected?.mark) break;
    const response = await write(entry);
    if (!isCasFailure(response)) return response;
  }
  return casFailed;
}

/** One source or service that an existing config entry has lost. Its body is an entry with only this item. */
export const entryItem: KindEndpoint = {
  kind: "config-entry",
  toBody: (fields, names) => narrowToItem(configEntry.toBody(fields, names), getItemName(fields)),
  getCreationFields: (fields) => ({
    ListenerSettings: getPlainList(configEntry.toBody(fields, new Map()), "Listeners"),
  }),
  formatLabel: (body) =>
    `${toEntryItemKind(body) === "intention" ? "Intention" : "Service"} ${getItemName(body)}`,
  listWriteRights: configEntry.listWriteRights,
  find: async (reading, body) => extractLiveItem(await findEntry(reading, body), getItemName(body)),
  toWritable: async (reading, body) => toWritableEntry(body, await findEntry(reading, body)),
  testWrite: async (reading, body) => {
    // Consul names an unknown field by its position, so the item is tried alone first.
    const itemResponse = await configEntry.testWrite(reading, withListenerSettings(body));
    const entry = itemResponse.status === 200 ? await findEntry(reading, body) : null;
    return entry === null
      ? itemResponse
      : writeMergedEntry(entry, body, (merged) => configEntry.testWrite(reading, merged));
  },
  put: (reading, body) =>
    writeEntryWithCas(reading, body, null, (entry) =>
      writeMergedEntry(entry, body, (merged) => configEntry.put(reading, merged, entry)),
    ),
  remove: (reading, live) =>
    writeEntryWithCas(reading, live.body, live, (entry) => {
      const remainingEntry = filterEntryItemsByName(entry.body, (name) => name !== getItemName(live.body));
      const isLastSource =
        toEntryItemKind(remainingEntry) === "intention" && listEntryItemNames(remainingEntry).length === 0;
      return isLastSource
        ? configEntry.remove(reading, entry)
        : configEntry.put(reading, remainingEntry, entry);
    }),
  newIdText: "",
};
