import { type Loss, lossWords } from "#core/inspect/changes/contract.ts";
import { isEnterprise } from "#core/kernel/consul-version.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { utcShort } from "#core/kernel/time-words.ts";
import { countOf, formatCount } from "#core/kernel/words.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { serverName } from "#core/platform/clusters/names.ts";
import type { LiveState } from "./contract.ts";
import { removedByMs } from "./loss-words.ts";
import { sentences } from "./phrase.ts";
import { type Quorum, serversOf, votersOf } from "./quorum.ts";
import { leadingLoss, type Situation } from "./situation.ts";

type Words = Pick<LiveState, "tone" | "title" | "detail">;

/** The first row of the timeline: what Consul has now, and its health. */
export function nowOf(all: Situation): LiveState {
  const { health, quorum, live } = all;
  const common = { keys: null, healthText: healthText(health), servers: [] };
  if (health.state === "unreachable") {
    const words = {
      tone: "bad",
      title: "No response from Consul",
      detail: sentence(health.problem ?? ""),
    } as const;
    return { ...common, ...words, checkedAt: health.checkedAt };
  }
  if (health.state !== "no_leader") {
    const words = checkWords(all);
    const limit = isEnterprise(health.consulVersion)
      ? "Snapkeep checks the default namespace for losses, but no other namespaces or partitions."
      : "";
    return {
      ...common,
      ...words,
      detail: sentences(words.detail, limit),
      keys: live.check.keys,
      checkedAt: live.check.checkedAt,
    };
  }
  const servers = quorum === null ? [] : serversOf(quorum);
  return { ...common, ...quorumWords(quorum), servers, checkedAt: quorum?.askedAt ?? health.checkedAt };
}

function quorumWords(quorum: Quorum | null): Words {
  const { all, responding, needed } = votersOf(quorum ?? { peers: [] });
  if (all.length === 0) return { tone: "bad", title: "No leader", detail: "" };
  const title = `${responding.length} of ${all.length} servers ${responding.length === 1 ? "responds" : "respond"}`;
  return { tone: "bad", title, detail: `A leader needs ${needed}.` };
}

/** A loss that no longer leads can lie before the period that the timeline shows. */
function oldestText(losses: readonly Loss[], nowMs: number): string {
  const days = Math.floor((nowMs - Math.min(...losses.map(removedByMs))) / dayMs);
  if (days < 1 || losses.every(({ leads }) => leads)) return "";
  return `The ${losses.length === 1 ? "loss" : "oldest loss"} is at least ${countOf(days, "day")} old.`;
}

function checkWords({ live: { check, losses, large }, lastGood, nowMs }: Situation): Words {
  const detail = check.problem ?? "";
  // Other losses aren't added to the one that leads, so that the count is that of the headline.
  const counted = losses[0]?.leads ? losses.slice(0, 1) : losses;
  const parts = counted.flatMap((loss) => loss.parts);
  if (parts.length > 0) {
    const isOne = counted.length === 1 && counted[0]?.count === 1;
    const isCurrent = check.state === "checked" || check.state === "partial";
    const verb = isCurrent
      ? isOne
        ? "is missing"
        : "are missing"
      : `${isOne ? "was" : "were"} missing when last seen`;
    const isBad = large !== null || losses.some((loss) => loss.severity === "critical");
    const tone = isBad ? "bad" : leadingLoss({ check, losses, large }) ? "warning" : "neutral";
    const others = losses.length - counted.length;
    const more =
      others === 0 ? "" : `The datacenter also has ${countOf(others, "other loss", "other losses")}.`;
    return {
      tone,
      title: `${lossWords(parts)} ${verb}`,
      detail: sentences(detail, more, oldestText(losses, nowMs)),
    };
  }
  if (large !== null) return { tone: "bad", title: `The latest snapshot lacks ${large.words}`, detail };
  if (check.state === "off")
    return {
      tone: "neutral",
      title: "Not checked",
      detail: "The live check is turned off for this cluster.",
    };
  if (check.state === "waiting") {
    const why = lastGood === null ? "There is no snapshot to compare with." : detail;
    return { tone: "neutral", title: "Not checked yet", detail: why };
  }
  if (check.state === "failed") return { tone: "warning", title: "Not checked", detail };
  if (check.state === "partial") return { tone: "warning", title: "Not fully checked", detail };
  const since = lastGood === null ? "" : ` since ${utcShort(lastGood.takenAt, nowMs)}`;
  return { tone: "good", title: `No losses${since}`, detail };
}

function healthText(health: DatacenterHealth): string {
  const { leader, servers = [], serversHealthy, serversTotal, lastContactMs, consulVersion } = health;
  const unhealthy = servers.filter(({ isHealthy }) => !isHealthy).map(({ name }) => name);
  const parts = [
    leader !== null && `Leader ${serverName(health, leader)}`,
    serversTotal !== null && `${serversHealthy ?? 0} of ${serversTotal} servers healthy`,
    unhealthy.length > 0 && `unhealthy: ${unhealthy.join(", ")}`,
    lastContactMs !== undefined && `last contact ${formatCount(lastContactMs)} ms`,
    consulVersion !== null && `Consul ${consulVersion}`,
  ];
  return parts.filter((part) => part !== false).join(" · ");
}
