import type { ReactNode } from "react";
import { Awake } from "#app/_client/awake.ts";
import { readRequestNonce } from "#app/_server/request.ts";
import { EarlyActsScript } from "#app/early-acts-script.tsx";

/** A form that is sent before the scripts have loaded waits for them. The browser would load an empty one. */
export default async function SignInLayout({ children }: { children: ReactNode }) {
  return (
    <>
      <EarlyActsScript nonce={await readRequestNonce()} />
      {children}
      <Awake />
    </>
  );
}
