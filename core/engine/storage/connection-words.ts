import { connectionFault } from "#core/kernel/network-faults.ts";
import { sentence } from "#core/kernel/sentence.ts";

/** Why a service could not be reached, as a sentence. Returns undefined if it isn't a connection error. */
export function connectionWords(error: unknown): string | undefined {
  const why = connectionFault(error);
  return why === null ? undefined : sentence(`${why[0]?.toUpperCase()}${why.slice(1)}`);
}
