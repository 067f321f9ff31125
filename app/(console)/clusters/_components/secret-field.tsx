"use client";
import { Button, Input } from "@mantine/core";
import { useId } from "react";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import type { SecretDraft } from "#app/(console)/_cluster-settings/index.ts";
import css from "./cluster-form.module.css";

type Props = {
  label: string;
  stored: boolean;
  value: SecretDraft;
  onChange: (value: SecretDraft) => void;
  error?: string;
  placeholder?: string;
};

/** A stored secret is never shown. It can be kept, replaced or removed. */
export function StoredSecretField({ label, stored, value, onChange, error, placeholder = "None" }: Props) {
  const id = useId();
  if (value.act === "replace") {
    return (
      <SecretInput
        label={label}
        value={value.value}
        error={error}
        description="Stored encrypted, and never shown again."
        placeholder={stored ? "Unchanged" : placeholder}
        visibilityToggleButtonProps={{ "aria-label": `Show ${label}`, tabIndex: 0 }}
        rightSectionWidth={stored ? 34 : undefined}
        onChange={(event) => onChange({ act: "replace", value: event.currentTarget.value })}
      />
    );
  }
  return (
    <Input.Wrapper label={label} labelElement="div" labelProps={{ id }} error={error}>
      <fieldset className={css.secret} aria-labelledby={id}>
        <span className="grow trunc t3">
          {value.act === "keep" ? "Saved (hidden)" : "Will be removed when you save"}
        </span>
        {value.act === "keep" ? (
          <>
            <Button size="xs" variant="ghost" onClick={() => onChange({ act: "replace", value: "" })}>
              Replace
            </Button>
            <Button size="xs" variant="ghost" onClick={() => onChange({ act: "remove" })}>
              Remove
            </Button>
          </>
        ) : (
          <Button size="xs" variant="ghost" onClick={() => onChange({ act: "keep" })}>
            Undo
          </Button>
        )}
      </fieldset>
    </Input.Wrapper>
  );
}
