import { z } from "zod";
import { defineOperation } from "#core/engine/db/index.ts";
import { lossesInput, markIntendedInput } from "#core/inspect/changes/contract.ts";
import { buildMarkIntendedOperation } from "#core/inspect/changes/index.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import type { Services } from "../../services.ts";
import { releasedRemoval, toRemoval } from "./removal.ts";

type Deps = Pick<Services, "clock" | "losses" | "lossStore"> & { approvals: ApprovalService };

export const createRemovalOperations = (deps: Deps) => ({
  "removals.confirm": defineOperation({
    api: ["POST /removals/{id}/confirm", "Mark a large loss as intended"],
    input: markIntendedInput.omit({ count: true }),
    auditAction: "removal.confirm",
    ...buildMarkIntendedOperation(
      { approvals: deps.approvals, clock: deps.clock, store: deps.lossStore },
      "removals.confirm",
      "removal",
    ),
  }),
  "removals.list": defineOperation({
    api: ["GET /removals", "List large losses"],
    input: lossesInput.extend({
      cursor: z.string().max(200).optional(),
      limit: z.coerce.number().int().min(1).max(200).default(50),
    }),
    output: z.object({ rows: z.array(releasedRemoval), nextCursor: z.string().nullable() }),
    permission: "snapshot.read",
    audit: "none",
    auditAction: "removal.list",
    target: () => ({ kind: "removal", id: null, label: "removals" }),
    async run({ reach }, { cursor, limit, ...filter }) {
      const largeLosses = await deps.losses.listLargePage(
        { ...filter, reach },
        parseTimeCursor(cursor),
        limit,
      );
      const { rows, nextCursor } = toTimePage(largeLosses, limit, ({ startedAt }) => startedAt);
      return { rows: rows.map(toRemoval), nextCursor };
    },
  }),
});
