// Programs apply the selections of `GET /losses` without reading warnings. So their plan leaves out an intention or service
// whose surroundings have changed, instead of warning about it.
import { listEntryItemNames } from "#core/engine/archive/index.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { filterEntryItemsByName } from "../records/entry-items.ts";
import { type ComparedPlanRecord, toLeftOutRecord } from "./plan-record.ts";
import type { SurroundingsChange } from "./surroundings.ts";

const changeTexts: Record<SurroundingsChange["type"], (names: string) => string> = {
  deny: (names) => `it would allow what ${names} has denied since the snapshot`,
  setting: (names) => `its config entry has changed since the snapshot (${names})`,
};

function describeLeftOutReason(changes: readonly SurroundingsChange[]): string {
  const reasons = [...Map.groupBy(changes, ({ type }) => type)].map(([type, changesOfType]) =>
    changeTexts[type](formatAndList(changesOfType.map(({ name }) => name))),
  );
  return toLeftOutRecord(
    `${reasons.join(", and ")}. To restore it anyway, use the datacenter's page, or set onlyMissing to false`,
  ).why;
}

/** @returns `rest`: what is written. For a whole config entry, that is the entry with its other intentions. */
export function withoutWarnedItems(compared: ComparedPlanRecord) {
  const { kind, label, isEntryItem, wanted } = compared;
  const { surroundings } = wanted;
  if (surroundings === undefined || surroundings.changes.length === 0) return { rest: compared, warned: [] };
  if (isEntryItem || kind === "intention")
    return { rest: null, warned: [{ label, why: describeLeftOutReason(surroundings.changes) }] };
  const byItem = Map.groupBy(surroundings.changes, ({ item }) => item);
  const body = filterEntryItemsByName(wanted.body, (name) => !byItem.has(name));
  const rest: ComparedPlanRecord = {
    ...compared,
    wanted: { ...wanted, body, surroundings: { ...surroundings, changes: [] } },
  };
  return {
    rest: listEntryItemNames(body).length === 0 ? null : rest,
    warned: [...byItem].map(([item, changes]) => ({
      label: `Intention ${item}`,
      why: describeLeftOutReason(changes),
    })),
  };
}
