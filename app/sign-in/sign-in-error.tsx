import { ApiError } from "#app/_client/requests/api.ts";
import { ActionNotSent, ForeignAnswer, foreignAnswerHelp } from "#app/_client/server-actions/sending.ts";
import { isUpgradeError } from "#app/_client/server-actions/upgrade.ts";
import { ReloadButton } from "#app/_ui/controls/reload-button.tsx";
import { Note } from "#app/_ui/status/note.tsx";

export function SignInError({ error }: { error: unknown }) {
  if (error === null) return null;
  if (isUpgradeError(error)) {
    return (
      <Note tone="warn" role="alert" action={<ReloadButton />}>
        {error.message}
      </Note>
    );
  }
  if (error instanceof ForeignAnswer) {
    return (
      <Note tone="bad" role="alert" title="The sign-in got an unexpected response.">
        {foreignAnswerHelp}
      </Note>
    );
  }
  const id = error instanceof ApiError ? error.requestId : "";
  return (
    <Note tone="bad" role="alert" title={formatErrorTitle(error)}>
      {error instanceof Error ? error.message : String(error)} <span className="mono">{id}</span>
    </Note>
  );
}

function formatErrorTitle(error: unknown): string {
  if (error instanceof ActionNotSent) return "Could not sign in.";
  if (!(error instanceof ApiError)) return "Can't connect to Snapkeep.";
  if (error.code === "rate_limited") return "Too many attempts.";
  return "Could not sign in.";
}
