import type { LabelOf } from "#core/kernel/datacenter-label.ts";
import type { Approval, AuditCluster, SentencePart, Told } from "./contract.ts";

// Entries store their target as one label, and never change. So these functions read the labels of all versions, and
// show a label of an unknown form as it is.

/** Without `labelOf`, a sentence names datacenters as they are stored. */
export type Shown = Told & { cluster?: AuditCluster | null; labelOf?: LabelOf; approval?: Approval | null };

type Parts = SentencePart[];
type Target = { unknown: string; read: (label: string, entry: Shown) => Parts };

export const words = (text: string): SentencePart => ({ text, kind: "words" });
export const name = (text: string): SentencePart => ({ text, kind: "name" });
const code = (text: string): SentencePart => ({ text, kind: "code" });

const named = (noun: string, unknown = `a ${noun}`): Target => ({
  unknown,
  read: (label) => [words(`the ${noun} `), name(label)],
});
const plain = (unknown: string, toPart = name): Target => ({ unknown, read: (label) => [toPart(label)] });

/** `dc1 in prod` or `dc1`. Other texts stay, such as `all datacenters in prod`. */
function datacenterText(stored: string, { cluster, labelOf }: Shown): string {
  const [, datacenter, clusterName = cluster?.name ?? ""] = /^(\S+)(?: in (.+))?$/s.exec(stored) ?? [];
  if (datacenter === undefined || labelOf === undefined) return stored;
  return labelOf({ clusterId: cluster?.id ?? null, clusterName, datacenter });
}

/** `dc1, s-7f3k`, an ID, or the two sides of a comparison. */
function readSnapshot(label: string, entry: Shown): Parts {
  const [, datacenter = "archive", id] = /^(?:(.*), )?(s-\S+)$/s.exec(label) ?? [];
  if (id === undefined || datacenter.includes(" and ")) return readComparison(label, entry);
  const of = datacenter === "archive" ? [] : [words(" of "), name(datacenterText(datacenter, entry))];
  return [words("snapshot "), code(id), ...of];
}

/** `s-7f3k and dc1 in prod (live)`. The live side can be in another cluster than the entry. */
function readComparison(label: string, entry: Shown): Parts {
  const labelled = (stored: string) => datacenterText(stored, { ...entry, cluster: null });
  return [name(label.replace(/(?<=^| and )\S+ in .+?(?= \(live\))/g, labelled))];
}

/** A safety snapshot has the target of its restore, which ends like this. */
export const restoreSuffix = / from s-\S+(?: \(rollback of \S+\))?$/;

/** `dc1 in prod from s-7f3k (rollback of r-2m9x)`. */
function readRestore(label: string, entry: Shown, preposition: string): Parts {
  const [, datacenter, id = ""] = /^(.*) from (\S+)(?: \(rollback of \S+\))?$/s.exec(label) ?? [];
  if (datacenter === undefined) return [code(label)];
  return [name(datacenterText(datacenter, entry)), words(` ${preposition} `), code(id)];
}

function selectionPart(stored: string): SentencePart {
  return /^(?:all keys|every missing \S+)$/.test(stored) ? words(stored) : code(stored.replace(/\/\*$/, "/"));
}

/** `part of s-7f3k (payments/*, app/name) into dc1 in prod`. Earlier versions wrote no selection. */
function parseSelection(label: string, entry: Shown) {
  const [, selected, datacenter] = /^part of \S+ (?:\((.*)\) )?into (.*)$/s.exec(label) ?? [];
  if (datacenter === undefined) return null;
  const [, names, more = ""] = /^(.*?)( and [\d,]+ more)?$/s.exec(selected ?? "") ?? [];
  const all = names ? names.split(", ") : [];
  const listed = all.flatMap((one, at) => [...(at === 0 ? [] : [words(", ")]), selectionPart(one)]);
  return {
    selected: more === "" ? listed : [...listed, words(more)],
    isKeys: all.length > 0 && more === "" && all.every((one) => one.endsWith("*") || one === "all keys"),
    where: [words(" in "), name(datacenterText(datacenter, entry))],
  };
}

