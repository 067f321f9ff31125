import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { getRuntime } from "#app/_server/runtime.ts";
import { getCurrentCaller, lacksTwoFactor, withNextParam } from "#app/_server/session.ts";
import { AuthFrame, authCard, Brand } from "#app/_ui/layout/auth-frame.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { TlsState } from "#app/_ui/status/tls-state.tsx";
import { describeProviderProblem, providerProblems, toSafeNextPath } from "#core/platform/access/contract.ts";
import { SignIn } from "./sign-in.tsx";

export const metadata: Metadata = { title: "Sign in" };

type Query = string | string[] | undefined;
type Props = { searchParams: Promise<{ next?: Query; problem?: Query }> };

export default async function SignInPage({ searchParams }: Props) {
  const { next, problem } = await searchParams;
  const caller = await getCurrentCaller();
  if (caller !== null && lacksTwoFactor(caller) && problem === undefined)
    redirect(withNextParam("/sign-in/two-factor", toSafeNextPath(next)));
  const { offer } = getRuntime().sessions;
  const knownProblem = providerProblems.find((name) => name === problem);
  const words =
    knownProblem === undefined || offer.provider === null
      ? null
      : describeProviderProblem(knownProblem, offer.provider);
  return (
    <AuthFrame foot={<TlsState />}>
      <h1 className="sr-only">Sign in</h1>
      <Brand />
      <p className="t2" style={{ margin: "6px 0 20px" }}>
        Consul snapshots
      </p>
      <Panel className={authCard}>
        <SignIn offer={offer} next={toSafeNextPath(next)} problem={words} />
      </Panel>
    </AuthFrame>
  );
}
