import { createDatacenterLabeler } from "#core/kernel/datacenter-label.ts";
import { formatUtcShort } from "#core/kernel/time-words.ts";
import { formatAndList, pluralize } from "#core/kernel/words.ts";
import type { Coverage, HostLoss } from "../contract.ts";

type Datacenter = Coverage["datacenters"][number];

const namedMost = 3;

const hasCopyOffHost = ({ latestAwayAt }: Datacenter): boolean => latestAwayAt !== null;

function namesIn(all: readonly Datacenter[]) {
  const nameOf = createDatacenterLabeler(all);
  const datacenterName = ({ datacenter, ...cluster }: Datacenter): string =>
    datacenter === null ? "Uploaded archives" : nameOf({ ...cluster, datacenter });
  const namesOf = (some: readonly Datacenter[]): string =>
    some.length > namedMost ? pluralize(some.length, "datacenter") : formatAndList(some.map(datacenterName));
  // "Uploaded archives" is a plural, too.
  const haveOrHas = (some: readonly Datacenter[]): string =>
    `${namesOf(some)} ${some.length === 1 && some[0]?.datacenter !== null ? "has" : "have"}`;
  return { datacenterName, namesOf, haveOrHas };
}

/** Whether everything could be restored after the loss of this host, and the best fix if not. */
export function hostLoss(coverage: Coverage, now: number): HostLoss {
  const { datacenters, destinations } = coverage;
  const { datacenterName, namesOf, haveOrHas } = namesIn(datacenters);
  const offHost = destinations.filter(({ lostWith }) => lostWith === null);
  const lost = datacenters.filter((one) => !hasCopyOffHost(one));
  const safe = datacenters.filter(hasCopyOffHost);
  const late = safe.filter((one) => isLate(one, offHost));
  const [first] = lost;
  if (datacenters.length === 0)
    return { tone: "idle", title: "No snapshots yet", detail: "There is nothing to copy.", help: null };
  if (first !== undefined) {
    const snapshots = lost.reduce((sum, one) => sum + one.snapshots, 0);
    const exist = `${pluralize(snapshots, "snapshot")} ${snapshots === 1 ? "exists" : "exist"}`;
    const rest = safe.length === 0 ? "" : ` ${haveOrHas(safe)} an off-host copy.`;
    return {
      tone: "warn",
      title: `${haveOrHas(lost)} no off-host copy`,
      detail: `${exist} only on the Snapkeep host.${rest}`,
      help: helpFor(first, coverage),
    };
  }
  if (late.length > 0) {
    const points = late
      .slice(0, namedMost)
      .map((one) => `${datacenterName(one)} to ${formatUtcShort(one.latestAwayAt, now)} UTC`);
    const more =
      late.length > namedMost
        ? ` Off-host copies are also behind for ${pluralize(late.length - namedMost, "more datacenter")}.`
        : "";
    return {
      tone: "warn",
      title: `The latest snapshots of ${namesOf(late)} have no off-host copy`,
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

function helpFor({ copies }: Datacenter, { destinations, troubles }: Coverage): HostLoss["help"] {
  const offHost = destinations.filter(({ lostWith }) => lostWith === null);
  const its = copies.find(({ destinationId }) => offHost.some(({ id }) => id === destinationId));
  if (its === undefined) {
    const [other] = offHost;
    return other === undefined ? null : { act: "edit", destinationId: other.id };
  }
  const { destinationId, state } = its;
  if (state === "copying" || state === "held") return null;
  const wasTried = troubles.some((one) => one.destinationId === destinationId);
  return { act: wasTried ? "retry" : "older", destinationId };
}
