import { z } from "zod";
import type { DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { isAdditionsSelection, stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import type { AuditApproval, AuditCluster, SentenceFacts, SentencePart } from "../contract.ts";

// Entries store their target as one label, and never change. So these functions read the labels of all versions, and
// show a label of an unknown form as it is.

/** Without `labelOf`, a sentence names datacenters as they are stored. */
export type SentenceEntry = SentenceFacts & {
  cluster?: AuditCluster | null;
  formatDatacenter?: DatacenterLabeler;
  approval?: AuditApproval | null;
};

type Parts = SentencePart[];
type Target = { unknown: string; read: (label: string, entry: SentenceEntry) => Parts };

export const toPlainPart = (text: string): SentencePart => ({ text, kind: "words" });
export const toNamePart = (text: string): SentencePart => ({ text, kind: "name" });
const toCodePart = (text: string): SentencePart => ({ text, kind: "code" });

const createNamedTarget = (noun: string, unknown = `a ${noun}`): Target => ({
  unknown,
  read: (label) => [toPlainPart(`the ${noun} `), toNamePart(label)],
});
const createPlainTarget = (unknown: string, toPart = toNamePart): Target => ({
  unknown,
  read: (label) => [toPart(label)],
});

/** `dc1 in prod` or `dc1`. Other texts stay, such as `all datacenters in prod`. */
function formatStoredDatacenter(stored: string, { cluster, formatDatacenter }: SentenceEntry): string {
  const [, datacenter, clusterName = cluster?.name ?? ""] = /^(\S+)(?: in (.+))?$/s.exec(stored) ?? [];
  if (datacenter === undefined || formatDatacenter === undefined) return stored;
  return formatDatacenter({ clusterId: cluster?.id ?? null, clusterName, datacenter });
}

/** `dc1, s-7f3k`, an ID, or the two sides of a comparison. */
function toSnapshotParts(label: string, entry: SentenceEntry): Parts {
  const [, datacenter = "archive", id] = /^(?:(.*), )?(s-\S+)$/s.exec(label) ?? [];
  if (id === undefined || datacenter.includes(" and ")) return toComparisonParts(label, entry);
  const sourceParts =
    datacenter === "archive"
      ? []
      : [toPlainPart(" of "), toNamePart(formatStoredDatacenter(datacenter, entry))];
  return [toPlainPart("snapshot "), toCodePart(id), ...sourceParts];
}

/** `s-7f3k and dc1 in prod (live)`. The live side can be in another cluster than the entry. */
function toComparisonParts(label: string, entry: SentenceEntry): Parts {
  const toDatacenterLabel = (stored: string) => formatStoredDatacenter(stored, { ...entry, cluster: null });
  return [toNamePart(label.replace(/(?<=^| and )\S+ in .+?(?= \(live\))/g, toDatacenterLabel))];
}

/** A safety snapshot has the target of its restore, which ends like this. */
export const restoreSuffix = / from s-\S+(?: \(rollback of \S+\))?$/;

/** `dc1 in prod from s-7f3k (rollback of r-2m9x)`. */
function toRestoreParts(label: string, entry: SentenceEntry, preposition: string): Parts {
  const [, datacenter, id = ""] = /^(.*) from (\S+)(?: \(rollback of \S+\))?$/s.exec(label) ?? [];
  if (datacenter === undefined) return [toCodePart(label)];
  return [
    toNamePart(formatStoredDatacenter(datacenter, entry)),
    toPlainPart(` ${preposition} `),
    toCodePart(id),
  ];
}

function toSelectionPart(stored: string): SentencePart {
  return /^(?:all keys|every missing \S+|[\d,]+ (?:keys?|records?|intentions?|(?:ACL|auth|binding|config|prepared) \w+)(?: and [\d,]+ records?)?)$/.test(
    stored,
  )
    ? toPlainPart(stored)
    : toCodePart(stored.replace(/\/\*$/, "/"));
}

/** `part of s-7f3k (payments/*, app/name) into dc1 in prod`. Older entries have no selection. */
function parseSelection(label: string, entry: SentenceEntry) {
  const [, selected, datacenter] = /^part of \S+ (?:\((.*)\) )?into (.*)$/s.exec(label) ?? [];
  if (datacenter === undefined) return null;
  const [, names, more = ""] = /^(.*?)( and [\d,]+ more)?$/s.exec(selected ?? "") ?? [];
  const storedNames = names ? names.split(", ") : [];
  const selectionNames = storedNames.map(stripSelectionSuffixes);
  // A plan that also deletes in a folder names it twice. Both parts stay, because programs read them by position.
  const formatSeparator = (name: string, at: number) =>
    selectionNames.indexOf(name) < at && isAdditionsSelection(storedNames[at] ?? "")
      ? ", the additions to "
      : ", ";
  const listed = selectionNames.flatMap((selectionName, at) => [
    ...(at === 0 ? [] : [toPlainPart(formatSeparator(selectionName, at))]),
    toSelectionPart(selectionName),
  ]);
  return {
    selected: more === "" ? listed : [...listed, toPlainPart(more)],
    isKeys:
      selectionNames.length > 0 &&
      more === "" &&
      selectionNames.every((selectionName) => selectionName.endsWith("*") || selectionName === "all keys"),
    where: [toPlainPart(" in "), toNamePart(formatStoredDatacenter(datacenter, entry))],
  };
}

function toSelectionParts(label: string, entry: SentenceEntry): Parts {
  const parsedSelection = parseSelection(label, entry);
  if (parsedSelection === null) return [toCodePart(label)];
  return [
    ...(parsedSelection.selected.length === 0 ? [toPlainPart("keys or records")] : parsedSelection.selected),
    ...parsedSelection.where,
  ];
}

/** With the numbers of the outcome, which older entries have as "2 of 2 recovered". */
function toPartialRestoreResultParts(label: string, entry: SentenceEntry): Parts {
  const { outcome, detail } = entry;
  const parsedSelection = parseSelection(label, entry);
  if (parsedSelection === null || outcome !== "ok") return toSelectionParts(label, entry);
  const { selected, isKeys, where } = parsedSelection;
  const [, done, total] = /^([\d,]+) of ([\d,]+) re/.exec(detail ?? "") ?? [];
  const isNothing = /^(?:Everything|There was nothing)/.test(detail ?? "");
  if (done === undefined && !isNothing) return toSelectionParts(label, entry);
  const isOneName = selected.length === 1 && selected[0]?.kind === "code" && !isKeys;
  if (isOneName && done === "1" && total === "1") return [...selected, ...where];
  const noun = `${isKeys ? "key" : "record"}${total === "1" ? "" : "s"}`;
  const count = `${done === total ? done : `${done} of ${total}`} ${noun}`;
  const isAll = selected.length === 1 && selected[0]?.text === "all keys";
  const sourceParts = selected.length === 0 || isAll ? [] : [toPlainPart(" from "), ...selected];
  return [toPlainPart(isNothing ? "nothing" : count), ...sourceParts, ...where];
}

const storedSentence = z.object({ action: z.string(), path: z.string(), ending: z.string() });

/** The result of a partial restore has the sentence that the list of restores shows. null for older and other entries. */
export function toStoredSentenceParts(entry: SentenceEntry): Parts | null {
  if (entry.action !== "recovery.apply" || entry.outcome !== "ok") return null;
  const sentence = storedSentence.safeParse(entry.changes?.after?.sentence).data;
  const where = parseSelection(entry.target, entry)?.where;
  if (sentence === undefined || where === undefined) return null;
  const { action, path, ending } = sentence;
  if (path === "") return [toPlainPart(action), ...where];
  return [
    toPlainPart(`${action} `),
    toCodePart(path),
    ...(ending === "" ? [] : [toPlainPart(ending)]),
    ...where,
  ];
}

function toDestinationParts(label: string, { changes }: SentenceFacts): Parts {
  const location = (changes?.after ?? changes?.before)?.location;
  const where =
    typeof location === "string" ? [toPlainPart(" ("), toCodePart(location), toPlainPart(")")] : [];
  return [toPlainPart("the destination "), toNamePart(label), ...where];
}

/** What can be in the braces of `action-text.ts`. `unknown` is for entries that name no target. */
export const auditTargetTexts: Readonly<Record<string, Target>> = {
  address: createPlainTarget("a cluster", toCodePart),
  alerts: {
    unknown: "alerts",
    read: (label, entry) => [
      toNamePart(
        label.replace(/(?<=(?:alerts|”) of )\S+ in .+$/s, (stored) => formatStoredDatacenter(stored, entry)),
      ),
    ],
  },
  channel: createNamedTarget("notification channel"),
  cluster: createNamedTarget("cluster"),
  comparison: { unknown: "two snapshots", read: toComparisonParts },
  // After a restart, the target of a snapshot is `dc1, s-7f3k`.
  datacenter: {
    unknown: "a datacenter",
    read: (label, entry) => [
      toNamePart(formatStoredDatacenter(label.replace(/, s-\S+$/, "").replace(restoreSuffix, ""), entry)),
    ],
  },
  destination: { unknown: "a destination", read: toDestinationParts },
  file: {
    unknown: "an archive",
    read: (label, entry) =>
      /(?:^|, )s-\w+$/.test(label) ? toSnapshotParts(label, entry) : [toCodePart(label)],
  },
  folder: {
    unknown: "a folder",
    read(label, entry) {
      const [, folder = label, datacenter] = /^(.*\/) of (.*)$/s.exec(label) ?? [];
      const where =
        datacenter === undefined
          ? []
          : [toPlainPart(" in "), toNamePart(formatStoredDatacenter(datacenter, entry))];
      return [toCodePart(folder), ...where];
    },
  },
  name: createPlainTarget("an unknown name"),
  report: {
    unknown: "an evidence report",
    read: (label) => [toPlainPart(label.replace(/^backup evidence/, "the evidence report"))],
  },
  request: {
    unknown: "a request",
    read: (label, entry) => [
      toPlainPart(label === entry.targetId ? "the request " : "the request to "),
      toNamePart(
        label.replace(/(?<=\()\S+ in [^(]+?(?=(?: and \d+ more \w+)?\)$)/, (stored) =>
          formatStoredDatacenter(stored, entry),
        ),
      ),
    ],
  },
  restore: { unknown: "a datacenter", read: (label, entry) => toRestoreParts(label, entry, "from") },
  restored: { unknown: "keys or records", read: toPartialRestoreResultParts },
  rollback: { unknown: "a restore", read: (label, entry) => toRestoreParts(label, entry, "to") },
  route: createPlainTarget("one datacenter to another"),
  selection: { unknown: "keys or records", read: toSelectionParts },
  snapshot: { unknown: "a snapshot", read: toSnapshotParts },
  text: createPlainTarget("an unknown target", toPlainPart),
  token: createNamedTarget("API token", "an API token"),
  user: createNamedTarget("user"),
};
