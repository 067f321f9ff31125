"use client";
import { Button } from "@mantine/core";
import { IconCircleX, IconRefresh } from "@tabler/icons-react";
import { type ReactNode, useEffect } from "react";
import { ApiError } from "#app/_client/requests/api.ts";
import { AnswerLost, answerLostTitle } from "#app/_client/server-actions/sending.ts";
import { isUpgradeError } from "#app/_client/server-actions/upgrade.ts";
import { isConfirmationCancelled } from "#app/_client/session/confirmation.ts";
import { CopyButton } from "../controls/copy-button.tsx";
import { ErrorManualLink } from "../controls/manual-link.tsx";
import { ReloadButton, reloadHint, upgradeToastId } from "../controls/reload-button.tsx";
import { Panel } from "../layout/panel.tsx";
import css from "./error-panel.module.css";
import { Note } from "./note.tsx";
import { hideToast } from "./toast.ts";

type Props = {
  /** What failed: "The history could not be read". */
  title: ReactNode;
  error: unknown;
  onRetry?: () => void;
  /** Whether anything was stored, and what still works. */
  children?: ReactNode;
  /** The best thing still possible. */
  actions?: ReactNode;
};

/** Replaces content that couldn't be loaded: shows the error, the request ID and the next step. */
export function ErrorPanel({ title, error, onRetry, children, actions }: Props) {
  const text = getErrorMessage(error);
  const id = getRequestId(error);
  if (isUpgradeError(error)) return <UpgradeNote error={error} />;
  // The title and the children would say that nothing has happened.
  const isLost = error instanceof AnswerLost;
  return (
    <Panel className={css.panel} role="alert">
      <div className={css.title}>
        <IconCircleX aria-hidden />
        {isLost ? answerLostTitle : title}
      </div>
      {children !== undefined && !isLost && <div className="t2">{children}</div>}
      <div className={css.raw}>
        <code>{text}</code>
        <CopyButton text={id === null ? text : `${text} (${id})`} label="Copy error" />
      </div>
      <div className={css.actions}>
        {onRetry !== undefined && (
          <Button size="xs" leftSection={<IconRefresh size={14} aria-hidden />} onClick={() => onRetry()}>
            Try again
          </Button>
        )}
        {actions}
        <ErrorManualLink code={getServerErrorCode(error)} />
        {id !== null && <RequestId id={id} />}
      </div>
    </Panel>
  );
}

/** The same in a form or a dialog, under the fields. It shows nothing while `error` is null. */
export function ErrorNote({
  title,
  error,
  children,
}: {
  title: ReactNode;
  error: unknown;
  children?: ReactNode;
}) {
  if (error === null) return null;
  const id = getRequestId(error);
  if (isUpgradeError(error)) return <UpgradeNote error={error} />;
  // The title would say that the action has failed.
  if (error instanceof AnswerLost)
    return (
      <Note tone="warn" role="alert" title={answerLostTitle}>
        {error.message}
      </Note>
    );
  if (isConfirmationCancelled(error)) return <Note role="status">{error.message}</Note>;
  return (
    <Note tone="bad" role="alert" title={title}>
      {getErrorMessage(error)} {children} <ErrorManualLink code={getServerErrorCode(error)} />{" "}
      {id !== null && <RequestId id={id} />}
    </Note>
  );
}

/** Replaces the toast, which the keyboard can't reach from a dialog. */
function UpgradeNote({ error }: { error: Error }) {
  useEffect(() => hideToast(upgradeToastId), []);
  return (
    <Note tone="warn" role="alert" action={<ReloadButton />}>
      {error.message} {reloadHint}
    </Note>
  );
}

function RequestId({ id }: { id: string }) {
  return (
    <span className={css.id}>
      <span className="mono">{id}</span>
      <CopyButton text={id} label="Copy request id" />
    </span>
  );
}

export function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Only if Snapkeep has responded: otherwise, its manual wouldn't load either. */
const getServerErrorCode = (error: unknown): string | null =>
  error instanceof ApiError && error.requestId !== "" ? error.code : null;

function getRequestId(error: unknown): string | null {
  return error instanceof ApiError && error.requestId !== "" ? error.requestId : null;
}
