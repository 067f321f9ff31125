import type { Database } from "#core/engine/db/index.ts";
import { isPolicyOrRole, storedMissing } from "./missing.ts";
import type { NonKeyLossKind } from "./record-names.ts";
import { lossFilters } from "./state.ts";

/** `snapshotId`: the last snapshot that had it. */
export type LostAcl = { kind: NonKeyLossKind; name: string; snapshotId: string | null };

export function createLostAclStore({ prisma }: Database) {
  return {
    /**
     * The policy or role that a dead link points to, if a loss has it or has got it back. null: its deletion was marked as
     * intended, or was no loss. All datacenters of a cluster use the policies and roles of its primary.
     */
    async findLostAcl(clusterId: string, id: string): Promise<LostAcl | null> {
      const rows = await prisma.loss.findMany({
        where: { clusterId, NOT: lossFilters.intended, missingJson: { contains: JSON.stringify(id) } },
        orderBy: { startedAt: "desc" },
        select: { snapshotId: true, missingJson: true },
      });
      for (const { snapshotId, missingJson } of rows) {
        const missing = storedMissing.readOr(missingJson, null);
        const record = [...(missing?.records ?? []), ...(missing?.back?.records ?? [])].find(
          ({ kind, identity }) => isPolicyOrRole(kind) && identity === id,
        );
        if (record !== undefined) return { kind: record.kind, name: record.names.at(-1) ?? "", snapshotId };
      }
      return null;
    },
  };
}
