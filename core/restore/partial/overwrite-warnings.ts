// The warnings about what is lost when a plan overwrites an existing record.
import { entryItemName, recordName } from "#core/engine/archive/index.ts";
import { countOf, someOf } from "#core/kernel/words.ts";
import { isAclKind, type PlanWarning, warnedNamesMax } from "./contract.ts";
import type { PlannedRecords } from "./plan-records.ts";
import { deletedItemNames } from "./records/entry-items.ts";
import { listIn, type PlainFields } from "./records/kind.ts";

type Planned = { records: PlannedRecords };
export type Words = Omit<PlanWarning, "name"> | null;

export function changedAcls({ records }: Planned): Words {
  const changed = records.restored.filter(({ kind, live }) => isAclKind(kind) && live !== null);
  if (changed.length === 0) return null;
  const names = changed.map(({ label, parts }) => `${label} (${parts.join(", ")})`);
  return {
    title: `${countOf(changed.length, "ACL record is", "ACL records are")} reset to the snapshot`,
    detail: `${someOf(names, warnedNamesMax)}. Permissions that were revoked since then come back, and newer ones are removed.`,
    todo: "Ask who has changed them, or create a plan without them.",
    accept: "None of these records was changed on purpose",
  };
}

export function droppedFields({ records: { dropped } }: Planned): Words {
  if (dropped.length === 0) return null;
  const more = dropped.length - warnedNamesMax;
  return {
    title: "The plan drops stored fields",
    detail: [...dropped.slice(0, warnedNamesMax), ...(more > 0 ? [`The plan drops ${more} more.`] : [])].join(" "),
    todo: "If programs need them, write these records manually, or restore the whole snapshot. An undo doesn't restore them.",
    accept: "These fields may be lost",
  };
}

export function deletedEntryItems({ records }: Planned): Words {
  const names = records.restored.flatMap(({ wanted, live }) =>
    deletedItemNames(wanted.body, live?.body ?? {}),
  );
  if (names.length === 0) return null;
  return {
    title: `${countOf(names.length, "newer intention or service is", "newer intentions or services are")} deleted`,
    detail: `${someOf(names, warnedNamesMax)}. A selected config entry is restored as a whole.`,
    todo: "Add them again afterwards, or create a plan without their config entry.",
    accept: "These intentions and services may be deleted",
  };
}

/** The action of each intention in a record, by its name. */
const actionsOf = (body: PlainFields) =>
  new Map(
    "SourceName" in body
      ? [[recordName("intention", body), body.Action]]
      : listIn(body, "Sources").map((source) => [entryItemName(body, source), source.Action]),
  );

export function liftedDenies({ records }: Planned): Words {
  const names = records.restored.flatMap(({ wanted, live }) => {
    const now = actionsOf(live?.body ?? {});
    return [...actionsOf(wanted.body)].flatMap(([name, action]) =>
      action !== "deny" && now.get(name) === "deny" ? name : [],
    );
  });
  if (names.length === 0) return null;
  return {
    title: `${countOf(names.length, "denied connection is", "denied connections are")} allowed again`,
    detail: `${someOf(names, warnedNamesMax)}. Someone has denied this since the snapshot.`,
    todo: "Ask who has changed these intentions, or create a plan without them.",
    accept: "None of these connections was denied on purpose",
  };
}
