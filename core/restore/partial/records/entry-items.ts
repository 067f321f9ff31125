// Takes config entries apart by their items: the sources of intentions, and the services of gateways and exports.
import { listEntryItemNames, toEntryItemName } from "#core/engine/archive/index.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { findDifferingFields } from "./differences.ts";
import { getPlainList, type PlainFields, pickSetFields } from "./kind.ts";

const itemLists = ["Sources", "Services"];
const namesMax = 50;

const hasServices = (listener: PlainFields): boolean => getPlainList(listener, "Services").length > 0;

/** The entry with only some of its items. A listener goes with its last service, because Consul rejects an empty one. */
export function filterEntryItemsByName(entry: PlainFields, isKept: (name: string) => boolean): PlainFields {
  function filterItemLists(holder: PlainFields): PlainFields {
    const result = { ...holder };
    for (const list of itemLists.filter((name) => name in holder))
      result[list] = getPlainList(holder, list).filter((item) => isKept(toEntryItemName(entry, item)));
    return result;
  }
  if (!("Listeners" in entry)) return filterItemLists(entry);
  const Listeners = getPlainList(entry, "Listeners").flatMap((listener) =>
    hasServices(listener) ? [filterItemLists(listener)].filter(hasServices) : listener,
  );
  return { ...entry, Listeners };
}

/** An entry with nothing but one item, and without the settings that it shares with others. */
export function narrowToItem(entry: PlainFields, name: string): PlainFields {
  const narrowed = filterEntryItemsByName(entry, (itemName) => itemName === name);
  const Listeners = getPlainList(narrowed, "Listeners").map((listener) =>
    pickSetFields(listener, ["Port", "Services"]),
  );
  return pickSetFields({ ...narrowed, Listeners }, ["Kind", "Name", "Listeners", ...itemLists]);
}

/** Adds the items of another entry. An existing listener keeps its settings. */
export function addEntryItems(entry: PlainFields, added: PlainFields): PlainFields {
  const result = { ...entry };
  for (const list of itemLists.filter((name) => name in added))
    result[list] = [...getPlainList(entry, list), ...getPlainList(added, list)];
  if (!("Listeners" in added)) return result;
  const listeners = new Map(getPlainList(entry, "Listeners").map((listener) => [listener.Port, listener]));
  for (const listener of getPlainList(added, "Listeners")) {
    const existing = listeners.get(listener.Port);
    listeners.set(listener.Port, existing === undefined ? listener : addEntryItems(existing, listener));
  }
  return { ...result, Listeners: [...listeners.values()] };
}

/** The items that writing a whole entry over the live one deletes. */
export function findDeletedItemNames(wanted: PlainFields, live: PlainFields): string[] {
  const wantedNames = new Set(listEntryItemNames(wanted));
  return listEntryItemNames(live).filter((name) => !wantedNames.has(name));
}

/** `Adds web to db. Deletes billing to db.` */
export function describeItemChanges(wanted: PlainFields, live: PlainFields): string {
  const existing = new Set(listEntryItemNames(live));
  const isChanged = (name: string) =>
    findDifferingFields(narrowToItem(wanted, name), narrowToItem(live, name)).length > 0;
  const changes = {
    Adds: findDeletedItemNames(live, wanted),
    Changes: listEntryItemNames(wanted).filter((name) => existing.has(name) && isChanged(name)),
    Deletes: findDeletedItemNames(wanted, live),
  };
  return Object.entries(changes)
    .filter(([, names]) => names.length > 0)
    .map(([verb, names]) => `${verb} ${formatShortList(names, namesMax)}.`)
    .join(" ");
}
