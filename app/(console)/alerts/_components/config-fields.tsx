"use client";
import { Select, TextInput } from "@mantine/core";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import { type ChannelKind, channelFields, pagerdutyUrl } from "#core/monitoring/channels/names.ts";
import { channelFieldTexts } from "../_lib/channel-text.ts";
import css from "./alerts.module.css";

type Props = {
  kind: ChannelKind;
  typed: Record<string, string>;
  /** The names of saved secrets, which aren't shown. */
  secrets: readonly string[];
  /** Secrets that must be entered again. */
  missing: readonly string[];
  onChange: (typed: Record<string, string>) => void;
};

/** Select fields, with the default first. */
const choices: Record<string, { value: string; label: string }[]> = {
  encryption: [
    { value: "starttls", label: "STARTTLS" },
    { value: "tls", label: "TLS" },
    { value: "none", label: "None" },
  ],
  summaries: [
    { value: "off", label: "Off" },
    { value: "on", label: "On: how many records changed" },
  ],
};

/** The settings of one kind of channel. */
export function ChannelConfigFields({ kind, typed, secrets, missing, onChange }: Props) {
  return (
    <div className={kind === "email" ? css.two : "stack"} style={{ gap: 12 }}>
      {channelFields[kind].map((field) => {
        const setFieldText = (text: string) => onChange({ ...typed, [field]: text });
        const data = choices[field];
        if (data !== undefined) {
          return (
            <Select
              key={field}
              label={channelFieldTexts[field]?.label ?? field}
              value={typed[field] ?? data[0]?.value ?? null}
              allowDeselect={false}
              data={data}
              onChange={(next) => setFieldText(next ?? "")}
            />
          );
        }
        const words = channelFieldTexts[field];
        const Input = words?.secret ? SecretInput : TextInput;
        const isPreset = kind === "pagerduty" && field === "url";
        return (
          <Input
            key={field}
            label={`${words?.label ?? field}${words?.optional || isPreset ? ", optional" : ""}`}
            description={secrets.includes(field) ? "Saved, but not shown." : undefined}
            error={missing.includes(field) ? "Enter it again to change these settings." : undefined}
            inputWrapperOrder={["label", "input", "description", "error"]}
            placeholder={isPreset ? pagerdutyUrl : words?.placeholder}
            value={typed[field] ?? ""}
            autoComplete="off"
            onChange={(event) => setFieldText(event.currentTarget.value)}
          />
        );
      })}
    </div>
  );
}
