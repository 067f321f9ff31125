import type { ReactNode } from "react";
import { requestNonce, requestZone } from "#app/_server/request.ts";
import { Providers } from "#app/providers.tsx";

export default async function SetupLayout({ children }: { children: ReactNode }) {
  return (
    <Providers nonce={await requestNonce()} nowMs={Date.now()} timeZone={await requestZone()}>
      {children}
    </Providers>
  );
}
