"use client";
import { Button, Checkbox, Select, Switch, Textarea, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useConflictCheck } from "#app/_client/forms/use-conflict-check.ts";
import { DatacenterScopeSelect, useOnlyDatacenter } from "#app/_ui/clusters/datacenter-select.tsx";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { addFinalSlash } from "#core/kernel/consul/key-folders.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type {
  ChannelList,
  ChannelView,
  ConditionName,
  TryChannelInput,
} from "#core/monitoring/alerts/contract.ts";
import { isConditionChosen } from "#core/monitoring/alerts/names.ts";
import {
  type ChannelKind,
  channelKindLabels,
  channelKinds,
  isHeartbeatKind,
  replaceChannelSettings,
  type Severity,
} from "#core/monitoring/channels/names.ts";
import { type ChannelDraft, fetchChannel, toChannelDraft } from "../_lib/channel-draft.ts";
import { channelHelpTexts, suggestChannelName } from "../_lib/channel-text.ts";
import { useSaveAndTestChannel } from "../_lib/use-save-channel.ts";
import { channelsQuery } from "../queries.ts";
import css from "./alerts.module.css";
import { ChannelTestButton } from "./channel-test-button.tsx";
import { ChannelConfigFields } from "./config-fields.tsx";

type Props = DialogProps & {
  saved: ChannelView | null;
};
type Config = TryChannelInput["config"];

/** Shows a channel's settings without its secrets, which must be entered again when another setting changes. */
export function ChannelDialog({ saved: edited, ...common }: Props) {
  const { conditions = [], channels = [] } = useQuery(channelsQuery).data ?? {};
  const [draft, setDraft] = useState(toChannelDraft(edited));
  const { kind, config: typed, scope: dc, leastSeverity, enabled } = draft;
  const name = draft.name ?? suggestChannelName(kind, channels);
  const only = draft.only === "all" ? [] : draft.only;
  const updateDraft = (fields: Partial<ChannelDraft>) => setDraft((before) => ({ ...before, ...fields }));
  const check = useConflictCheck(edited, {
    fetchCurrent: fetchChannel,
    toFormValues: toChannelDraft,
    typed: draft,
    onMerged: setDraft,
  });
  // A new channel stays new in this form, also after it was saved for a test.
  const saved = edited && check.saved;
  const isTyped = saved === null || isChanged(saved.settings, typed);
  const missing = isTyped ? (saved?.secrets ?? []).filter((name) => isSecretMissing(name, typed)) : [];
  const onlyDatacenter = useOnlyDatacenter();
  const canHaveFolders = (dc ?? onlyDatacenter) !== null && !isHeartbeatKind(kind);
  const folders = draft.folders
    .split("\n")
    .map((line) => addFinalSlash(line.trim()))
    .filter((line) => line !== "");
  const scope = dc ?? (folders.length > 0 ? onlyDatacenter : null) ?? everywhere;
  const getsAlerts = !isHeartbeatKind(kind) && folders.length === 0;
  const { save, hasFailedTest } = useSaveAndTestChannel(
    {
      ...(saved === null ? {} : { id: saved.id }),
      name,
      ...scope,
      ...(folders.length === 0 ? { leastSeverity, only: [...only] } : { leastSeverity: "warning", only: [] }),
      folders,
      enabled,
      ...(isTyped ? { config: replaceChannelSettings(toChannelConfig(kind, typed)) } : {}),
    },
    common.onClose,
    check,
  );
  // The server reads an empty list as all alerts.
  const hasNoAlerts = draft.only.length === 0 && getsAlerts;
  const tests = (isTyped || hasFailedTest) && enabled;
  function saveDraft(withTest: boolean): void {
    // After a failed test, the channel exists, and the suggestion would be the next free name.
    updateDraft({ name });
    save.mutate({ tests: withTest });
  }
  return (
    <ActionDialog
      {...common}
      title={saved === null ? "Add notification channel" : `Edit ${saved.name}`}
      size={560}
      act={save}
      onAct={() => saveDraft(tests)}
      verb={tests ? "Save and test" : "Save"}
      hint={
        tests && (
          <Button disabled={save.isPending} onClick={() => saveDraft(false)}>
            Save only
          </Button>
        )
      }
      failed={hasFailedTest ? "The channel was saved, but its test failed." : "Could not save the channel."}
      blocked={
        missing.length > 0
          ? "Enter the saved secrets again."
          : hasNoAlerts
            ? "Select at least one alert."
            : null
      }
    >
      <div className={css.two}>
        <Select
          label="Type"
          value={kind}
          allowDeselect={false}
          disabled={saved !== null}
          data={channelKinds.map((channelKind) => ({
            value: channelKind,
            label: channelKindLabels[channelKind],
          }))}
          onChange={(next) => {
            const chosen = channelKinds.find((channelKind) => channelKind === next) ?? kind;
            updateDraft({
              kind: chosen,
              config: chosen === "webhook" ? { secret: generateWebhookSecret() } : {},
            });
          }}
        />
        <TextInput
          label="Name"
          value={name}
          maxLength={60}
          onChange={(event) => updateDraft({ name: event.currentTarget.value })}
        />
      </div>
      <p className="t2">{channelHelpTexts[kind]}</p>
      <ChannelConfigFields
        kind={kind}
        typed={typed}
        secrets={saved?.secrets ?? []}
        missing={missing}
        onChange={(config) => updateDraft({ config })}
      />
      <DatacenterScopeSelect
        label={isHeartbeatKind(kind) ? "Datacenters to monitor" : "Datacenters"}
        value={dc}
        onChange={(choice) => updateDraft({ scope: choice })}
      />
      {(canHaveFolders || folders.length > 0) && (
        <Textarea
          label="Only for these folders"
          description="One in each line, for a team. The channel then gets their losses, restores and requests, and no alerts."
          placeholder="config/orders/"
          rows={2}
          resize="vertical"
          spellCheck={false}
          value={draft.folders}
          onChange={(event) => updateDraft({ folders: event.currentTarget.value })}
        />
      )}
      {getsAlerts && (
        <Select
          label="Severity"
          value={leastSeverity}
          allowDeselect={false}
          data={severityChoices}
          onChange={(next) =>
            updateDraft({
              leastSeverity: severityChoices.find(({ value }) => value === next)?.value ?? leastSeverity,
            })
          }
        />
      )}
      {getsAlerts && (
        <AlertFilterFields
          conditions={conditions}
          only={draft.only}
          onChange={(names) => updateDraft({ only: names })}
        />
      )}
      <Switch
        label={<b className="med">Enabled</b>}
        checked={enabled}
        onChange={(event) => updateDraft({ enabled: event.currentTarget.checked })}
      />
      {missing.length === 0 && (
        <ChannelTestButton
          saved={isTyped ? null : saved}
          draft={{ name, ...scope, config: toChannelConfig(kind, typed) }}
        />
      )}
    </ActionDialog>
  );
}

