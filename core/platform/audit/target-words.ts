import type { SentencePart, Told } from "./contract.ts";

// Entries store their target as one label, and never change. So these functions read the labels of all versions, and
// show a label of an unknown form as it is.

type Parts = SentencePart[];
type Target = { unknown: string; read: (label: string, entry: Told) => Parts };

export const words = (text: string): SentencePart => ({ text, kind: "words" });
export const name = (text: string): SentencePart => ({ text, kind: "name" });
const code = (text: string): SentencePart => ({ text, kind: "code" });

const named = (noun: string, unknown = `a ${noun}`): Target => ({
  unknown,
  read: (label) => [words(`the ${noun} `), name(label)],
});
const plain = (unknown: string, toPart = name): Target => ({ unknown, read: (label) => [toPart(label)] });

/** `dc1, s-7f3k`, an ID, or the two sides of a comparison. */
function readSnapshot(label: string): Parts {
  const [, datacenter = "archive", id] = /^(?:(.*), )?(s-\S+)$/s.exec(label) ?? [];
  if (id === undefined) return [name(label)];
  const of = datacenter === "archive" ? [] : [words(" of "), name(datacenter)];
  return [words("the snapshot "), code(id), ...of];
}

/** A safety snapshot has the target of its restore, which ends like this. */
export const restoreSuffix = / from s-\S+(?: \(rollback of \S+\))?$/;

/** `dc1 in prod from s-7f3k (rollback of r-2m9x)`. */
function readRestore(label: string, preposition: string): Parts {
  const [, datacenter, id = ""] = /^(.*) from (\S+)(?: \(rollback of \S+\))?$/s.exec(label) ?? [];
  return datacenter === undefined ? [code(label)] : [name(datacenter), words(` ${preposition} `), code(id)];
}

/** `part of s-7f3k (payments/*, app/name) into dc1 in prod`. Earlier versions wrote no selection. */
function parseSelection(label: string) {
  const [, selected, datacenter] = /^part of \S+ (?:\((.*)\) )?into (.*)$/s.exec(label) ?? [];
  if (datacenter === undefined) return null;
  const [, names, more = ""] = /^(.*?)( and [\d,]+ more)?$/s.exec(selected ?? "") ?? [];
  const all = names ? names.split(", ") : [];
  const listed = all.flatMap((one, at) => [
    ...(at === 0 ? [] : [words(", ")]),
    /^(?:all keys|every missing \S+)$/.test(one) ? words(one) : code(one.replace(/\/\*$/, "/")),
  ]);
  return {
    selected: more === "" ? listed : [...listed, words(more)],
    isKeys: all.length > 0 && more === "" && all.every((one) => one.endsWith("*") || one === "all keys"),
    where: [words(" in "), name(datacenter)],
  };
}

function readSelection(label: string): Parts {
  const found = parseSelection(label);
  if (found === null) return [code(label)];
  return [...(found.selected.length === 0 ? [words("keys or records")] : found.selected), ...found.where];
}

/** With the numbers of the outcome, which earlier versions wrote as "2 of 2 recovered". */
function readRestored(label: string, { outcome, detail }: Told): Parts {
  const found = parseSelection(label);
  if (found === null || outcome !== "ok") return readSelection(label);
  const { selected, isKeys, where } = found;
  const [, done, total] = /^([\d,]+) of ([\d,]+) re/.exec(detail ?? "") ?? [];
  const isNothing = /^(?:Everything|There was nothing)/.test(detail ?? "");
  if (done === undefined && !isNothing) return readSelection(label);
  const [one, many] = isKeys ? ["key", "keys"] : ["key or record", "keys or records"];
  const count = `${done === total ? done : `${done} of ${total}`} ${total === "1" ? one : many}`;
  const isAll = selected.length === 1 && selected[0]?.text === "all keys";
  const of = selected.length === 0 || isAll ? [] : [words(" of "), ...selected];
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
  alerts: plain("alerts"),
  channel: named("notification channel"),
  cluster: named("cluster"),
  comparison: plain("two snapshots"),
  // After a restart, the target of a snapshot is `dc1, s-7f3k`.
  datacenter: {
    unknown: "a datacenter",
    read: (label) => [name(label.replace(/, s-\S+$/, "").replace(restoreSuffix, ""))],
  },
  destination: { unknown: "a destination", read: readDestination },
  file: {
    unknown: "an archive",
    read: (label) => (/(?:^|, )s-\w+$/.test(label) ? readSnapshot(label) : [code(label)]),
  },
  name: plain("an unknown name"),
  report: {
    unknown: "an evidence report",
    read: (label) => [words(label.replace(/^backup evidence/, "the evidence report"))],
  },
  request: {
    unknown: "a request",
    read: (label, { targetId }) => [
      words(label === targetId ? "the request " : "the request to "),
      name(label),
    ],
  },
  restore: { unknown: "a datacenter", read: (label) => readRestore(label, "from") },
  restored: { unknown: "keys or records", read: readRestored },
  rollback: { unknown: "a restore", read: (label) => readRestore(label, "to") },
  selection: { unknown: "keys or records", read: readSelection },
  snapshot: { unknown: "a snapshot", read: readSnapshot },
  text: plain("an unknown target", words),
  token: named("API token", "an API token"),
  user: named("user"),
};
