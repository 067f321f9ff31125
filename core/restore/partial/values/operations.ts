import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import {
  chooseSecretDisclosure,
  formatKeyLabel,
  toAuditOutcomeIfDisclosed,
} from "#core/inspect/contents/index.ts";
import { itemValues, itemValuesInput, plannedValues, revealItemInput } from "../contract.ts";
import { createPlanTargetLoaders, type PlanTargetDeps } from "../targets.ts";

const formatItemLabel = (item: string): string =>
  item.startsWith("kv:")
    ? `key ${formatKeyLabel(item.slice("kv:".length))}`
    : item.replace(":", " ").slice(0, 200);

export function createValueOperations(deps: PlanTargetDeps) {
  const { partialRestores } = deps;
  const { loadValuesTarget } = createPlanTargetLoaders(deps);
  const common = {
    uses: "contents" as const,
    seenWith: "restore.read" as const,
    target: (_: OperationRunContext, { id }: { id: string }) => loadValuesTarget(id),
    detail: ({ item }: { item: string }) => `${formatItemLabel(item)}, before and after`,
  };
  return {
    "recoveries.value": defineOperation({
      api: [
        "GET /recoveries/{id}/value",
        "Get an item of a plan before and after the restore",
        { alsoPost: true },
      ],
      ...common,
      input: itemValuesInput,
      output: itemValues,
      permission: "snapshot.values",
      audit: "read",
      auditAction: "snapshot.values",
      judge: ({ before, after, fields }) =>
        fields === null ? toAuditOutcomeIfDisclosed(before, after) : { outcome: "ok" },
      run: async ({ caller }, { id, item, masked }) =>
        partialRestores.values.read(
          await partialRestores.loadRecord(id),
          item,
          chooseSecretDisclosure(caller, masked),
        ),
    }),
    "recoveries.reveal": defineOperation({
      api: ["POST /recoveries/{id}/value/reveal", "Reveal a redacted key of a plan; requires a reason"],
      ...common,
      input: revealItemInput,
      output: plannedValues,
      permission: "secret.reveal",
      audit: "act",
      signIn: "recent",
      auditAction: "secret.reveal",
      reason: (input) => input.reason,
      run: async (_, { id, item }) =>
        partialRestores.values.reveal(await partialRestores.loadRecord(id), item),
    }),
  };
}
