import { explainConnectionFault } from "#core/kernel/network/network-faults.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";

/** Why a service could not be reached, as a sentence. Returns undefined if it isn't a connection error. */
export function describeConnectionError(error: unknown): string | undefined {
  const why = explainConnectionFault(error);
  return why === null ? undefined : ensureFullStop(`${why[0]?.toUpperCase()}${why.slice(1)}`);
}
