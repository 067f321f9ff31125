import type { z } from "zod";
import type { Losses } from "#core/inspect/changes/index.ts";
import type { CallerRoles } from "#core/kernel/operation.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import { getSuggestedSnapshot } from "#core/restore/full/choice/index.ts";
import type {
  CardList,
  DatacenterCard,
  DatacenterPage,
  DatacenterRow,
  pickInput,
  timelineInput,
  VerdictKind,
} from "./contract.ts";
import { buildFleetOverview } from "./fleet.ts";
import { createKeyTimeline } from "./key-timeline.ts";
import { createLiveKey } from "./live-key.ts";
import { pickOfferedSnapshot } from "./loss-words.ts";
import { cardsMax } from "./names.ts";
import { createNeededSnapshots } from "./needed-snapshots.ts";
import { buildLiveState } from "./now.ts";
import { createPick } from "./pick.ts";
import { connectAndRestore, findRebuildPreferringStale } from "./rebuilt.ts";
import { createServerBuilds } from "./server-builds.ts";
import { findLeadingLoss } from "./situation.ts";
import { createSituations, type FullSituation, type SituationDeps } from "./situations.ts";
import { buildOutageSteps } from "./steps.ts";
import { createTimeline } from "./timeline.ts";
import { judgeDatacenterStatus } from "./verdict.ts";
import { readWeek } from "./week.ts";
import type { WeekStore } from "./week-store.ts";

export type DatacenterService = ReturnType<typeof createDatacenterService>;
type Deps = SituationDeps &
  Parameters<typeof createServerBuilds>[0] &
  Parameters<typeof createNeededSnapshots>[0] &
  Parameters<typeof createTimeline>[0] &
  Parameters<typeof createKeyTimeline>[0] &
  Parameters<typeof createLiveKey>[0] &
  Parameters<typeof createPick>[0] & { losses: Pick<Losses, "watch">; store: WeekStore };

function toDatacenterRow(situation: FullSituation): DatacenterRow {
  const { health, facts, lastGoodForPrograms: lastGood } = situation;
  const { clusterId, clusterName, datacenter } = health;
  const verdict = judgeDatacenterStatus(situation);
  return { clusterId, clusterName, datacenter, verdict, facts, health, lastGood };
}

function buildDatacenterPage(situation: FullSituation, serverBuild: string | null): DatacenterPage {
  const { live, toRestore, newerStale = null, offer = null } = situation;
  const loss = findLeadingLoss(live);
  const lossSnapshot = loss && pickOfferedSnapshot(loss);
  // The picked snapshot gets a button for a full restore, which would repeat an accident.
  const offered = [offer, situation.nextOffer].find((candidate) => !candidate?.proof?.showsAccident);
  const isLossLater = lossSnapshot !== undefined && lossSnapshot.takenAt > (offered?.takenAt ?? "");
  const needed = findRebuildPreferringStale(situation)?.snapshot ?? (isLossLater ? lossSnapshot : offered);
  const pickedId = needed?.snapshotId ?? (toRestore && getSuggestedSnapshot(toRestore).id);
  const steps = buildOutageSteps(situation, connectAndRestore(situation));
  const now = buildLiveState(situation, serverBuild);
  return { ...toDatacenterRow(situation), now, steps, pickedId, toRestore, newerStale, offer };
}

/** The statuses of all datacenters, and the page of one. In each function, `viewer` null is Snapkeep itself. */
export function createDatacenterService(deps: Deps) {
  const situations = createSituations(deps);
  const builds = createServerBuilds(deps);
  const readTimeline = createTimeline(deps);
  const readKeyTimeline = createKeyTimeline(deps);
  const readPickedSnapshot = createPick(deps);

  return {
    list: async (viewer: CallerRoles | null, limit?: number) =>
      buildFleetOverview(await situations.all(viewer), limit),
    /** For other lists of datacenters. One that the health check doesn't know any more is `unknown`. */
    async kinds(viewer: CallerRoles | null): Promise<(dc: Datacenter) => VerdictKind> {
      const visibleSituations = await situations.allWithoutChoice(viewer);
      const kinds = new Map(
        visibleSituations.map((situation) => [
          toScopeKey(situation.health),
          judgeDatacenterStatus(situation).kind,
        ]),
      );
      return (dc) => kinds.get(toScopeKey(dc)) ?? "unknown";
    },
    get: async (viewer: CallerRoles | null, dc: Datacenter) =>
      buildDatacenterPage(await situations.of(viewer, dc), builds.of(dc)),
    /** Speeds up the deletion check, and asks the servers if there is no leader. */
    async check(viewer: CallerRoles | null, dc: Datacenter): Promise<DatacenterPage> {
      await situations.askServers(dc);
      const page = buildDatacenterPage(await situations.of(viewer, dc), builds.of(dc));
      if (page.health.state === "ok") builds.refresh(dc);
      deps.losses.watch(dc);
      return page;
    },
    async timeline(viewer: CallerRoles | null, input: z.output<typeof timelineInput>) {
      const { key = "" } = input;
      if (key !== "") return readKeyTimeline(input, key);
      return readTimeline(input, await situations.suggested(input), (await situations.labels(viewer))(input));
    },
    liveKey: createLiveKey(deps),
    neededSnapshots: createNeededSnapshots(deps),
    /** In one answer, because a request for each card after every change would soon reach the rate limit. */
    async cards(viewer: CallerRoles | null, timeZone?: string): Promise<CardList> {
      const visible = await situations.visible(viewer);
      if (visible.length > cardsMax) return { datacenters: null };
      const cards: DatacenterCard[] = [];
      for (const { clusterId, datacenter } of visible) {
        const dc = { clusterId, datacenter };
        const page = buildDatacenterPage(
          { ...(await situations.of(viewer, dc)), isOnCard: true },
          builds.of(dc),
        );
        cards.push({ ...page, week: await readWeek(deps.store, page.health, deps.clock.nowMs(), timeZone) });
      }
      return { datacenters: cards };
    },
    pick: async (input: z.output<typeof pickInput>) =>
      readPickedSnapshot(input, await situations.lastGood(input)),
  };
}
