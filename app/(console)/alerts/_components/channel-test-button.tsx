"use client";
import { Button } from "@mantine/core";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { ChannelView, TryChannelInput } from "#core/monitoring/alerts/contract.ts";
import { testChannel, tryChannel } from "../actions.ts";

type Props = {
  /** null: the settings in the form are unsaved. */
  saved: Pick<ChannelView, "id"> | null;
  draft: TryChannelInput;
};

/** Sends a test from the form, before anything is saved. */
export function ChannelTestButton({ saved, draft }: Props) {
  const attempt = useActionAndRefresh<object>(() =>
    saved === null ? tryChannel(draft) : testChannel({ id: saved.id }),
  );
  if (saved === null && draft.config.kind === "consul") return null;
  return (
    <div className="stack" style={{ gap: 8, alignItems: "flex-start" }}>
      <Button loading={attempt.isPending} onClick={() => attempt.mutate()}>
        Test
      </Button>
      {attempt.isSuccess && <Note tone="good" title="Test notification delivered." role="status" />}
      <ErrorNote title="Could not deliver the test notification." error={attempt.error} />
    </div>
  );
}
