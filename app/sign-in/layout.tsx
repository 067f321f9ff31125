import type { ReactNode } from "react";
import { HydrationSignal } from "#app/_client/browser/hydration-signal.ts";
import { readRequestNonce } from "#app/_server/request.ts";
import { EarlyInputScript } from "#app/early-input-script.tsx";

/** A form that is sent before the scripts have loaded waits for them. The browser would load an empty one. */
export default async function SignInLayout({ children }: { children: ReactNode }) {
  return (
    <>
      <EarlyInputScript nonce={await readRequestNonce()} />
      {children}
      <HydrationSignal />
    </>
  );
}