function readSelection(label: string, entry: Shown): Parts {
  const found = parseSelection(label, entry);
  if (found === null) return [code(label)];
  return [...(found.selected.length === 0 ? [words("keys or records")] : found.selected), ...found.where];
}

/** With the numbers of the outcome, which earlier versions wrote as "2 of 2 recovered". */
function readRestored(label: string, entry: Shown): Parts {
  const { outcome, detail } = entry;
  const found = parseSelection(label, entry);
  if (found === null || outcome !== "ok") return readSelection(label, entry);
  const { selected, isKeys, where } = found;
  const [, done, total] = /^([\d,]+) of ([\d,]+) re/.exec(detail ?? "") ?? [];
  const isNothing = /^(?:Everything|There was nothing)/.test(detail ?? "");
  if (done === undefined && !isNothing) return readSelection(label, entry);
  const isOneName = selected.length === 1 && selected[0]?.kind === "code" && !isKeys;
  if (isOneName && done === "1" && total === "1") return [...selected, ...where];
  const noun = `${isKeys ? "key" : "record"}${total === "1" ? "" : "s"}`;
  const count = `${done === total ? done : `${done} of ${total}`} ${noun}`;
  const isAll = selected.length === 1 && selected[0]?.text === "all keys";
  const of = selected.length === 0 || isAll ? [] : [words(" from "), ...selected];
  return [words(isNothing ? "nothing" : count), ...of, ...where];
}

function readDestination(label: string, { changes }: Told): Parts {
  const location = (changes?.after ?? changes?.before)?.location;
  const where = typeof location === "string" ? [words(" ("), code(location), words(")")] : [];
  return [words("the destination "), name(label), ...where];
}

/** What can be in the braces of `action-words.ts`. `unknown` is for entries that name no target. */
export const targetWords: Readonly<Record<string, Target>> = {
  address: plain("a cluster", code),
  alerts: {
    unknown: "alerts",
    read: (label, entry) => [
      name(label.replace(/(?<=(?:alerts|”) of )\S+ in .+$/s, (stored) => datacenterText(stored, entry))),
    ],
  },
  channel: named("notification channel"),
  cluster: named("cluster"),
  comparison: { unknown: "two snapshots", read: readComparison },
  // After a restart, the target of a snapshot is `dc1, s-7f3k`.
  datacenter: {
    unknown: "a datacenter",
    read: (label, entry) => [
      name(datacenterText(label.replace(/, s-\S+$/, "").replace(restoreSuffix, ""), entry)),
    ],
  },
  destination: { unknown: "a destination", read: readDestination },
  file: {
    unknown: "an archive",
    read: (label, entry) => (/(?:^|, )s-\w+$/.test(label) ? readSnapshot(label, entry) : [code(label)]),
  },
  name: plain("an unknown name"),
  report: {
    unknown: "an evidence report",
    read: (label) => [words(label.replace(/^backup evidence/, "the evidence report"))],
  },
  request: {
    unknown: "a request",
    read: (label, entry) => [
      words(label === entry.targetId ? "the request " : "the request to "),
      name(
        label.replace(/(?<=\()\S+ in [^(]+?(?=(?: and \d+ more \w+)?\)$)/, (stored) =>
          datacenterText(stored, entry),
        ),
      ),
    ],
  },
  restore: { unknown: "a datacenter", read: (label, entry) => readRestore(label, entry, "from") },
  restored: { unknown: "keys or records", read: readRestored },
  rollback: { unknown: "a restore", read: (label, entry) => readRestore(label, entry, "to") },
  route: plain("one datacenter to another"),
  selection: { unknown: "keys or records", read: readSelection },
  snapshot: { unknown: "a snapshot", read: readSnapshot },
  text: plain("an unknown target", words),
  token: named("API token", "an API token"),
  user: named("user"),
};
