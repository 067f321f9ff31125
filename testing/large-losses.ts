import type { ListedLoss } from "#core/inspect/changes/contract.ts";
import type { TestRuntime } from "./runtime.ts";

function describeState({ endedAt, isConfirmed, intended }: ListedLoss) {
  if (endedAt === null) return isConfirmed ? "open" : "suspected";
  return intended === null ? "over" : "intended";
}

/** The large losses of all datacenters in `GET /losses`: the open ones, and then those that have ended. */
export async function listLargeLosses(snapkeep: TestRuntime) {
  const pages = [
    await snapkeep.execute("losses.list", {}),
    await snapkeep.execute("losses.list", { ended: true }),
  ];
  return pages
    .flatMap(({ datacenters }) => datacenters.flatMap(({ losses }) => losses))
    .filter(({ isLarge }) => isLarge)
    .map((loss) => ({ ...loss, state: describeState(loss) }));
}

export const findOpenLargeLoss = async (snapkeep: TestRuntime) =>
  (await listLargeLosses(snapkeep)).find(({ endedAt }) => endedAt === null) ?? null;
