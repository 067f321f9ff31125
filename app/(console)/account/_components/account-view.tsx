"use client";
import { useQuery } from "@tanstack/react-query";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { accountQuery } from "../queries.ts";
import css from "./account.module.css";
import { AuthenticatorAppPanel } from "./authenticator-app-panel.tsx";
import { PasskeysPanel } from "./passkeys-panel.tsx";
import { PasswordPanel } from "./password-panel.tsx";
import { ProfilePanel } from "./profile-panel.tsx";
import { SessionsPanel } from "./sessions-panel.tsx";

/** The user's own roles, sign-in methods and sessions. */
export function AccountPageView() {
  const account = useQuery(accountQuery);
  return (
    <>
      <Crumbs items={[{ label: "Your account" }]} />
      <PageHead title="Your account" sub={account.data?.name} />
      {account.data === undefined && account.error !== null && (
        <ErrorPanel title="Could not load your account" error={account.error} onRetry={account.refetch} />
      )}
      {account.data === undefined && account.error === null && (
        <Panel aria-busy="true">
          <SkeletonList rows={5} />
        </Panel>
      )}
      {account.data !== undefined && (
        <div className={css.columns}>
          <div>
            <ProfilePanel account={account.data} />
            <PasswordPanel account={account.data} />
          </div>
          <div>
            <AuthenticatorAppPanel account={account.data} />
            <PasskeysPanel account={account.data} />
          </div>
        </div>
      )}
      <SessionsPanel />
    </>
  );
}
