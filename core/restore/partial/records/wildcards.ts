// Of the intentions that match a connection, Consul only applies the most specific one. So a restored `web to db` decides
// instead of a `web to *` that someone has added since the snapshot.
import { toEntryItemName, toRecordName } from "#core/engine/archive/index.ts";
import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { fetchRecord } from "./consul-requests.ts";
import { findDifferingFields } from "./differences.ts";
import { getPlainList, getPlainText, type PlainFields, pickSetFields } from "./kind.ts";

/** `peer` is empty for a local source. `effect` has the action, or the permissions of HTTP requests. */
export type Intention = {
  name: string;
  peer: string;
  source: string;
  destination: string;
  effect: PlainFields;
};

const wildcard = "*";
const pickEffect = (fields: PlainFields): PlainFields => pickSetFields(fields, ["Action", "Permissions"]);

/** The intentions of a config entry, or a single one. Other records have none. */
export function extractIntentions(body: PlainFields): Intention[] {
  if ("SourceName" in body) {
    const peer = getPlainText(body, "SourcePeer") || getPlainText(body, "SourceSamenessGroup");
    const source = getPlainText(body, "SourceName");
    const destination = getPlainText(body, "DestinationName");
    const name = `${peer && `${peer}/`}${toRecordName("intention", body)}`;
    return [{ name, peer, source, destination, effect: pickEffect(body) }];
  }
  return getPlainList(body, "Sources").map((item) => ({
    name: toEntryItemName(body, item),
    peer: getPlainText(item, "Peer") || getPlainText(item, "SamenessGroup"),
    source: getPlainText(item, "Name"),
    destination: getPlainText(body, "Name"),
    effect: pickEffect(item),
  }));
}

export const isDeny = ({ effect }: Intention): boolean => effect.Action === "deny";
const isFullAllow = ({ effect }: Intention): boolean => effect.Action === "allow";
export const hasWildcard = ({ source, destination }: Intention): boolean =>
  source === wildcard || destination === wildcard;

/** An exact destination counts more than an exact source. */
const computePrecedence = ({ source, destination }: Intention): number =>
  (destination === wildcard ? 0 : 2) + (source === wildcard ? 0 : 1);

const covers = (outer: Intention, inner: Intention): boolean =>
  outer.peer === inner.peer &&
  [wildcard, inner.source].includes(outer.source) &&
  [wildcard, inner.destination].includes(outer.destination);

/** The connections that both match, if the first one takes precedence there. Otherwise null. */
export function findOverriddenConnections(first: Intention, second: Intention): Intention | null {
  const shared = { ...first, source: first.source === wildcard ? second.source : first.source };
  return computePrecedence(first) > computePrecedence(second) && covers(second, shared) ? shared : null;
}

/**
 * The wildcard intentions that deny connections or requests which an intention would allow, and that are newer than it.
 * @param live all that match its destination now.
 * @param older the wildcard intentions of its snapshot.
 */
export function findNewerDenies(
  restored: Intention,
  live: readonly Intention[],
  older: readonly Intention[],
): Intention[] {
  const isOld = (deny: Intention) =>
    older.some(
      ({ name, effect }) => name === deny.name && findDifferingFields(effect, deny.effect).length === 0,
    );
  return live.filter((deny) => {
    const shared = isFullAllow(deny) ? null : findOverriddenConnections(restored, deny);
    if (shared === null || isOld(deny)) return false;
    // Nothing changes if these connections are allowed already, or if the restored intention doesn't decide them.
    const deciding = live
      .filter((other) => covers(other, shared))
      .reduce((best, other) => (computePrecedence(other) > computePrecedence(best) ? other : best), deny);
    return !isFullAllow(deciding) && computePrecedence(deciding) < computePrecedence(restored);
  });
}

/** Unlike the list of all intentions, this needs only the permission for the destination, and hides none. */
export async function readIntentionsTo(reading: PlanConnection, destination: string): Promise<Intention[]> {
  try {
    const path = `/v1/connect/intentions/match?by=destination&name=${encodeURIComponent(destination)}`;
    return getPlainList(await fetchRecord(reading, path), destination).flatMap(extractIntentions);
  } catch (error) {
    if (hasConsulErrorText("connectDisabled", error)) return [];
    throw error;
  }
}
