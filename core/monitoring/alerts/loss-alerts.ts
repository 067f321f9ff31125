import { isLarge, missingWords, type StoredLoss } from "#core/inspect/changes/index.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { keyOf } from "#core/kernel/permission.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import type { ConditionKind, Found, Known } from "./condition.ts";
import { link, nameOf, utc } from "./condition-words.ts";

/** After this time, a loss that nobody has dealt with was probably intended. It stays, but no longer disturbs. */
export const lossUrgentMs = dayMs;

/** Both conditions of one check read the same list, because a loss that becomes large in between would be in neither. */
const lists = new WeakMap<Known, ReturnType<Known["ask"]["losses"]["alerting"]>>();

/** One alert for each loss: `removal` if it is large, otherwise `loss`. It never names keys, because channels get it. */
export const lossAlerts = (condition: "removal" | "loss"): Omit<ConditionKind, "label"> => ({
  worst: "critical",
  remindsForMs: lossUrgentMs,

  async find(known) {
    const list = lists.get(known) ?? known.ask.losses.alerting();
    lists.set(known, list);
    const datacenters = new Map(known.datacenters.map((one) => [keyOf(one), one]));
    return (await list).flatMap((loss): Found[] => {
      const dc = datacenters.get(keyOf(loss));
      if (dc === undefined || isLarge(loss) !== (condition === "removal")) return [];
      const { clusterId, clusterName, datacenter } = dc;
      // The key stays the same if the loss becomes large.
      const key = loss.alertKey ?? `${clusterId}/${datacenter}/loss/${loss.id}`;
      if (!loss.isSeenTwice || loss.level === "small") return [{ key, said: "as before" }];
      const said = {
        severity: loss.level,
        title: `${nameOf(dc)} ${isLarge(loss) ? "has lost" : "is missing"} ${missingWords(loss)}.`,
        detail: detailOf(loss),
        action: link("Open", datacenterHref(dc)),
      };
      return [{ key, clusterId, clusterName, datacenter, said }];
    });
  },

  async whyEnded(key, { ask, datacenters }) {
    const loss = await ask.losses.ofAlert(key);
    // It was forgotten after 30 days, and its records may still be missing.
    if (loss === null) return null;
    if (loss.markedBy !== null) return `${loss.markedBy} marked the loss as intended.`;
    if (loss.endedAt !== null) return "The records are back.";
    if (datacenters.some((one) => keyOf(one) === keyOf(loss)))
      return "All but a few of the records are back.";
    return "The datacenter was removed from Snapkeep. The records may still be missing.";
  },
});

function detailOf({
  snapshotAt,
  startedAt,
  isRestorable,
  level,
}: StoredLoss & { isRestorable: boolean }): string {
  const seen = utc(startedAt.toISOString());
  if (snapshotAt === null || !isRestorable)
    return `They were removed before ${seen}. The last snapshot that had them was deleted or is damaged.`;
  const taken = utc(snapshotAt.toISOString());
  const kept =
    level === "critical" ? "until the records are back or you mark the loss as intended" : "for 30 days";
  return `They were removed between ${taken} and ${seen}. The snapshot of ${taken} is the last one that has them. Snapkeep keeps it ${kept}.`;
}
