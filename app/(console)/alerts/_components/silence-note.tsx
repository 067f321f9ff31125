"use client";
import { Button } from "@mantine/core";
import { IconBellOff } from "@tabler/icons-react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { SilenceView } from "#core/monitoring/alerts/contract.ts";
import { formatLabelledTitle } from "#core/monitoring/alerts/names.ts";
import { endSilence } from "../actions.ts";

function describeSilenceScope({ scope, places: [first] }: SilenceView): string {
  return first === undefined ? scope : formatLabelledTitle({ ...first, title: scope }, formatDatacenterLabel);
}

export function SilenceNote({ silence }: { silence: SilenceView }) {
  const { id, state, startsAt, endsAt, byName, reason, places: scopes } = silence;
  const end = useActionAndRefresh(endSilence);
  const isPlanned = state === "planned";
  const button = (
    <Button size="xs" loading={end.isPending} onClick={() => end.mutate({ id })}>
      {isPlanned ? "Cancel silence" : "End silence"}
    </Button>
  );
  const mayEnd = useCanInAllScopes("alert.silence", scopes).allowed;
  return (
    <>
      <Note
        icon={IconBellOff}
        title={
          <>
            {isPlanned ? (
              <>
                Silence planned from <Time at={startsAt} as="short" />
              </>
            ) : (
              "Silenced"
            )}{" "}
            until <Time at={endsAt} as="short" />: {describeSilenceScope(silence)}.
          </>
        }
        action={mayEnd ? button : undefined}
      >
        {byName}: <bdi>{reason}</bdi>
      </Note>
      <ErrorNote title="Could not end the silence." error={end.error} />
    </>
  );
}
