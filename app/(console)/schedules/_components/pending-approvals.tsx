"use client";
import { useQuery } from "@tanstack/react-query";
import { usePathname } from "next/navigation";
import { useAction } from "#app/_client/use-action.ts";
import { useMay } from "#app/_client/viewer.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import type { ApprovalList } from "#core/platform/approvals/contract.ts";
import { approveChange, declineChange } from "../actions.ts";
import { approvalsQuery } from "../queries.ts";

type Waiting = ApprovalList["waiting"][number];

/** Changes that wait for an approval. A plan only shows its own request, so that users approve what they see. */
export function PendingApprovals({ planId }: { planId?: string }) {
  const { data } = useQuery(approvalsQuery);
  return data?.waiting
    .filter(({ recoveryId }) => planId === undefined || recoveryId === planId)
    .map((one) => <PendingApproval key={one.id} one={one} />);
}

/** The changes that this user can approve. */
export function useChangesToApprove(): Waiting[] {
  const { data } = useQuery(approvalsQuery);
  const may = useMay();
  return (data?.waiting ?? []).filter(
    ({ isOwn, permission, places: scopes }) => !isOwn && scopes.every((scope) => may(permission, scope)),
  );
}

export function PendingApproval({
  one: { id, text, byName, at, expiresAt, isOwn, permission, places: scopes, recoveryId },
}: {
  one: Waiting;
}) {
  const end = useAction((isApproved: boolean) =>
    isApproved ? approveChange({ id }) : declineChange({ id }),
  );
  const planHref = `/recoveries/${recoveryId}`;
  const isOnPlan = usePathname() === planHref;
  const common = { permission, scopes, size: "xs" } as const;
  return (
    <div id={id}>
      <Note
        tone="warn"
        title={`${byName} wants to ${text}.`}
        action={
          <span className="row">
            <GuardedButton
              {...common}
              reason={isOwn ? "You can't approve your own request" : null}
              onClick={() => end.mutate(true)}
            >
              Approve
            </GuardedButton>
            <GuardedButton {...common} onClick={() => end.mutate(false)}>
              {isOwn ? "Withdraw" : "Decline"}
            </GuardedButton>
          </span>
        }
      >
        Waiting for approval. Requested <Ago at={at} suffix=" ago" />, expires{" "}
        <Time at={expiresAt} as="short" />.{" "}
        {recoveryId !== undefined && !isOnPlan && (
          <Link className="link" href={planHref}>
            Review the plan
          </Link>
        )}
      </Note>
      {end.isError && <ErrorNote title="Could not complete the request." error={end.error} />}
    </div>
  );
}
