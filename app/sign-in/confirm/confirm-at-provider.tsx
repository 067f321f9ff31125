"use client";
import { Button } from "@mantine/core";
import { IconIdBadge2 } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { ConfirmationView } from "#core/platform/access/contract.ts";
import { beginProviderAgain } from "../actions.ts";
import { getConfirmation } from "./actions.ts";

type Props = { ways: ConfirmationView; provider: string; onConfirmed: () => void };

/** The sign-in happens in another tab, so that this page keeps its input. It replaces the cookie of both tabs. */
export function ConfirmAtProvider({ ways, provider, onConfirmed }: Props) {
  const begin = useAction({ mutationFn: openProviderInNewTab });
  const { data: now } = useQuery({
    queryKey: ["confirmation", "now"],
    queryFn: () => awaitActionData(getConfirmation({})),
    enabled: begin.isSuccess,
    refetchInterval: 2_000,
    refetchOnWindowFocus: "always",
    gcTime: 0,
  });
  const isConfirmed = now?.userId === ways.userId && now.lacks === null;
  useEffect(() => {
    if (isConfirmed) onConfirmed();
  }, [isConfirmed, onConfirmed]);
  return (
    <>
      <Button
        variant="primary"
        leftSection={<IconIdBadge2 aria-hidden />}
        loading={begin.isPending}
        onClick={() => begin.mutate()}
        data-autofocus
      >
        Continue with {provider}
      </Button>
      <p className="fs12 t3">{provider} opens in a new tab.</p>
      <ErrorNote title={`Could not open ${provider}.`} error={begin.error} />
      {now !== undefined && now.userId !== ways.userId && (
        <Note tone="warn" role="alert" title={`You signed in as ${now.name}.`}>
          To continue, sign in as {ways.name}.
        </Note>
      )}
    </>
  );
}

async function openProviderInNewTab(): Promise<void> {
  // Browsers only open a tab right after the click, so that can't wait for the server.
  const tab = window.open("", "_blank");
  if (tab === null) throw new Error("The browser blocked the new tab. Allow pop-ups for this site.");
  try {
    tab.location.assign(await awaitActionData(beginProviderAgain()));
  } catch (error) {
    tab.close();
    throw error;
  }
}
