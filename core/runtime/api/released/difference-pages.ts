import { defineOperation } from "#core/engine/db/index.ts";
import { differencesInput, differencesPage } from "#core/inspect/comparisons/contract.ts";
import { type ComparisonService, toComparisonTarget } from "#core/inspect/comparisons/index.ts";

/** The differences of one record type as a flat list. Pages read the outline instead. */
export const createDifferencePageOperations = ({ comparisons }: { comparisons: ComparisonService }) => ({
  "comparisons.differences": defineOperation({
    api: ["GET /comparisons/{id}/differences", "List differences"],
    uses: "contents",
    input: differencesInput,
    output: differencesPage,
    permission: "snapshot.read",
    audit: "none",
    auditAction: "snapshot.compare",
    seenWith: "snapshot.read",
    target: (_, input) => toComparisonTarget(comparisons.get(input.id)),
    run: (_, input) => comparisons.readDifferencesPage(input),
  }),
});
