import { expect, it } from "vitest";
import { z } from "zod";
import { defineOperation } from "#core/engine/db/index.ts";
import { createNotFoundError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import { createExecute } from "./execute.ts";
import { createFailureLog } from "./failure-log.ts";

const nobodyMuch: UserCaller = {
  kind: "person",
  userId: "u-1",
  name: "mallory",
  role: "none",
  grants: [],
  sessionId: "1",
  signedInWith: "password",
};

/** Its `target` returns or throws synchronously, like that of a comparison. */
const look = {
  name: "things.get",
  ...defineOperation({
    input: z.object({ id: z.string() }),
    output: z.object({}),
    permission: "snapshot.read",
    audit: "none",
    auditAction: "thing.get",
    target: (_, { id }) => {
      if (id !== "there") throw createNotFoundError("thing");
      return { kind: "thing", id, label: id, scopes: [] };
    },
    run: async () => ({}),
  }),
};

it("a user without the permission gets the same response for existing and missing objects, and both are recorded", async () => {
  const written: unknown[] = [];
  const execute = createExecute({
    db: { prisma: null } as never,
    audit: { write: async (_subject: unknown, outcome: string) => written.push(outcome) } as never,
    log: createLogger("silent"),
    logFailure: createFailureLog(createLogger("silent")),
    limits: createConcurrencyLimiter(),
  });
  const request = { requestId: "req-1", address: "10.0.0.1", userAgent: null, door: "route" as const };
  const ask = (id: string) => execute(look, nobodyMuch, { id }, request);
  for (const id of ["there", "gone"]) await expect(ask(id)).rejects.toMatchObject({ code: "forbidden" });
  expect(written).toEqual(["denied", "denied"]);
});
