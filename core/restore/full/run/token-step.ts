import { type ConsulClient, readTokenSelf } from "#core/engine/consul/index.ts";
import { shortenAccessorId } from "#core/kernel/consul/consul-token.ts";
import { isAppError } from "#core/kernel/errors.ts";
import type { FailedRestoreComparison, RestoreVerification } from "#core/restore/verdict/index.ts";
import type { RestoreRecord, RestoreStore } from "../store.ts";
import type { RestoreSecrets } from "./deps.ts";
import { parseAcceptedWarningNames } from "./outcome-text.ts";
import type { RestoreStepRecorder } from "./steps.ts";

type TokensTried = {
  row: RestoreRecord;
  secrets: RestoreSecrets;
  tokens: readonly (string | undefined)[];
  /** The token that took the snapshot, if the comparison had to use it. */
  previousToken: string | null;
};

/**
 * Reports whether the current token still works, if the preflight warned about it. Only uses Consul's current response.
 * Without one, there is no such step.
 */
export async function recordTokenStep(
  deps: { store: RestoreStore; client: () => Promise<ConsulClient>; steps: RestoreStepRecorder },
  { row, secrets, tokens, previousToken }: TokensTried,
  result: RestoreVerification | FailedRestoreComparison,
): Promise<void> {
  const { steps, store } = deps;
  if (!parseAcceptedWarningNames(row).includes("token")) return;
  if ("problem" in result) {
    if (result.code === "consul_denied")
      await steps.recordFailed("token", `Consul rejects every token that Snapkeep has: ${result.problem}`);
    return;
  }
  if (result.verdict !== "snapshot" && result.verdict !== "both") return;
  const client = await deps.client();
  const fetchAccessor = (token: string | undefined) => fetchTokenAccessor(client, row.datacenter, token);
  const oldAccessor = await fetchAccessor(secrets.token);
  if (oldAccessor === "denied") {
    const nameOfOldToken = await readPreviousTokenName(store, row);
    const usedToken = previousToken ?? tokens[result.tokenAt];
    const usedAccessor = await fetchAccessor(usedToken);
    const typedTokenText = usedToken === undefined ? "the saved token" : "the token entered for this restore";
    const usedTokenText = previousToken === null ? typedTokenText : "the token that took the snapshot";
    if (usedAccessor !== null && usedAccessor !== "denied")
      await steps.recordDone(
        "token",
        `${nameOfOldToken} no longer exists. Snapkeep used ${usedTokenText}: accessor ${shortenAccessorId(usedAccessor)}.`,
      );
    return;
  }
  // In a later comparison or after a restart, it is unknown whether another token was typed for the restore itself.
  const isOwn = row.finishedAt === null && secrets.areLost !== true;
  if (oldAccessor !== null && isOwn)
    await steps.recordSkipped("token", `Accessor ${shortenAccessorId(oldAccessor)} still works.`);
}

/** The accessor of a token. null: ACLs are disabled or Consul can't tell. */
async function fetchTokenAccessor(client: ConsulClient, datacenter: string, token: string | undefined) {
  try {
    return (await readTokenSelf(client, token, datacenter))?.accessorId ?? null;
  } catch (error) {
    return isAppError(error, "consul_denied") ? ("denied" as const) : null;
  }
}

/** How the preflight's warning named the old token, such as `Accessor 1a2b…3c4d`. */
async function readPreviousTokenName(store: RestoreStore, { preflightId }: RestoreRecord): Promise<string> {
  const preflight = preflightId === null ? null : await store.findPreflight(preflightId);
  const [, name] =
    /"(Accessor [^ "]+) (?:isn't|is not) in the snapshot/.exec(preflight?.linesJson ?? "") ?? [];
  return name ?? "The previous token";
}
