import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { readRequestContext, readRequestNonce, readRequestTimeZone } from "#app/_server/request.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { getCurrentCaller, lacksTwoFactor, withNextParam } from "#app/_server/session.ts";
import { AuthFrame, authCard, Brand } from "#app/_ui/layout/auth-frame.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { TlsState } from "#app/_ui/status/tls-state.tsx";
import { Providers } from "#app/providers.tsx";
import { toSafeNextPath } from "#core/platform/access/contract.ts";
import { TwoFactorStep } from "./two-factor-step.tsx";

export const metadata: Metadata = { title: "Two-factor authentication" };

type Props = { searchParams: Promise<{ next?: string | string[] }> };

/** The only page for a session without required two-factor authentication. */
export default async function TwoFactorPage({ searchParams }: Props) {
  const next = toSafeNextPath((await searchParams).next);
  const caller = await getCurrentCaller();
  if (caller === null) redirect(withNextParam("/sign-in", next));
  if (!lacksTwoFactor(caller)) redirect(next);
  const { execute, sessions } = getRuntime();
  const ways = await execute("account.confirmation", caller, {}, await readRequestContext("route"));
  return (
    <Providers nonce={await readRequestNonce()} nowMs={Date.now()} timeZone={await readRequestTimeZone()}>
      <AuthFrame foot={<TlsState />}>
        <Brand />
        <p className="t2" style={{ margin: "6px 0 20px" }}>
          {ways.name}
        </p>
        <Panel className={authCard}>
          <TwoFactorStep ways={ways} hasPasskeys={sessions.offer.passkeys.available} next={next} />
        </Panel>
      </AuthFrame>
    </Providers>
  );
}
