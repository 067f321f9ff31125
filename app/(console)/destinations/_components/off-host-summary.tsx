"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import type { DialogController } from "#app/_ui/dialogs/use-dialog.ts";
import { AnswerPanel } from "#app/_ui/status/answer-panel.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import type { HostLoss } from "#core/backup/destinations/contract.ts";
import { retryCopies } from "../actions.ts";
import { destinationsQuery } from "../queries.ts";
import type { OpenDestinationDialog } from "./destination-dialogs.tsx";

type Help = NonNullable<HostLoss["help"]>;
type Props = { answer: HostLoss; dialog: DialogController<OpenDestinationDialog>; mayManage: boolean };

/** Says in a sentence which datacenters have an off-host copy, and offers the best fix. */
export function OffHostSummary({ answer, dialog, mayManage }: Props) {
  const { tone, title, detail, help } = answer;
  const action = help !== null && mayManage ? <HelpButton help={help} dialog={dialog} /> : undefined;
  return (
    <AnswerPanel tone={tone} title={title} action={action}>
      <LocalTimes text={detail} />
    </AnswerPanel>
  );
}

function HelpButton({ help, dialog }: { help: Help; dialog: DialogController<OpenDestinationDialog> }) {
  const { data } = useQuery(destinationsQuery);
  const retry = useRetryCopies();
  const destination = data?.destinations.find(({ id }) => id === help.destinationId);
  if (destination === undefined) return null;
  const { id, name, fixed } = destination;
  if (help.act === "retry")
    return (
      <Button loading={retry.isPending} onClick={() => retry.mutate(id)}>
        Retry copying to {name}
      </Button>
    );
  if (help.act === "edit" && fixed !== null) return null;
  const { act } = help;
  const label = act === "edit" ? `Edit ${name}…` : `Copy existing snapshots to ${name}…`;
  return <Button onClick={() => dialog.open({ act, destination })}>{label}</Button>;
}

/** Retries a destination's waiting copies now, instead of at their next attempt. */
export const useRetryCopies = () => useActionAndRefresh((id: string) => retryCopies({ id }));
