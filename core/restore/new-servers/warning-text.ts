import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { DatacenterBoundAcl } from "./archived.ts";
import { oldIdsText } from "./names.ts";
import type { ReplacedNode } from "./replaced.ts";

/** A title without a full stop, and whole sentences about it. */
type NewServersWarning = { title: string; detail: string };

export function createReplacedNodesWarning(replaced: readonly ReplacedNode[]): NewServersWarning | null {
  if (replaced.length === 0) return null;
  const consequence = replaced.every(({ oldAddress, address }) => oldAddress === address)
    ? oldIdsText
    : replaced.length === 1
      ? "Until it is repaired, Consul returns its old address."
      : "Until they are repaired, Consul returns their old addresses.";
  return {
    title: `${formatCountWithNoun(replaced.length, "node has", "nodes have")} the same name but a new ID`,
    detail: `${formatShortList(replaced.map(({ name }) => name))}. ${consequence}`,
  };
}

const kinds = [
  ["policy", "policies"],
  ["role", "roles"],
  ["token", "tokens"],
] as const;

/** Names the ACL records that worked in the snapshot's datacenter, and don't in one with another name. */
export function createDatacenterNameWarning(
  bound: readonly DatacenterBoundAcl[],
  { from, to }: { from: string | null; to: string },
): NewServersWarning | null {
  const unusableRecords = bound.filter(
    ({ datacenters }) => from !== null && datacenters.includes(from) && !datacenters.includes(to),
  );
  const groups = kinds.map(([singular, plural]) => {
    const names = [
      ...new Set(unusableRecords.filter(({ kind }) => kind === singular).map(({ name }) => name)),
    ];
    return {
      names,
      text: `${formatCountWithNoun(names.length, singular, plural)} (${formatShortList(names)})`,
    };
  });
  const affected = groups.filter(({ names }) => names.length > 0);
  if (affected.length === 0) return null;
  const count = sumBy(affected, ({ names }) => names.length);
  return {
    // Titles also go into errors and the target's audit log, whose readers may have no role in the source.
    title: `${formatCountWithNoun(count, "ACL record is", "ACL records are")} limited to another datacenter`,
    detail: `${affected.map(({ text }) => text).join(", ")}. Permissions that are limited to ${from} don't apply in ${to}.`,
  };
}
