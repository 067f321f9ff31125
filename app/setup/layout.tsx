import type { ReactNode } from "react";
import { Awake } from "#app/_client/awake.ts";
import { readRequestNonce, requestZone } from "#app/_server/request.ts";
import { EarlyActsScript } from "#app/early-acts-script.tsx";
import { Providers } from "#app/providers.tsx";

export default async function SetupLayout({ children }: { children: ReactNode }) {
  const nonce = await readRequestNonce();
  return (
    <Providers nonce={nonce} nowMs={Date.now()} timeZone={await requestZone()}>
      <EarlyActsScript nonce={nonce} />
      {children}
      <Awake />
    </Providers>
  );
}
