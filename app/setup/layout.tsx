import type { ReactNode } from "react";
import { HydrationSignal } from "#app/_client/browser/hydration-signal.ts";
import { readRequestNonce, readRequestTimeZone } from "#app/_server/request.ts";
import { EarlyInputScript } from "#app/early-input-script.tsx";
import { Providers } from "#app/providers.tsx";

export default async function SetupLayout({ children }: { children: ReactNode }) {
  const nonce = await readRequestNonce();
  return (
    <Providers nonce={nonce} nowMs={Date.now()} timeZone={await readRequestTimeZone()}>
      <EarlyInputScript nonce={nonce} />
      {children}
      <HydrationSignal />
    </Providers>
  );
}
