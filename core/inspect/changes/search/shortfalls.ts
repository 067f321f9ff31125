import { listAgentNodes } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { toRecordName } from "#core/engine/archive/index.ts";
import {
  createSnapshotInventory,
  type DatacenterInventory,
  type TurnoverKind,
  turnoverKinds,
} from "../losses/inventory.ts";
import type { Shortfall } from "../losses/missing.ts";
import { missingNamesShownMax } from "../losses/missing-parts.ts";
import { readNamedRecords } from "../losses/record-names.ts";
import type { Observation } from "./observation.ts";

/** How many fewer nodes, service instances and issued tokens a datacenter owns than in a snapshot. */
export async function findCountDecreases(
  index: ContentsIndex,
  { inventory, primary }: Pick<Observation, "inventory" | "primary">,
): Promise<Shortfall[]> {
  const before = createSnapshotInventory(index, primary);
  const shortfalls: Shortfall[] = [];
  for (const kind of turnoverKinds) {
    const formerCount = await before.countWithTurnover(kind);
    const currentCount = await inventory.countWithTurnover(kind);
    if (formerCount === null || currentCount === null) continue;
    const of = formerCount - (await before.countForeign(kind));
    const count = of - (currentCount - (await inventory.countForeign(kind)));
    if (count > 0)
      shortfalls.push({
        kind,
        count,
        of,
        isOwn: true,
        ...(await readDeletedNamesAndOrigin(kind, index, inventory)),
      });
  }
  return shortfalls;
}

/** Instances are only known by the name of their service. If no name is gone, `isOfAgents` is judged from all instances. */
async function readDeletedNamesAndOrigin(
  kind: TurnoverKind,
  index: ContentsIndex,
  inventory: DatacenterInventory,
) {
  const presentNames = await inventory.readNames(kind);
  const agentNodes = new Set((await listAgentNodes(index)).map((node) => node.toLowerCase()));
  const names = new Set<string>();
  const deletedCounts = { agents: 0, others: 0 };
  const remainingCounts = { agents: 0, others: 0 };
  for await (const { fields } of readNamedRecords(index, kind)) {
    const name = toRecordName(kind, fields);
    const tally = presentNames?.has(Buffer.from(name)) ? remainingCounts : deletedCounts;
    tally[agentNodes.has(toRecordName("node", fields)) ? "agents" : "others"] += 1;
    if (tally === deletedCounts && names.size < missingNamesShownMax) names.add(name);
  }
  const { agents, others } = names.size > 0 ? deletedCounts : remainingCounts;
  return { names: [...names], isOfAgents: agents > others };
}
