import type { ArchiveRestoreFacts } from "#core/engine/archive/identity/index.ts";
import { isEnterprise } from "#core/kernel/consul/consul-version.ts";
import type { TempConsulResult } from "./contract.ts";

type DrillResult = Pick<TempConsulResult, "outcome" | "text" | "isProof">;

/**
 * Adds to a drill's result that the program has another edition than the snapshot. Community Edition can't load Enterprise's
 * records, so its failure proves nothing about such a snapshot.
 * @param edition of the snapshot; null if Consul never got it
 */
export function appendEditionNote(
  result: DrillResult,
  edition: ArchiveRestoreFacts["edition"] | null,
  version: string,
): DrillResult {
  const { outcome, text, isProof } = result;
  if (edition === null || (edition === "enterprise") === isEnterprise(version)) return result;
  const mismatch =
    edition === "enterprise"
      ? "The snapshot is from Consul Enterprise, but the drill ran Community Edition."
      : "The snapshot has no Enterprise records, but the drill ran Consul Enterprise.";
  return {
    outcome,
    text: `${text.replace(/[.]?$/, ".")} ${mismatch} Set CONSUL_BIN to the program of the servers that it is from.`,
    isProof: isProof && (outcome === "passed" || edition === "community"),
  };
}
