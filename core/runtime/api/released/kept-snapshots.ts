// Released answers have separate forms for the two reasons to keep snapshots beyond the rules.
import { destinationRef } from "#core/backup/destinations/contract.ts";
import { oldDatabaseView } from "#core/backup/retention/contract.ts";
import type { createOutlookOperations } from "#core/backup/retention/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { Services } from "../../services.ts";
import { replaceOperationOutput } from "./replace-output.ts";

export const createReleasedRetentionOperations = (
  { "retention.outlook": today }: ReturnType<typeof createOutlookOperations>,
  { destinationService, oldDatabase }: Pick<Services, "destinationService" | "oldDatabase">,
) => ({
  "retention.outlook": replaceOperationOutput(today, {
    output: today.output.extend({ oldDatabase: oldDatabaseView.nullable() }),
    run: async (context, input) => ({
      ...(await today.run(context, input)),
      // Its number covers all clusters.
      oldDatabase: context.reach === null ? await oldDatabase.readView() : null,
    }),
  }),
  "copies.accept": defineOperation({
    api: ["POST /destinations/{id}/accept", "Apply retention to the snapshots found in a destination"],
    input: destinationRef,
    output: destinationRef,
    permission: "destination.manage",
    signIn: "recent",
    audit: "change",
    auditAction: "destination.accept",
    target: async (_, { id }) => ({
      kind: "destination",
      id,
      label: (await destinationService.requireDestination(id)).name,
      scopes: [everywhere],
    }),
    run: async (context, { id }) => {
      await destinationService.acceptUnknownSnapshots(id, context.tx);
      return { id };
    },
  }),
});
