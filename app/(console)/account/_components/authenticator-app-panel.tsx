"use client";
import { Button } from "@mantine/core";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { OwnAccountView } from "#core/platform/access/contract.ts";
import css from "./account.module.css";

const SetUpAppDialog = lazyDialog(() => import("./set-up-app-dialog.tsx"), "SetUpAppDialog");
const NewCodesDialog = lazyDialog(() => import("./new-codes-dialog.tsx"), "NewCodesDialog");
const RemoveAppDialog = lazyDialog(() => import("./remove-app-dialog.tsx"), "RemoveAppDialog");

type Open = "set-up" | "codes" | "remove";
const fewCodes = 3;

/** The second factor of a password: an app that shows a code every half minute. */
export function AuthenticatorAppPanel({ account }: { account: OwnAccountView }) {
  const dialog = useDialog<Open>();
  const { code, password, provider } = account.ways;
  return (
    <Panel>
      <PanelHeader
        title="Authenticator app"
        actions={code ? <StateText state="ok" word="On" /> : <span className="t3">Off</span>}
      />
      <PanelBody className={css.lines}>
        {!password && (
          <p className="t2">
            Two-factor authentication is handled by {provider ?? "your identity provider"}.
          </p>
        )}
        {password && !code && (
          <>
            <p className="t2">Requires a code from an app in addition to your password.</p>
            <div className={css.buttons}>
              <Button onClick={() => dialog.open("set-up")}>Set up authenticator app…</Button>
            </div>
          </>
        )}
        {code && <CodesLeft left={account.recoveryCodesLeft} />}
        {code && (
          <div className={css.buttons}>
            <Button onClick={() => dialog.open("codes")}>New recovery codes…</Button>
            <Button variant="danger-outline" onClick={() => dialog.open("remove")}>
              Remove…
            </Button>
          </div>
        )}
      </PanelBody>
      <DialogSlot dialog={dialog}>
        {(common, dialogName) => <AppDialog dialogName={dialogName} name={account.name} {...common} />}
      </DialogSlot>
    </Panel>
  );
}

type DialogProps = { dialogName: Open; name: string; opened: boolean; onClose: () => void };

function AppDialog({ dialogName, ...props }: DialogProps) {
  switch (dialogName) {
    case "set-up":
      return <SetUpAppDialog {...props} />;
    case "codes":
      return <NewCodesDialog {...props} />;
    case "remove":
      return <RemoveAppDialog {...props} />;
    default:
      return dialogName satisfies never;
  }
}

function CodesLeft({ left }: { left: number }) {
  if (left <= fewCodes) {
    return (
      <Note
        tone="warn"
        title={left === 0 ? "No recovery codes left." : `${formatCountWithNoun(left, "recovery code")} left.`}
      >
        If you lose the app and have no recovery code, only an administrator can restore your access.
      </Note>
    );
  }
  return (
    <p className="t2">
      {formatCountWithNoun(left, "recovery code")} left, for when you don't have access to the app.
    </p>
  );
}
