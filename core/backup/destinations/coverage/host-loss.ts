import { createDatacenterLabeler } from "#core/kernel/datacenter-label.ts";
import { formatUtcShort } from "#core/kernel/time-words.ts";
import { formatAndList, pluralize } from "#core/kernel/words.ts";
import type { Coverage, HostLoss } from "../contract.ts";

type Datacenter = Coverage["datacenters"][number];

const namedMost = 3;

const hasCopyOffHost = ({ latestAwayAt }: Datacenter): boolean => latestAwayAt !== null;

function createNameFormatters(datacenters: readonly Datacenter[]) {
  const nameOf = createDatacenterLabeler(datacenters);
  const datacenterName = ({ datacenter, ...cluster }: Datacenter): string =>
    datacenter === null ? "Uploaded archives" : nameOf({ ...cluster, datacenter });
  const formatNames = (some: readonly Datacenter[]): string =>
    some.length > namedMost ? pluralize(some.length, "datacenter") : formatAndList(some.map(datacenterName));
  // "Uploaded archives" is a plural, too.
  const haveOrHas = (some: readonly Datacenter[]): string =>
    `${formatNames(some)} ${some.length === 1 && some[0]?.datacenter !== null ? "has" : "have"}`;
  return { datacenterName, formatNames, haveOrHas };
}

/** Whether everything could be restored after the loss of this host, and the best fix if not. */
export function assessHostLoss(coverage: Coverage, now: number): HostLoss {
  const { datacenters, destinations } = coverage;
  const { datacenterName, formatNames, haveOrHas } = createNameFormatters(datacenters);
  const offHost = destinations.filter(({ lostWith }) => lostWith === null);
  const lost = datacenters.filter((dc) => !hasCopyOffHost(dc));
  const safe = datacenters.filter(hasCopyOffHost);
  const late = safe.filter((dc) => isLate(dc, offHost));
  const [first] = lost;
  if (datacenters.length === 0)
    return { tone: "idle", title: "No snapshots yet", detail: "There is nothing to copy.", help: null };
  if (first !== undefined) {
    const snapshots = lost.reduce((sum, dc) => sum + dc.snapshots, 0);
    const exist = `${pluralize(snapshots, "snapshot")} ${snapshots === 1 ? "exists" : "exist"}`;
    const rest = safe.length === 0 ? "" : ` ${haveOrHas(safe)} an off-host copy.`;
    return {
      tone: "warn",
      title: `${haveOrHas(lost)} no off-host copy`,
      detail: `${exist} only on the Snapkeep host.${rest}`,
      help: suggestFix(first, coverage),
    };
  }
  if (late.length > 0) {
    const points = late
      .slice(0, namedMost)
      .map((dc) => `${datacenterName(dc)} to ${formatUtcShort(dc.latestAwayAt, now)} UTC`);
    const more =
      late.length > namedMost
        ? ` Off-host copies are also behind for ${pluralize(late.length - namedMost, "more datacenter")}.`
        : "";
    return {
      tone: "warn",
      title: `The latest snapshots of ${formatNames(late)} have no off-host copy`,
      detail: `If the Snapkeep host is lost, you can restore ${formatAndList(points)}.${more}`,
      help: null,
    };
  }
  const encrypted = offHost.filter(({ isSealed }) => isSealed).map(({ name }) => name);
  const kits =
    encrypted.length === 0 ? "" : ` Keep the recovery kit for ${formatAndList(encrypted)} off-host, too.`;
  return {
    tone: "good",
    title: `${haveOrHas(safe)} an off-host copy`,
    detail: `The latest copies are in ${formatAndList(offHost.map(({ name }) => name))}.${kits}`,
    help: null,
  };
}

/** A snapshot that is being copied isn't late. */
function isLate(
  { latestAt, latestAwayAt: offHostAt, copies }: Datacenter,
  offHost: Coverage["destinations"],
): boolean {
  if (latestAt === null || offHostAt === null || offHostAt >= latestAt) return false;
  return !copies.some(
    ({ destinationId, state }) => state === "copying" && offHost.some(({ id }) => id === destinationId),
  );
}

function suggestFix({ copies }: Datacenter, { destinations, troubles }: Coverage): HostLoss["help"] {
  const offHost = destinations.filter(({ lostWith }) => lostWith === null);
  const offHostCopies = copies.find(({ destinationId }) => offHost.some(({ id }) => id === destinationId));
  if (offHostCopies === undefined) {
    const [other] = offHost;
    return other === undefined ? null : { act: "edit", destinationId: other.id };
  }
  const { destinationId, state } = offHostCopies;
  if (state === "copying" || state === "held") return null;
  const wasTried = troubles.some((trouble) => trouble.destinationId === destinationId);
  return { act: wasTried ? "retry" : "older", destinationId };
}
