import type { Env } from "../env.ts";

/**
 * Gives `fetch` the proxies and the host's CAs, if requests to this URL need them. It applies to the whole process,
 * because the sign-in library calls the global `fetch` and takes no dispatcher.
 */
export async function prepareGlobalFetch(env: Env, url: string | undefined): Promise<void> {
  if (!env.SNAPKEEP_USE_PROXY && !/^https:/i.test(url ?? "")) return;
  // Loaded only here, because undici would slow down the start of every command.
  (await import("./dispatcher.ts")).installGlobalDispatcher(env);
}
