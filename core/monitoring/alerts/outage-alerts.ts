import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { datacenterHref, type Trouble } from "#core/platform/clusters/names.ts";
import type { AlertFinding, AlertOffer, ConditionContext, OutcomeRule, Said } from "./condition.ts";
import { importedText, link, nameOf, patienceMs, utc, wayOut } from "./condition-words.ts";
import type { DatacenterStatus } from "./system-status.ts";

const outageKeysOf = ({ clusterId, datacenter }: Datacenter): string[] =>
  ["no-leader", "unreachable"].map((condition) => `${clusterId}/${datacenter}/${condition}`);

/**
 * The outages that have this form now. A server that keeps crashing alternates between both forms, so an outage keeps
 * the alert that it began with, and only the condition and the words change.
 */
export async function outageAlerts(form: Trouble, known: ConditionContext): Promise<AlertFinding[]> {
  const isAnyDown = known.datacenters.some(({ health }) => health.state === form);
  const openAlerts = isAnyDown ? await known.ask.alerts.openAlerts() : [];
  return known.datacenters.flatMap((facts): AlertFinding[] => {
    const { clusterId, clusterName, datacenter, health } = facts;
    // A misrouted datacenter has the alert about its address.
    if (health.state === "unknown" || health.misroutedAddress !== undefined)
      return [{ clusterId, clusterName, datacenter, said: "as before" }];
    if (health.state !== form) return [];
    const keys = outageKeysOf(facts);
    const alert = openAlerts.find(
      ({ key, since }) => keys.includes(key) && since >= new Date(health.recoveredAt ?? 0),
    );
    return [
      {
        clusterId,
        clusterName,
        datacenter,
        ...(alert && { key: alert.key }),
        said: outageWords(facts, known.nowMs),
      },
    ];
  });
}

/** Describes a missing leader or an unreachable datacenter, and the consequence for its data. */
function outageWords(facts: DatacenterStatus, nowMs: number): Said {
  const name = nameOf(facts);
  const { state, since, problem, serversHealthy, serversTotal } = facts.health;
  const isYoung = since !== null && nowMs - Date.parse(since) < patienceMs;
  const servers =
    serversTotal === null
      ? ""
      : `${serversHealthy ?? 0} of ${serversTotal} servers ${serversHealthy === 1 ? "is" : "are"} responding.`;
  const why = state === "no_leader" ? (isYoung ? "An election may be in progress." : servers) : problem;
  const loss =
    facts.lastGood !== null
      ? `Restoring now would lose all writes since ${utc(facts.lastGood.takenAt)}.`
      : facts.importedAt === undefined
        ? "There is no good snapshot to restore."
        : importedText(facts.importedAt);
  return {
    severity: isYoung ? "notice" : "critical",
    title: state === "no_leader" ? `${name} has no leader.` : `${name} is unreachable.`,
    detail: `${sentence(why ?? "")} ${loss}`.trim(),
    action: wayOut(facts),
  };
}

export const droppedEntriesText =
  "It came back without most of its servers. If you used peers.json, config entries may have been dropped, so check the service mesh.";

export const wentBackKeyOf = ({ clusterId, datacenter, snapshotId }: AlertOffer): string =>
  `${clusterId}/${datacenter}/went-back/${snapshotId}`;

/** One alert for each proof, unless the alert of an outage is still open and says the same. */
export async function wentBackAlerts({ datacenters, ask }: ConditionContext): Promise<AlertFinding[]> {
  const offers = (await ask.outages.offers()).filter(({ proofText }) => proofText !== null);
  if (offers.length === 0) return [];
  const openKeys = new Set((await ask.alerts.openAlerts()).map(({ key }) => key));
  return offers.flatMap((offer): AlertFinding[] => {
    const key = wentBackKeyOf(offer);
    const dc = datacenters.find((candidate) => keyOf(candidate) === keyOf(offer));
    const hasOutageAlert = outageKeysOf(offer).some((outageKey) => openKeys.has(outageKey));
    if (dc === undefined || (hasOutageAlert && !openKeys.has(key))) return [];
    const said: Said = {
      severity: offer.isRecurring ? "notice" : "warning",
      title: `${nameOf(dc)} went back in time.`,
      detail: `${offer.proofText} Old values and deleted tokens may be back. The snapshot from ${utc(offer.takenAt)} was taken before that.`,
      action: link("Open", datacenterHref(dc)),
    };
    return [{ key, clusterId: dc.clusterId, clusterName: dc.clusterName, datacenter: dc.datacenter, said }];
  });
}

export const afterWentBack: OutcomeRule = () => ({
  why: "Its snapshot is no longer offered: it was restored, dismissed or deleted, or three days have passed.",
});
