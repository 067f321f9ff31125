import type { Metadata } from "next";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { AccountPageView } from "./_components/account-view.tsx";
import { accountQuery, passkeysQuery, sessionsQuery } from "./queries.ts";

export const metadata: Metadata = { title: "Your account" };

export default function AccountPage() {
  return (
    <Prefetch queries={[clustersQuery, accountQuery, passkeysQuery, sessionsQuery]}>
      <AccountPageView />
    </Prefetch>
  );
}
