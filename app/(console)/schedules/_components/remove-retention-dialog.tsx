"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import type { Retention } from "#core/backup/retention/contract.ts";
import { describeScheduleScope } from "../_lib/run-text.ts";
import { removeRetention } from "../actions.ts";
import { InheritedRulesEffect, useInheritedRules } from "./inherited-rules.tsx";

type Props = DialogProps & { rules: Retention };

export function RemoveRetentionDialog({ rules, ...common }: Props) {
  const inheritedRules = useInheritedRules(rules, true);
  const remove = useActionAndRefresh(removeRetention, (output) => {
    toastIfAwaitingApproval(output);
    common.onClose();
  });
  return (
    <ActionDialog
      {...common}
      title={`Remove retention rules for ${describeScheduleScope(rules)}`}
      verb="Remove rules"
      failed="Could not remove the rules."
      act={remove}
      danger
      blocked={inheritedRules.blocked}
      onAct={() => remove.mutate({ id: rules.id })}
    >
      <p>{inheritedRules.text}</p>
      <InheritedRulesEffect {...inheritedRules} />
    </ActionDialog>
  );
}
