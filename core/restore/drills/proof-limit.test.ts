import { expect, it } from "vitest";
import { computeProofLimitDays } from "./proof-limit.ts";

it.each([
  ["0 4 * * 1", true, 35],
  ["@monthly", true, 36],
  ["0 4 1 */3 *", true, 97],
  ["0 4 1 1 *", true, 371],
  ["0 4 1 */3 *", false, 35],
])("with the drill schedule %s (enabled: %s), a proof lasts %i days", (cron, enabled, days) => {
  expect(computeProofLimitDays({ cron, enabled })).toBe(days);
});
