import { type ArchiveRestoreFacts, createRestoreFactsCollector } from "../identity/restore-facts.ts";
import { createArchiveVerifier } from "../verify/verifier.ts";
import type { RunningThreadJob } from "./job.ts";
import type { FactsJob } from "./messages.ts";

/** Verifies an archive and collects the facts that a restore needs. */
export function startFactsJob({ sampleKeys, endsBeforeMs }: FactsJob): RunningThreadJob {
  const facts = createRestoreFactsCollector({ sampleKeys, endsBeforeMs });
  const verifier = createArchiveVerifier({ visitor: facts.visitor, values: true, freesOutput: true });
  const { promise: result, resolve: finish } = Promise.withResolvers<ArchiveRestoreFacts>();
  return {
    write: (_source, bytes) => verifier.write(bytes),
    end: () => finish(verifier.end().then(facts.result)),
    result,
  };
}
