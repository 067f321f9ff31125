import { expect, it } from "vitest";
import { createStoredLoss } from "./loss.ts";
import { applyLossEvent, getLossState, type LossEvent, lossTransitions } from "./state.ts";

const moment = { at: new Date(0), seenAt: new Date(0) };

it("the columns give the table's state after any events, and every state can be reached", () => {
  const events = new Set(Object.values(lossTransitions).flatMap((row) => Object.keys(row) as LossEvent[]));
  const first = createStoredLoss({ clusterId: "c", clusterName: "c", datacenter: "dc1" }, moment);
  const losses = new Map([[JSON.stringify(first), first]]);
  for (const loss of losses.values())
    for (const event of events) {
      const state = getLossState(loss);
      const next = applyLossEvent(loss, event, moment);
      expect(getLossState(next), `${state} and ${event}`).toBe(lossTransitions[state][event] ?? state);
      losses.getOrInsert(JSON.stringify(next), next);
    }
  expect(new Set(losses.values().map(getLossState))).toEqual(new Set(Object.keys(lossTransitions)));
});
