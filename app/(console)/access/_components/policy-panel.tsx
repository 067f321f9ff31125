"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { SignInPolicy } from "#core/platform/access/contract.ts";
import { formatMinutesOrHours, policyScopeLabels } from "../_lib/policy-text.ts";
import { policyQuery } from "../queries.ts";

const PolicyDialog = lazyDialog(() => import("./policy-dialog.tsx"), "PolicyDialog");

/** The sign-in policy. Only shown to users who can change it. */
export function PolicyPanel({ provider }: { provider: string | null }) {
  const { allowed } = useCan("access.manage", everywhere);
  const { data: policy, error } = useQuery({ ...policyQuery, enabled: allowed });
  const dialog = useDialog<SignInPolicy>();
  if (!allowed) return null;
  const change = policy !== undefined && (
    <Button size="xs" onClick={() => dialog.open(policy)}>
      Change policy…
    </Button>
  );
  return (
    <Panel>
      <PanelHeader title="Sign-in policy" actions={change} />
      <PanelBody>
        {policy !== undefined && <FactList facts={toPolicyFacts(policy)} />}
        {policy === undefined && error === null && <SkeletonList rows={3} />}
        {policy === undefined && error !== null && (
          <ErrorNote title="Could not load the sign-in policy." error={error} />
        )}
      </PanelBody>
      <DialogSlot dialog={dialog}>
        {(common, saved) => <PolicyDialog saved={saved} provider={provider} {...common} />}
      </DialogSlot>
    </Panel>
  );
}

function toPolicyFacts({ twoFactor, providerEnforcesTwoFactor, recentMinutes, idleMinutes }: SignInPolicy) {
  return [
    { label: "Two-factor authentication", value: policyScopeLabels[twoFactor] },
    ...(providerEnforcesTwoFactor
      ? [
          {
            label: "Identity provider",
            value: "Enforces two-factor authentication, according to an administrator",
          },
        ]
      : []),
    {
      label: "Sensitive actions",
      value:
        recentMinutes === null ? "Never ask again" : `Ask again after ${formatMinutesOrHours(recentMinutes)}`,
    },
    {
      label: "Idle sessions",
      value: idleMinutes === null ? "No idle timeout" : `Expire after ${formatMinutesOrHours(idleMinutes)}`,
    },
  ];
}
