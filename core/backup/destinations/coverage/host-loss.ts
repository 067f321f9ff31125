import { sumField } from "#core/kernel/collections/sum.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import type { CopyCoverage, HostLoss } from "../contract.ts";

type Datacenter = CopyCoverage["datacenters"][number];

const namesMax = 3;

const hasCopyOffHost = ({ latestAwayAt }: Datacenter): boolean => latestAwayAt !== null;

function createNameFormatters(datacenters: readonly Datacenter[]) {
  const formatDatacenter = createDatacenterLabeler(datacenters);
  const formatName = ({ datacenter, ...cluster }: Datacenter): string =>
    datacenter === null ? "Uploaded archives" : formatDatacenter({ ...cluster, datacenter });
  const formatNames = (group: readonly Datacenter[]): string =>
    group.length > namesMax
      ? formatCountWithNoun(group.length, "datacenter")
      : formatAndList(group.map(formatName));
  // "Uploaded archives" is a plural, too.
  const formatNamesWithVerb = (group: readonly Datacenter[]): string =>
    `${formatNames(group)} ${group.length === 1 && group[0]?.datacenter !== null ? "has" : "have"}`;
  return { formatName, formatNames, formatNamesWithVerb };
}

/** Whether everything could be restored after the loss of this host, and the best fix if not. */
export function assessHostLoss(coverage: CopyCoverage, now: number): HostLoss {
  const { datacenters, destinations } = coverage;
  const { formatName, formatNames, formatNamesWithVerb } = createNameFormatters(datacenters);
  const offHost = destinations.filter(({ lostWith }) => lostWith === null);
  const withoutOffHostCopy = datacenters.filter((dc) => !hasCopyOffHost(dc));
  const withOffHostCopy = datacenters.filter(hasCopyOffHost);
  const lateDatacenters = withOffHostCopy.filter((dc) => isOffHostCopyBehind(dc, offHost));
  const [first] = withoutOffHostCopy;
  if (datacenters.length === 0)
    return { tone: "idle", title: "No snapshots yet", detail: "There is nothing to copy.", help: null };
  if (first !== undefined) {
    const snapshots = sumField(withoutOffHostCopy, "snapshots");
    const exist = `${formatCountWithNoun(snapshots, "snapshot")} ${snapshots === 1 ? "exists" : "exist"}`;
    const rest =
      withOffHostCopy.length === 0 ? "" : ` ${formatNamesWithVerb(withOffHostCopy)} an off-host copy.`;
    return {
      tone: "warn",
      title: `${formatNamesWithVerb(withoutOffHostCopy)} no off-host copy`,
      detail: `${exist} only on the Snapkeep host.${rest}`,
      help: suggestFix(first, coverage),
    };
  }
  if (lateDatacenters.length > 0) {
    const restorePoints = lateDatacenters
      .slice(0, namesMax)
      .map((dc) => `${formatName(dc)} to ${formatUtcShort(dc.latestAwayAt, now)} UTC`);
    const more =
      lateDatacenters.length > namesMax
        ? ` Off-host copies are also behind for ${formatCountWithNoun(lateDatacenters.length - namesMax, "more datacenter")}.`
        : "";
    return {
      tone: "warn",
      title: `The latest snapshots of ${formatNames(lateDatacenters)} have no off-host copy`,
      detail: `If the Snapkeep host is lost, you can restore ${formatAndList(restorePoints)}.${more}`,
      help: null,
    };
  }
  const holders = offHost.filter(({ id }) =>
    datacenters.some(({ copies, latestAwayAt }) =>
      copies.some(
        (copy) => copy.destinationId === id && copy.state !== "held" && copy.latestAt === latestAwayAt,
      ),
    ),
  );
  const encrypted = holders.filter(({ isSealed }) => isSealed).map(({ name }) => name);
  const kits =
    encrypted.length === 0 ? "" : ` Keep the recovery kit for ${formatAndList(encrypted)} off-host, too.`;
  return {
    tone: "good",
    title: `${formatNamesWithVerb(withOffHostCopy)} an off-host copy`,
    detail: `The latest copies are in ${formatAndList(holders.map(({ name }) => name))}.${kits}`,
    help: null,
  };
}

/** A snapshot that is being copied isn't late. */
function isOffHostCopyBehind(
  { latestAt, latestAwayAt: offHostAt, copies }: Datacenter,
  offHost: CopyCoverage["destinations"],
): boolean {
  if (latestAt === null || offHostAt === null || offHostAt >= latestAt) return false;
  return !copies.some(
    ({ destinationId, state }) => state === "copying" && offHost.some(({ id }) => id === destinationId),
  );
}

function suggestFix({ copies }: Datacenter, { destinations, troubles }: CopyCoverage): HostLoss["help"] {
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