/** 32 random bytes in the format of Standard Webhooks. The receiver needs it, too. */
const generateWebhookSecret = (): string =>
  `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;

const isChanged = (before: Record<string, string>, typed: Record<string, string>): boolean =>
  [...Object.keys(before), ...Object.keys(typed)].some(
    (name) => (before[name] ?? "") !== (typed[name] ?? ""),
  );

/** The settings are saved as a whole, and a secret that isn't typed would be lost. Without a username no password is needed. */
const isSecretMissing = (secret: string, typed: Record<string, string>): boolean =>
  (typed[secret] ?? "") === "" && (secret !== "password" || (typed.username ?? "") !== "");

/** The server validates the settings and reports the invalid field. */
function toChannelConfig(kind: ChannelKind, typed: Record<string, string>): Config {
  const filledFields = Object.fromEntries(Object.entries(typed).filter(([, text]) => text !== ""));
  return { kind, ...filledFields } as Config;
}

const severityChoices: { value: Severity; label: string }[] = [
  { value: "critical", label: "Critical alerts" },
  { value: "warning", label: "Critical alerts and warnings" },
  { value: "notice", label: "All alerts, including notices" },
];

type AlertFilterProps = {
  conditions: ChannelList["conditions"];
  only: ChannelDraft["only"];
  onChange: (only: ChannelDraft["only"]) => void;
};

function AlertFilterFields({ conditions, only, onChange }: AlertFilterProps) {
  const names = conditions.map(({ name }) => name);
  const chosen =
    only === "all" ? names : names.filter((name) => only.length > 0 && isConditionChosen(only, name));
  const hints: Partial<Record<ConditionName, string>> = {
    removal: chosen.includes("loss") ? "Included in “Records missing”." : "",
    loss: only !== "all" && only.includes("loss") ? "Its notices are sent like warnings." : "",
  };
  return (
    <Fold
      look="section"
      title={only === "all" ? "All alerts" : `${only.length} of ${conditions.length} alerts`}
    >
      <fieldset className={css.two} aria-label="Alerts">
        {conditions.map(({ name, label }) => (
          <Checkbox
            key={name}
            label={label}
            description={hints[name]}
            checked={chosen.includes(name)}
            disabled={
              (name === "removal" && chosen.includes("loss")) ||
              (name === "revert" && chosen.includes("approval"))
            }
            onChange={(event) => {
              const next = event.currentTarget.checked
                ? [...chosen, name]
                : chosen.filter((chosenName) => chosenName !== name);
              onChange(next.length === names.length ? "all" : next);
            }}
          />
        ))}
      </fieldset>
    </Fold>
  );
}
