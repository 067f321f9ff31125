import { listAgentNodes } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { toRecordName } from "#core/engine/archive/index.ts";
import {
  createSnapshotInventory,
  type Inventory,
  type TurnoverKind,
  turnoverKinds,
} from "../losses/inventory.ts";
import type { Shortfall } from "../losses/missing.ts";
import { namesShown } from "../losses/missing-parts.ts";
import { readNamedRecords } from "../losses/record-names.ts";
import type { Observation } from "./observation.ts";

/** How many fewer nodes, service instances and issued tokens a datacenter owns than in a snapshot. */
export async function findShortfalls(
  index: ContentsIndex,
  { inventory, primary }: Pick<Observation, "inventory" | "primary">,
): Promise<Shortfall[]> {
  const before = createSnapshotInventory(index, primary);
  const shortfalls: Shortfall[] = [];
  for (const kind of turnoverKinds) {
    const had = await before.turnover(kind);
    const has = await inventory.turnover(kind);
    if (had === null || has === null) continue;
    const of = had - (await before.foreign(kind));
    const count = of - (has - (await inventory.foreign(kind)));
    if (count > 0)
      shortfalls.push({ kind, count, of, isOwn: true, ...(await describeShortfall(kind, index, inventory)) });
  }
  return shortfalls;
}

/** Instances are only known by the name of their service. If no name is gone, all of them say who registers them. */
async function describeShortfall(kind: TurnoverKind, index: ContentsIndex, inventory: Inventory) {
  const present = await inventory.names(kind);
  const agentNodes = new Set((await listAgentNodes(index)).map((node) => node.toLowerCase()));
  const names = new Set<string>();
  const gone = { agents: 0, others: 0 };
  const left = { agents: 0, others: 0 };
  for await (const { fields } of readNamedRecords(index, kind)) {
    const name = toRecordName(kind, fields);
    const tally = present?.has(Buffer.from(name)) ? left : gone;
    tally[agentNodes.has(toRecordName("node", fields)) ? "agents" : "others"] += 1;
    if (tally === gone && names.size < namesShown) names.add(name);
  }
  const { agents, others } = names.size > 0 ? gone : left;
  return { names: [...names], isOfAgents: agents > others };
}
