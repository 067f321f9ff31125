import type { Metadata } from "next";
import { headers } from "next/headers";
import { redirect } from "next/navigation";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { getRuntime } from "#app/_server/runtime.ts";
import { getCurrentCaller, lacksTwoFactor, toViewer, withNextParam } from "#app/_server/session.ts";
import { AuthFrame, Brand } from "#app/_ui/layout/auth-frame.tsx";
import { TlsState } from "#app/_ui/status/tls-state.tsx";
import { FirstRun } from "./_components/first-run.tsx";

export const metadata: Metadata = { title: "Setup" };

export default async function SetupPage() {
  const caller = await getCurrentCaller();
  // The action that creates the administrator renders this page again, and its request has no session yet.
  const isSignedOut = caller === null && !(await headers()).has("next-action");
  if (isSignedOut && !(await getRuntime().sessions.setupNeeded())) redirect("/sign-in");
  if (caller !== null && lacksTwoFactor(caller)) redirect(withNextParam("/sign-in/two-factor", "/setup"));
  const viewer = caller === null ? null : toViewer(caller);
  return (
    <AuthFrame compact foot={<TlsState />}>
      <Prefetch queries={viewer === null ? [] : [clustersQuery]}>
        <FirstRun brand={<Brand />} viewer={viewer} />
      </Prefetch>
    </AuthFrame>
  );
}
