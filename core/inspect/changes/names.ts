// Texts and lists, without zod, because the browser imports this file.

import { formatAclTokenLabel } from "#core/engine/archive/names.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { recordNouns } from "#core/kernel/text/record-nouns.ts";

/** The effect of a loss, lowest first. A small one is a notice that is only listed, without a status or an alert. */
export const lossLevels = ["small", "notice", "warning", "critical"] as const;
export type LossLevel = (typeof lossLevels)[number];

/** The record types whose removal can be a loss. Consul writes and removes the others as it works. */
export const lossKinds = [
  "kv",
  "acl-policy",
  "acl-role",
  "config-entry",
  "intention",
  "prepared-query",
  "acl-token",
  "acl-auth-method",
  "acl-binding-rule",
  "node",
  "service",
] as const;
export type LossKind = (typeof lossKinds)[number];

/**
 * off: by the cluster's setting. waiting: there is no current result, or no snapshot to compare with. checked: every
 * list was read. partial: the token can't read every list. failed: Consul or the snapshot's index could not be read.
 */
export const deletionCheckStates = ["off", "waiting", "checked", "partial", "failed"] as const;

/** `keys and nodes`. */
export const formatRecordTypes = (kinds: readonly LossKind[]): string =>
  formatAndList(kinds.map((kind) => recordNouns[kind][1]));

/** `602 keys and 1 ACL policy`. Never contains names, so it can be sent to notification channels. */
export function formatLossCounts(parts: readonly { kind: LossKind; count: number }[]): string {
  const phrases = lossKinds
    .map((kind) => ({
      kind,
      count: sumBy(parts, (part) => (part.kind === kind ? part.count : 0)),
    }))
    .filter(({ count }) => count !== 0)
    .map(({ kind, count }) => `${count.toLocaleString("en-US")} ${recordNouns[kind][count === 1 ? 0 : 1]}`);
  return formatAndList(phrases);
}

/** What is known about lost keys whose names exist again. */
export const existingKeyStates = ["rewritten", "uncompared"] as const;
export type ExistingKeyState = (typeof existingKeyStates)[number];
type LossPart = { kind: LossKind; count: number; existsAgain?: ExistingKeyState };

/** The parts of a loss that don't exist, so that restoring them overwrites nothing. */
export const selectAbsentParts = <Part extends LossPart>(parts: readonly Part[]): Part[] =>
  parts.filter(({ existsAgain }) => existsAgain === undefined);

export const countExistingKeys = (parts: readonly LossPart[], state: ExistingKeyState): number =>
  sumBy(parts, ({ existsAgain, count }) => (existsAgain === state ? count : 0));

/** The folders with the keys of a loss, the largest first. Empty if one of its parts is in no folder. */
export function listLossFolders(parts: readonly { place: { text: string } | null }[]): string[] {
  const paths = parts.map(({ place }) => place?.text).filter((text) => text !== undefined);
  const folders = [...new Set(paths.map((text) => text.slice(0, text.lastIndexOf("/") + 1)))];
  return folders.includes("")
    ? []
    : folders.filter((folder) => !folders.some((other) => other !== folder && folder.startsWith(other)));
}

/** `20 keys exist again with other values`, without names. Empty if no key of a loss does. */
export function describeExistingKeys(parts: readonly LossPart[]): string {
  const rewritten = countExistingKeys(parts, "rewritten");
  const uncompared = countExistingKeys(parts, "uncompared");
  const count = rewritten + uncompared;
  if (count === 0) return "";
  const start = `${formatLossCounts([{ kind: "kv", count }])} ${count === 1 ? "exists" : "exist"} again`;
  if (uncompared === 0) return `${start} with ${count === 1 ? "another value" : "other values"}`;
  return rewritten === 0
    ? `${start}, but ${count === 1 ? "hasn't" : "haven't"} been compared yet`
    : `${start}, at least ${rewritten.toLocaleString("en-US")} of them with another value`;
}

export const uncheckedTokensText = "Snapkeep couldn't check whether ACL tokens were deleted, too.";
export const runningTokenCheckText =
  "Snapkeep is taking a snapshot to check whether ACL tokens were deleted, too.";

type NamedRecords = { names: readonly string[]; descriptions?: readonly string[] };

/** The names of missing records as users read them: a token has its description. */
export const formatRecordNames = ({ names, descriptions }: NamedRecords): string[] =>
  names.map((name, at) => formatAclTokenLabel(name, descriptions?.[at] ?? ""));

type Hit = { text: string; missing: object | null };

/** The order of found keys. A key that all datacenters have must not hide the one in which it is gone. */
export const createKeyHitComparator =
  (q: string) =>
  (a: Hit, b: Hit): number =>
    Number(b.text.startsWith(q)) - Number(a.text.startsWith(q)) ||
    Number(b.missing !== null) - Number(a.missing !== null);

/**
 * The key prefixes that watched folders stand for. `consul kv` drops a leading slash, but a transaction can write a key
 * that has one, so both spellings count. A lone slash doesn't become all keys.
 */
export const toWatchedPrefixes = (folders: readonly string[]): string[] => [
  ...new Set(folders.flatMap((folder) => [folder, folder.trim().replace(/^\/+/, "") || folder])),
];
