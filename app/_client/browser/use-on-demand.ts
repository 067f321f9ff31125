"use client";
import { useEffect, useState } from "react";
import { createStore } from "../store.ts";

type OnDemand<Code> = { load: () => Promise<Code>; loaded: ReturnType<typeof createStore<Code | null>> };

export const missingCodeHelp =
  "If Snapkeep is restarting, try again in a moment. If it was upgraded, reload the page.";

/** Code that is loaded when it is first needed. Call it at the top of a module. */
export const defineOnDemand = <Code>(load: () => Promise<Code>): OnDemand<Code> => ({
  load,
  loaded: createStore<Code | null>(null),
});

/** Loads the code in the browser. Unlike React's `lazy`, it doesn't throw a failure at the page, and can try again. */
export function useOnDemand<Code>({ load, loaded }: OnDemand<Code>, isWanted = true) {
  const code = loaded.useValue((value) => value);
  const [state, setState] = useState<"loading" | "failed" | "retrying">("loading");
  if (!isWanted && state !== "loading") setState("loading");
  const isMissing = isWanted && code === null;
  const shouldLoad = isMissing && state !== "failed";
  const hasFailed = isMissing && state !== "loading";
  useEffect(() => {
    if (shouldLoad) load().then(loaded.set, () => setState("failed"));
  }, [shouldLoad, load, loaded]);
  return { code, hasFailed, isRetrying: state === "retrying", retry: () => setState("retrying") };
}
