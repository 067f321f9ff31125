import { lossWords } from "#core/inspect/changes/names.ts";
import { keyOf } from "#core/kernel/permission.ts";
import { countOf } from "#core/kernel/words.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import type { Found, Known } from "./condition.ts";
import { link, nameOf, utc } from "./condition-words.ts";

/** The most urgent loss of each datacenter. It never names keys, because channels can receive it. */
export async function findLosses({ datacenters, ask }: Known): Promise<Found[]> {
  const states = new Map((await ask.losses.all()).map((state) => [keyOf(state), state]));
  return datacenters.flatMap((facts): Found[] => {
    const { clusterId, clusterName, datacenter, removal } = facts;
    // An open removal has its own alert.
    const [first, ...others] = (states.get(keyOf(facts))?.losses ?? []).filter(
      ({ leads, removalId }) => leads && removalId !== removal?.id,
    );
    if (first === undefined) return [];
    const more =
      others.length === 0
        ? ""
        : ` The datacenter has ${countOf(others.length, "other loss", "other losses")}.`;
    const said = {
      severity: first.isCritical ? "critical" : "warning",
      title: `${nameOf(facts)} is missing ${lossWords(first.parts)}.`,
      detail: `The loss was first seen at ${utc(first.firstSeenAt)}. The snapshot of ${utc(first.snapshot.takenAt)} has everything that is missing.${more}`,
      action: link("Open", datacenterHref(facts)),
    } as const;
    return [{ clusterId, clusterName, datacenter, said }];
  });
}
