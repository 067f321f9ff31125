"use client";
import { Button, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { usePermissionCheck } from "#app/_client/session/viewer.tsx";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { Ago, Time, useNow } from "#app/_ui/text/time.tsx";
import type { ApprovalList } from "#core/platform/approvals/contract.ts";
import { approveChange, declineChange } from "../actions.ts";
import { approvalsQuery } from "../queries.ts";
import { RequestedChange } from "./requested-change.tsx";

type Waiting = ApprovalList["waiting"][number];

/** Changes that wait for an approval, and the user's own that were declined. */
export function PendingApprovals() {
  const { data } = useQuery(approvalsQuery);
  return (
    <>
      {data?.waiting.map((request) => (
        <PendingApproval key={request.id} waitingRequest={request} />
      ))}
      {data?.declined.map(({ id, text, byName, reason }) => (
        <Note key={id} title={`${byName} declined your request to ${text}.`}>
          {reason && <bdi>Reason: {reason}</bdi>}
        </Note>
      ))}
    </>
  );
}

/** The changes that this user can approve. */
export function useChangesToApprove(): Waiting[] {
  const { data } = useQuery(approvalsQuery);
  const may = usePermissionCheck();
  const now = useNow(10_000);
  return (data?.waiting ?? []).filter(
    ({ isOwn, permission, places: scopes, expiresAt }) =>
      !isOwn && Date.parse(expiresAt) > now && scopes.every((scope) => may(permission, scope)),
  );
}

/** A partial restore is only approved on its own page, so that users approve what they see. */
export function PendingApproval({ waitingRequest }: { waitingRequest: Waiting }) {
  return waitingRequest.reason === undefined ? (
    <PendingChange change={waitingRequest} />
  ) : (
    <PendingPlan request={waitingRequest} />
  );
}

function PendingPlan({ request }: { request: Waiting }) {
  const { id, byName, reason, recoveryId, datacenter, expiresAt } = request;
  const name = formatDatacenterLabel({ ...request, datacenter: datacenter ?? "" });
  const isExpired = Date.parse(expiresAt) <= useNow(10_000);
  return (
    <div id={id}>
      <Note
        tone={isExpired ? "idle" : "warn"}
        title={`${byName} requested a partial restore of ${name}.`}
        action={
          <Button size="xs" component={Link} href={`/recoveries/${recoveryId}`}>
            Review…
          </Button>
        }
      >
        {isExpired && "Nobody approved it in time. "}
        Reason: <bdi>{reason}</bdi>
      </Note>
    </div>
  );
}

/** Also for the request of a partial restore whose plan the user can't read, which they can only decline. */
function PendingChange({ change }: { change: Waiting }) {
  const { id, text, byName, at, expiresAt, isOwn, permission, places: scopes, recoveryId } = change;
  const isExpired = Date.parse(expiresAt) <= useNow(10_000);
  const [reason, setReason] = useState("");
  const end = useActionAndRefresh((isApproved: boolean) =>
    (isApproved ? approveChange : declineChange)({ id, reason }),
  );
  const common = { permission, scopes, size: "xs" } as const;
  return (
    <div id={id}>
      <Note
        tone="warn"
        title={`${byName} wants to ${text}.`}
        action={
          <span className="row">
            {recoveryId === undefined && (
              <GuardedButton
                {...common}
                reason={isOwn ? "You can't approve your own request" : null}
                onClick={() => end.mutate(true)}
              >
                Approve
              </GuardedButton>
            )}
            <GuardedButton {...common} onClick={() => end.mutate(false)}>
              {isOwn ? "Withdraw" : "Decline"}
            </GuardedButton>
          </span>
        }
      >
        {isExpired ? "Nobody approved it in time." : "Waiting for approval."} Requested{" "}
        <Ago at={at} suffix=" ago" />, {isExpired ? "expired" : "expires"} <Time at={expiresAt} as="short" />.
        {change.change !== undefined && <RequestedChange change={change.change} />}
        {change.change !== undefined && !isOwn && (
          <TextInput
            size="xs"
            mt={8}
            maw={360}
            maxLength={500}
            aria-label="Reason for your decision"
            placeholder={`Reason, which ${byName} reads if you decline`}
            value={reason}
            onChange={(event) => setReason(event.currentTarget.value)}
          />
        )}
      </Note>
      <ErrorNote title="Could not complete the request." error={end.error} />
    </div>
  );
}
