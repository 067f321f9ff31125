import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { getRuntime } from "#app/_server/runtime.ts";
import { requireViewer } from "#app/_server/session.ts";
import { oidcCallbackPath } from "#core/platform/access/contract.ts";
import { type AccessTab, accessTabs } from "./_components/access-frame.tsx";
import { RolesMatrix } from "./_components/roles-matrix.tsx";
import { SignInFacts } from "./_components/sign-in-facts.tsx";
import { TokensView } from "./_components/tokens-view.tsx";
import { UsersView } from "./_components/users-view.tsx";
import { mapRolesToGrantableScopes } from "./_lib/grantable.ts";
import { policyQuery, tokensQuery, usersQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Access" };

type Props = { searchParams: Promise<{ tab?: string | string[] }> };

export default async function AccessPage({ searchParams }: Props) {
  const viewer = await requireViewer();
  const tab = toTab((await searchParams).tab);
  switch (tab) {
    case "people":
      return (
        <Prefetch queries={[usersQuery, clustersQuery]}>
          <UsersView />
        </Prefetch>
      );
    case "tokens":
      return (
        <Prefetch queries={[tokensQuery, clustersQuery]}>
          <TokensView grantable={mapRolesToGrantableScopes(viewer.grants)} />
        </Prefetch>
      );
    case "roles":
      return <RolesMatrix grants={viewer.grants} />;
    case "sign-in": {
      const { baseUrl, sessions } = getRuntime();
      return (
        <Prefetch queries={[policyQuery]}>
          <SignInFacts offer={sessions.offer} callbackUrl={new URL(oidcCallbackPath, baseUrl).href} />
        </Prefetch>
      );
    }
    default:
      return tab satisfies never;
  }
}

function toTab(text: string | string[] | undefined): AccessTab {
  return accessTabs.find(({ name }) => name === text)?.name ?? "people";
}
