"use client";
import { Button, TextInput } from "@mantine/core";
import { IconEye, IconEyeOff } from "@tabler/icons-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import { revealReasonCharsMax } from "#core/inspect/contents/names.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { Tip } from "../popups/tip.tsx";
import { ErrorNote } from "../status/error-panel.tsx";
import css from "./reveal-form.module.css";

type Props = {
  /** The reason why it is hidden: "Hidden because the name matches *_key". */
  title: ReactNode;
  /** The object in "Revealing shows … for 60 s": "the value", "both values". */
  what: string;
  /** All of these have to allow it. */
  scopes?: readonly Scope[];
  pending: boolean;
  error: unknown;
  onReveal: (reason: string) => void;
};

/**
 * Explains why a value is hidden. Revealing it needs a role and a reason, lasts a minute, and is recorded in the audit
 * log.
 */
export function RevealForm({ title, what, scopes, pending, error, onReveal }: Props) {
  const verdict = useCanInAllScopes("secret.reveal", scopes);
  const [reason, setReason] = useState("");
  const ready = reason.trim() !== "";
  return (
    <form
      className={css.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (ready && verdict.allowed && !pending) onReveal(reason.trim());
      }}
    >
      <IconEyeOff aria-hidden />
      <div>
        <b className="med">{title}</b>
        <p className="fs12 t2">
          Shows {what} for 60 seconds. Recorded in the audit log as{" "}
          <span className="mono">secret.reveal</span>.
        </p>
        <div className={css.line}>
          <TextInput
            className="grow"
            aria-label="Reason"
            placeholder="Reason, e.g. incident number"
            maxLength={revealReasonCharsMax}
            autoComplete="off"
            disabled={!verdict.allowed}
            value={reason}
            onChange={(event) => setReason(event.currentTarget.value)}
          />
          {verdict.allowed ? (
            <Button type="submit" disabled={!ready} loading={pending} leftSection={<IconEye aria-hidden />}>
              Reveal
            </Button>
          ) : (
            <Tip text={verdict.reason}>
              <Button
                data-disabled
                aria-disabled
                aria-description={verdict.reason}
                leftSection={<IconEye aria-hidden />}
              >
                Reveal
              </Button>
            </Tip>
          )}
        </div>
        {!verdict.allowed && <p className="fs12 t3">{verdict.reason}.</p>}
        <ErrorNote title="Could not reveal the secret." error={error} />
      </div>
    </form>
  );
}

/** Shows the remaining time, with a button to hide the value earlier. */
export function RevealedBar({ secondsLeft, onHide }: { secondsLeft: number; onHide: () => void }) {
  const hide = useRef<HTMLButtonElement>(null);
  // The form that had the focus is gone.
  useEffect(() => hide.current?.focus({ preventScroll: true }), []);
  return (
    <div className={css.bar}>
      <IconEye size={14} aria-hidden />
      <span>
        Visible for <b className="med tn">{secondsLeft} s</b>
      </span>
      <span className="sr-only" role="status">
        Revealed for 60 seconds
      </span>
      <Button ref={hide} size="xs" variant="ghost" onClick={onHide}>
        Hide now
      </Button>
    </div>
  );
}
