"use client";
import { useState } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { OneTimePassword, UserView } from "#core/platform/access/contract.ts";
import { describeUserAction, type UserAction } from "../_lib/user-actions.ts";
import {
  disableUser,
  enableUser,
  endSessions,
  removeUser,
  resetPassword,
  resetSecondFactor,
  setBreakGlass,
} from "../actions.ts";
import { OneTimePasswordResult } from "./one-time-password-result.tsx";

const calls: Record<UserAction, (id: string) => Promise<ActionResult<{ id: string }>>> = {
  password: (id) => resetPassword({ id }),
  secondFactor: (id) => resetSecondFactor({ id }),
  sessions: (id) => endSessions({ id }),
  breakGlassOn: (id) => setBreakGlass({ id, breakGlass: true }),
  breakGlassOff: (id) => setBreakGlass({ id, breakGlass: false }),
  disable: (id) => disableUser({ id }),
  enable: (id) => enableUser({ id }),
  remove: (id) => removeUser({ id }),
};

type Props = DialogProps & { act: UserAction; user: UserView };

/** Explains the consequences of an action on a user before it is confirmed. */
export function UserActionDialog({ act, user, opened, onClose }: Props) {
  const [made, setMade] = useState<OneTimePassword | null>(null);
  const words = describeUserAction(act, user);
  const run = useActionAndRefresh(calls[act], (answer) =>
    isOneTimePassword(answer) ? setMade(answer) : onClose(),
  );
  return (
    <ActionDialog
      opened={opened}
      title={made === null ? words.title : `Password reset for ${user.name}`}
      act={run}
      verb={words.confirm}
      failed={words.failed}
      danger={words.danger}
      onAct={() => run.mutate(user.id)}
      onClose={onClose}
      result={made && <OneTimePasswordResult made={made} onClose={onClose} />}
    >
      {words.lines.map((line, index) => (
        <p key={line} className={index === 0 ? undefined : "t2"}>
          {line}
        </p>
      ))}
      {user.you && words.danger && (
        <p className="c-warn med">This is your own account. You will be signed out immediately.</p>
      )}
    </ActionDialog>
  );
}

const isOneTimePassword = (answer: { id: string }): answer is OneTimePassword => "password" in answer;
