import { expect, it } from "vitest";
import { findWorstNodeProblem } from "./names.ts";

it.each([
  ["an old address", { staleNodes: 2, sameAddressNodes: 1 }, true],
  ["only old IDs", { staleNodes: 2, sameAddressNodes: 2 }, false],
  ["old IDs and a failed agent", { staleNodes: 2, sameAddressNodes: 2, unsyncedNodes: 1 }, true],
  ["a failed agent", { unsyncedNodes: 2, absentNodes: 1 }, true],
  ["only agents that haven't joined yet", { unsyncedNodes: 2, absentNodes: 2 }, false],
])("decides whether a restore that leaves %s is critical", (_, counts, isCritical) => {
  expect(findWorstNodeProblem({ staleNodes: 0, unsyncedNodes: 0, ...counts })).toMatchObject({ isCritical });
});
