import { expect, it } from "vitest";
import {
  newClusterId,
  newCorrelationId,
  newDrillId,
  newDrillScheduleId,
  newPartialRestoreId,
  newPreflightId,
  newRequestId,
  newRestoreId,
  newSnapshotId,
  newTicketId,
} from "./ids.ts";

const makers = [
  ["s", newSnapshotId],
  ["c", newClusterId],
  ["r", newRestoreId],
  ["req", newRequestId],
  ["x", newCorrelationId],
  ["t", newTicketId],
  ["p", newPreflightId],
  ["l", newDrillId],
  ["ls", newDrillScheduleId],
  ["v", newPartialRestoreId],
] as const;

it.each(makers)("an id of kind %s has the right prefix and no ambiguous characters", (prefix, make) => {
  for (let i = 0; i < 200; i += 1)
    expect(make()).toMatch(new RegExp(`^${prefix}-[0-9abcdefghjkmnpqrstvwxyz]{12}$`));
});

it("20,000 IDs are all different, and use the whole alphabet", () => {
  const ids = Array.from({ length: 20_000 }, newSnapshotId);
  expect(new Set(ids).size).toBe(20_000);
  expect(new Set(ids.join("").replaceAll("s-", "")).size).toBe(32);
});
